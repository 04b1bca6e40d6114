// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/etcd/decision_log.h"

#include <algorithm>
#include <tuple>

namespace indoubt::commit::etcd {

using events::LogEntry;
using events::MessageKind;

namespace {

constexpr std::int64_t resend_ms = 500, cleanup_ms = 500;
constexpr int timeouts_until_unavailable = 6;
// An append costs etcd far more than the decisions in it. While many payments are open, a batch waits briefly for those that still vote.
constexpr std::int64_t linger_ms = 8;
constexpr std::size_t linger_payments_min = 4;

}  // namespace

void DecisionLog::step(const Input& input, Effects& effects) {
    const auto lingering = [this] { return m_stage == Stage::open && !m_append && !m_proposed.empty(); };
    const bool was_ready = ready(), was_outstanding = outstanding(), was_lingering = lingering();
    if (const auto* notice = std::get_if<commit::Told>(&input)) on_notice(*notice, effects);
    if (const auto* message = std::get_if<Message>(&input)) on_message(*message, effects);
    if (const auto* restart = std::get_if<Restart>(&input)) on_restart(*restart, effects);
    if (const auto* timeout = std::get_if<Timeout>(&input)) {
        if (timeout->kind == TimerKind::retry) on_retry(effects);
        if (timeout->kind == TimerKind::collect) on_cleanup(effects);
        if (timeout->kind == TimerKind::prepare && was_lingering) append(effects);
    }
    if (m_stage == Stage::fenced)
        for (const LogEntry& entry : std::exchange(m_proposed, {})) effects.emplace_back(Tell{entry.xid, {commit::ToldKind::fenced, {}}});
    const bool expects_more =
        m_undecided.size() >= linger_payments_min && m_proposed.size() < std::min(m_undecided.size(), batch_commits_max);
    // After a failure, an empty append finds out when etcd accepts writes again.
    if ((!m_proposed.empty() && !expects_more) || !m_problem.empty()) append(effects);
    if (!was_lingering && lingering()) effects.emplace_back(SetTimer{TimerKind::prepare, linger_ms});
    if (was_lingering && !lingering()) effects.emplace_back(CancelTimer{TimerKind::prepare});
    if (was_outstanding && !outstanding()) effects.emplace_back(CancelTimer{TimerKind::retry});
    if (!was_ready && ready()) effects.emplace_back(Tell{Xid{}, {commit::ToldKind::leads, {}}});
}

void DecisionLog::on_restart(const Restart& restart, Effects& effects) {
    for (const auto& record : restart.records)
        if (record->kind == events::RecordKind::etcd_checkpoint)
            for (const Enrolled& earlier : record->enrolled) m_recovering.insert(earlier.incarnation);
    checkpoint(effects);
    send_outstanding(effects);
}

void DecisionLog::on_notice(const commit::Told& notice, Effects& effects) {
    const Xid& xid = notice.entry.xid;
    if (xid.coordinator != m_id.context.self) return;
    if (notice.kind == commit::ToldKind::undecided) {
        m_undecided.insert(xid);
        if (head_of(xid) == own_head())
            m_next_counter = xid.counter + 1;
        else if (m_recovering.insert(xid.incarnation).second)
            send({Operation::close, head_of(xid)}, effects);
    } else if (notice.kind == commit::ToldKind::propose) {
        m_proposed.emplace_back(notice.entry).idempotency_key.clear();
    } else if (notice.kind == commit::ToldKind::ended) {
        m_undecided.erase(xid);
        if (const auto stored = m_unfinished.extract(xid)) --m_batches.at({xid.incarnation, stored.mapped()});
        schedule_cleanup(effects);
    }
}

void DecisionLog::on_message(const Message& message, Effects& effects) {
    if (message.kind == MessageKind::inquiry || message.kind == MessageKind::vote_yes) return m_inquiries.ask(m_id, message, effects);
    const std::optional<Reply> reply = reply_in(message);
    if (!reply) return;
    if (!reply->failure.empty()) {
        m_inquiries = {};
        return set_problem(reply->failure, effects);
    }
    if (message.to_incarnation != m_id.context.incarnation) return;
    switch (reply->operation) {
        case Operation::open:
            return on_opened(*reply, effects);
        case Operation::append:
            return on_appended(*reply, effects);
        case Operation::close:
            on_recovered(*reply, effects);
            [[fallthrough]];
        case Operation::read:
            return m_inquiries.answer(m_id, *reply, effects);
        case Operation::remove: {
            std::size_t removed = 0;
            for (const std::uint64_t batch : reply->removed) removed += m_removable.erase({reply->id.incarnation, batch});
            if (removed > 0) remove_batches(effects);
            return;
        }
    }
}

void DecisionLog::on_opened(const Reply& reply, Effects& effects) {
    if (m_stage != Stage::opening) return;
    if (reply.head != Head{}) return fence(msg("its incarnation has been used before in etcd"), effects);
    m_stage = Stage::open;
    set_problem({}, effects);
}

void DecisionLog::on_appended(const Reply& reply, Effects& effects) {
    if (!m_append || reply.batch != m_append->batch) return;
    // The batch may have been stored, and read by another coordinator, before the loss. Its transactions stay undecided.
    if (!reply.head) return fence(msg("etcd has lost the data of its incarnation"), effects);
    const bool stored = reply.head->batch == m_append->batch;
    if (!stored && !(reply.head->closed && reply.head->batch == m_head.batch))
        return set_problem(msg("etcd does not hold the decisions that it confirmed; it may have been restored from a snapshot"), effects);
    m_head = *reply.head;
    for (const LogEntry& commit : m_append->commits) {
        if (stored) track(commit);
        effects.emplace_back(Tell{commit.xid, {stored ? commit::ToldKind::chosen : commit::ToldKind::fenced, {}}});
    }
    m_append.reset();
    if (m_head.closed) return fence(msg("another coordinator has closed its incarnation in etcd"), effects);
    set_problem({}, effects);
    if (mark() > m_head.mark) schedule_cleanup(effects);
}

void DecisionLog::on_recovered(const Reply& reply, Effects& effects) {
    if (reply.id.coordinator != m_id.context.self || m_recovering.erase(reply.id.incarnation) == 0) return;
    for (const LogEntry& commit : reply.commits) {
        m_undecided.erase(commit.xid);
        track(commit);
        effects.emplace_back(Tell{commit.xid, {commit::ToldKind::adopt, commit}});
    }
    const auto recovered = [&](const Xid& xid) { return head_of(xid) == reply.id; };
    for (const Xid& xid : m_undecided)
        if (recovered(xid)) effects.emplace_back(Tell{xid, {reply.head ? commit::ToldKind::fenced : commit::ToldKind::deposed, {}}});
    std::erase_if(m_undecided, recovered);
}

void DecisionLog::on_retry(Effects& effects) {
    const bool writes = m_append || m_stage == Stage::opening;
    // A known problem is reported again, for viewers that have connected since.
    if (writes && ++m_timeouts % timeouts_until_unavailable == 0)
        set_problem(m_problem.empty() ? msg("etcd is not responding") : std::exchange(m_problem, {}), effects);
    send_outstanding(effects);
}

void DecisionLog::on_cleanup(Effects& effects) {
    m_cleanup_scheduled = false;
    if (mark() > m_head.mark) append(effects);  // The mark lets other coordinators report the aborts.
    for (const auto& [batch, unfinished] : m_batches)
        if (unfinished == 0) m_removable.insert(batch);
    if (std::erase_if(m_batches, [](const auto& batch) { return batch.second == 0; }) > 0) checkpoint(effects);
    remove_batches(effects);
    if (!m_removable.empty()) schedule_cleanup(effects);
}

void DecisionLog::send(const Request& request, Effects& effects) const {
    effects.emplace_back(Send{message_of(request, m_id.context.self, m_id.context.incarnation)});
}

void DecisionLog::send_outstanding(Effects& effects) const {
    if (m_stage == Stage::opening) send({Operation::open, own_head()}, effects);
    for (const Incarnation earlier : m_recovering) send({Operation::close, {m_id.context.self, earlier}}, effects);
    if (m_append) send(*m_append, effects);
    if (outstanding()) effects.emplace_back(SetTimer{TimerKind::retry, resend_ms});
}

void DecisionLog::append(Effects& effects) {
    if (m_append || m_stage != Stage::open) return;
    Request request{Operation::append, own_head(), m_head.batch + 1};
    const auto end = m_proposed.begin() + static_cast<std::ptrdiff_t>(std::min(m_proposed.size(), batch_commits_max));
    request.commits.assign(std::make_move_iterator(m_proposed.begin()), std::make_move_iterator(end));
    m_proposed.erase(m_proposed.begin(), end);
    for (LogEntry& commit : request.commits) {
        commit.term = request.batch;
        m_undecided.erase(commit.xid);
    }
    request.mark = mark();
    m_append = std::move(request);
    m_timeouts = 0;
    send_outstanding(effects);
}

std::uint64_t DecisionLog::mark() const {
    const auto oldest = m_undecided.lower_bound({m_id.context.self, m_id.context.incarnation, 0});
    return oldest == m_undecided.end() ? m_next_counter : oldest->counter;
}

void DecisionLog::remove_batches(Effects& effects) const {
    if (m_removable.empty()) return;
    Request request{Operation::remove, {m_id.context.self, m_removable.begin()->first}};
    for (const auto& [incarnation, batch] : m_removable) {
        if (incarnation != request.id.incarnation || request.removed.size() == removed_batches_max) break;
        request.removed.push_back(batch);
    }
    send(request, effects);
}

void DecisionLog::checkpoint(Effects& effects) const {
    std::set<Incarnation> in_use = m_recovering;
    in_use.insert(m_id.context.incarnation);
    for (const auto& [batch, unfinished] : m_batches) in_use.insert(batch.first);
    for (const BatchId& batch : m_removable) in_use.insert(batch.first);
    Record record = m_id.record(events::RecordKind::etcd_checkpoint, true);
    for (const Incarnation incarnation : in_use) record.enrolled.push_back({m_id.context.self, true, incarnation});
    effects.emplace_back(Append{std::move(record)});
}

void DecisionLog::track(const LogEntry& commit) {
    if (m_unfinished.emplace(commit.xid, commit.term).second) ++m_batches[{commit.xid.incarnation, commit.term}];
}

void DecisionLog::schedule_cleanup(Effects& effects) {
    if (!std::exchange(m_cleanup_scheduled, true)) effects.emplace_back(SetTimer{TimerKind::collect, cleanup_ms});
}

void DecisionLog::fence(const Text& why, Effects& effects) {
    set_problem(why, effects);
    m_stage = Stage::fenced;
    m_append.reset();
}

void DecisionLog::set_problem(const Text& problem, Effects& effects) {
    if (m_stage == Stage::fenced || problem == m_problem) return;
    m_problem = problem;
    events::Note note;
    note.topic = problem.empty() ? events::NoteTopic::store_available : events::NoteTopic::store_unavailable;
    note.text = problem.empty() ? msg("etcd is available again") : problem;
    effects.emplace_back(Observe{events::EventKind::note, std::move(note)});
}

Leadership DecisionLog::leadership() const {
    if (ready()) return {true, 0, m_id.context.self};
    return {false, 0, {}, m_problem.empty() ? msg("etcd has not responded yet") : m_problem, m_stage == Stage::fenced};
}

bool DecisionLog::equals(const Machine& other) const {
    const auto value = [](const DecisionLog& log) {
        return std::tie(log.m_id, log.m_stage, log.m_recovering, log.m_head, log.m_next_counter, log.m_undecided, log.m_proposed,
                        log.m_append, log.m_unfinished, log.m_batches, log.m_removable, log.m_cleanup_scheduled, log.m_inquiries);
    };
    const auto* that = dynamic_cast<const DecisionLog*>(&other);
    return that && value(*this) == value(*that);
}

std::uint64_t DecisionLog::hash() const {
    base::Hasher hasher;
    hasher.add(static_cast<std::uint64_t>(m_stage)).add(m_recovering.size()).add(m_head.batch).add(m_head.mark).add(m_undecided.size());
    hasher.add(m_append ? 1U : 0U).add(m_unfinished.size()).add(m_batches.size()).add(m_removable.size()).add(m_inquiries.hash());
    return hasher.value();
}

std::string DecisionLog::describe() const {
    const std::string stage = m_stage == Stage::opening ? "opening" : m_stage == Stage::open ? "open" : "fenced";
    return "decision log " + stage + ", batch " + std::to_string(m_head.batch);
}

}  // namespace indoubt::commit::etcd
