// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/schedule_replica.h"

#include <algorithm>
#include <tuple>

namespace indoubt::commit::etcd {

using events::LogEntry;
using events::RecordKind;

namespace {

constexpr std::int64_t fence_again_ms = 500;
constexpr TimerKind fence_timer = TimerKind::inquiry;  // Neither of the two inner machines uses it.

base::Digest128 key_of(const LogEntry& attempt) { return {attempt.payment_high, attempt.payment_low}; }

// A loss in term 1 means that no log had a term before it, so the lost records contained no vote.
bool is_of_schedule(const events::RecordPtr& record) {
    if (record->kind == RecordKind::lost) return record->agreement && record->agreement->ballot > 1;
    return record->kind >= RecordKind::raft_term && record->kind <= RecordKind::raft_snapshot;
}

}  // namespace

void ScheduleReplica::step(const Input& input, Effects& effects) {
    if (const auto* notice = std::get_if<commit::Told>(&input)) on_notice(*notice, effects);
    if (const auto* message = std::get_if<Message>(&input)) on_message(*message, effects);
    if (const auto* restart = std::get_if<Restart>(&input)) on_restart(*restart, effects);
    if (const auto* timeout = std::get_if<Timeout>(&input); timeout && timeout->kind == fence_timer) send_fences(effects);
    if (std::holds_alternative<Timeout>(input) || std::holds_alternative<Suspect>(input)) {
        m_decisions.step(input, effects);
        if (m_started) step_schedule(input, effects);
    }
    if (m_started) follow_decisions(effects);
}

void ScheduleReplica::on_restart(const Restart& restart, Effects& effects) {
    m_decisions.step(restart, effects);
    Restart own;
    std::ranges::copy_if(restart.records, std::back_inserter(own.records), is_of_schedule);
    if (!own.records.empty()) step_schedule(own, effects);
}

void ScheduleReplica::on_notice(const commit::Told& notice, Effects& effects) {
    const LogEntry& entry = notice.entry;
    if (notice.kind == commit::ToldKind::asked || notice.kind == commit::ToldKind::offer || entry.record)
        return step_schedule(notice, effects);
    if (notice.kind == commit::ToldKind::settled) {
        for (const auto& [xid, attempt] : std::map(m_attempts))
            if (key_of(attempt) == key_of(entry)) close_attempt(xid, effects);
    } else if (notice.kind == commit::ToldKind::propose && notice.term != 0) {
        m_proposed.emplace(entry.xid, entry);
        step_schedule(notice, effects);
    } else if (notice.kind == commit::ToldKind::ended && m_schedule.is_open(entry.xid)) {
        m_kept[entry.xid] = true;
    } else {
        m_decisions.step(notice, effects);
    }
}

void ScheduleReplica::on_message(const Message& message, Effects& effects) {
    if (message.kind >= events::MessageKind::raft_request_vote && message.kind <= events::MessageKind::raft_snapshot_reply)
        return step_schedule(message, effects);
    m_decisions.step(message, effects);
    if (m_unfenced.empty() || message.to_incarnation != m_self.incarnation) return;
    if (const auto reply = reply_in(message); reply && reply->failure.empty() && reply->operation == Operation::close)
        on_fenced(*reply, effects);
}

// If etcd has lost the incarnation, its attempts stay open. The banks then tell the next attempt whether the key was paid.
void ScheduleReplica::on_fenced(const Reply& reply, Effects& effects) {
    if (m_unfenced.erase(reply.id) == 0) return;
    for (auto [xid, attempt] : std::map(m_attempts)) {
        if (head_of(xid) != reply.id) continue;
        const bool stored = std::ranges::find(reply.commits, xid, &LogEntry::xid) != reply.commits.end();
        attempt.outcome = stored ? Outcome::commit : Outcome::none;
        if (reply.head && !stored)
            close_attempt(xid, effects);
        else
            effects.emplace_back(Tell{Xid{}, {commit::ToldKind::attempted, attempt}});
    }
    if (!m_unfenced.empty()) return;
    effects.emplace_back(CancelTimer{fence_timer});
    effects.emplace_back(Tell{Xid{}, {commit::ToldKind::leads, {}, m_schedule.term()}});
}

void ScheduleReplica::step_schedule(const Input& input, Effects& effects) {
    Effects of_schedule;
    if (!std::exchange(m_started, true)) {
        m_schedule.set_eligible(m_decisions.leadership().established, {}, of_schedule);
        if (!std::holds_alternative<Restart>(input)) m_schedule.step(Restart{}, of_schedule);
    }
    m_schedule.step(input, of_schedule);
    translate(std::move(of_schedule), effects);
}

// The Raft group takes attempts for decisions. Here they are only the step before one.
void ScheduleReplica::translate(Effects&& of_schedule, Effects& effects) {
    // Taking over steps the group again, so it must follow the group's other effects.
    std::ranges::stable_partition(of_schedule, [](const Effect& effect) {
        const auto* tell = std::get_if<Tell>(&effect);
        if (!tell) return true;
        const auto& [xid, notice] = *tell;
        return notice.kind != commit::ToldKind::adopt && notice.kind != commit::ToldKind::leads;
    });
    for (Effect& effect : of_schedule)
        if (const auto* tell = std::get_if<Tell>(&effect); !tell || !intercept(*tell, effects)) effects.push_back(std::move(effect));
}

bool ScheduleReplica::intercept(const Tell& tell, Effects& effects) {
    const auto& [addressee, notice] = tell;
    const auto abort = [&](const Xid& xid) { effects.emplace_back(Tell{xid, {commit::ToldKind::deposed, {}, m_schedule.term()}}); };
    switch (notice.kind) {
        case commit::ToldKind::chosen:
            if (auto own = m_proposed.extract(addressee)) {
                m_attempts.emplace(addressee, own.mapped());
                m_kept.emplace(addressee, false);
                own.mapped().payment_high = own.mapped().payment_low = 0;
                m_decisions.step(commit::Told{commit::ToldKind::propose, std::move(own.mapped())}, effects);
            }
            return true;
        case commit::ToldKind::adopt:
            adopt(notice.entry, effects);
            return true;
        case commit::ToldKind::leads:
            send_fences(effects);
            return !m_unfenced.empty();
        case commit::ToldKind::deposed:
            if (m_proposed.erase(addressee) > 0) abort(addressee);
            if (!addressee.empty() || notice.entry.record) return !addressee.empty();
            for (const auto& [xid, attempt] : std::exchange(m_proposed, {})) abort(xid);
            m_attempts.clear();
            m_unfenced.clear();
            return false;
        default:
            return false;
    }
}

void ScheduleReplica::adopt(const LogEntry& attempt, Effects& effects) {
    LogEntry& open = m_attempts[attempt.xid] = attempt;
    open.outcome = Outcome::none;
    if (head_of(attempt.xid) != m_self)
        m_unfenced.insert(head_of(attempt.xid));
    else if (m_kept.contains(attempt.xid))
        effects.emplace_back(Tell{Xid{}, {commit::ToldKind::attempted, open}});
    else
        close_attempt(attempt.xid, effects);  // It was aborted when this node lost an earlier term.
}

void ScheduleReplica::close_attempt(const Xid& xid, Effects& effects) {
    LogEntry end;
    end.xid = xid;
    end.end = true;
    m_attempts.erase(xid);
    step_schedule(commit::Told{commit::ToldKind::propose, std::move(end), m_schedule.term()}, effects);
}

void ScheduleReplica::send_fences(Effects& effects) const {
    for (const HeadId& id : m_unfenced)
        effects.emplace_back(Send{message_of(Request{Operation::close, id}, m_self.coordinator, m_self.incarnation)});
    if (!m_unfenced.empty()) effects.emplace_back(SetTimer{fence_timer, fence_again_ms});
}

void ScheduleReplica::follow_decisions(Effects& effects) {
    for (auto kept = m_kept.begin(); kept != m_kept.end();) {
        const bool closed = !m_schedule.is_open(kept->first);
        if (closed && kept->second) {
            commit::Told ended{commit::ToldKind::ended, {}};
            ended.entry.xid = kept->first;
            m_decisions.step(ended, effects);
        }
        kept = closed ? m_kept.erase(kept) : std::next(kept);
    }
    const Leadership in_etcd = m_decisions.leadership();
    Effects of_schedule;
    m_schedule.set_eligible(in_etcd.established, in_etcd.problem, of_schedule);
    translate(std::move(of_schedule), effects);
}

bool ScheduleReplica::may_be_paid(const base::Digest128& key) const {
    return std::ranges::any_of(m_attempts, [&](const auto& attempt) { return key_of(attempt.second) == key; });
}

bool ScheduleReplica::equals(const Machine& other) const {
    const auto value = [](const ScheduleReplica& replica) {
        return std::tie(replica.m_started, replica.m_proposed, replica.m_attempts, replica.m_unfenced, replica.m_kept);
    };
    const auto* that = dynamic_cast<const ScheduleReplica*>(&other);
    return that && m_decisions.equals(that->m_decisions) && m_schedule.equals(that->m_schedule) && value(*this) == value(*that);
}

std::uint64_t ScheduleReplica::hash() const { return m_decisions.hash() ^ (m_started ? m_schedule.hash() : 0); }

std::string ScheduleReplica::describe() const { return m_decisions.describe() + (m_started ? ", schedule " + m_schedule.describe() : ""); }

}  // namespace indoubt::commit::etcd
