// SPDX-License-Identifier: GPL-3.0-or-later
// Where the schedule is stored, and which node owns it. A single coordinator keeps it in its own log. With raft-2pc, and with etcd-2pc on
// several coordinators, its records go through a Raft log, whose leader is the owner. Payments that were scheduled before the schedule was
// replicated are moved there in batches, and wait until then.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/etcd/schedule_replica.h"
#include "engine/runtime/core.h"

namespace indoubt::runtime {

using commit::etcd::ScheduleReplica;
using events::RecordKind;
using events::RecordPtr;

// Entries run in the order of their numbers. A moved entry keeps its LSN as its number, so new ones start above every LSN.
constexpr std::uint64_t first_replicated_number = std::uint64_t{1} << 40;

commit::Leadership Core::schedule_leadership() const {
    const auto* replica = dynamic_cast<const ScheduleReplica*>(instance(Xid{}, true));
    return replica ? replica->ownership() : leadership();
}

bool Core::owns_schedule() const {
    if (!m_started || !m_instances.contains({Xid{}, true})) return m_started && m_config.is_coordinator();
    const commit::Leadership known = schedule_leadership();
    return known.established && known.term == m_owned_term;
}

// Whether only the owner of a replicated schedule can answer this submission.
bool Core::needs_schedule(const Submit& submit, const base::Digest128& key) const {
    if (!m_replicates_schedule) return false;
    const auto* entry = m_scheduled.find(key);
    if (entry && entry->holds_key()) return m_uses_store || entry->local();  // With raft-2pc, every payment needs the leader anyway.
    return m_uses_store && (events::is_stored_first(*submit.payment) || waits_for_date(*submit.payment));
}

base::Result<> Core::may_serve_schedule(const base::Digest128& key) const {
    const std::string self = m_config.self.name();
    if (const Text problem = leadership().problem; !problem.empty())
        return base::unavailable(msg("coordinator %1 cannot change the schedule: %2", self, problem));
    if (!owns_schedule())
        return base::unavailable(msg("node %1 does not own the schedule, which needs a majority of the coordinators; try again", self));
    if (const auto* entry = m_scheduled.find(key); m_replicates_schedule && entry && entry->local())
        return base::unavailable(msg("this scheduled payment is being copied to the other coordinators; try again"));
    return base::Ok{};
}

bool Core::may_be_paid(const base::Digest128& key) const {
    const auto* replica = dynamic_cast<const ScheduleReplica*>(instance(Xid{}, true));
    return replica && replica->may_be_paid(key);
}

void Core::settle_attempts(const base::Digest128& key, std::uint64_t token, Outputs& outputs) {
    if (!may_be_paid(key)) return;
    commit::Told settled{commit::ToldKind::settled, {}};
    settled.entry.payment_high = key.high;
    settled.entry.payment_low = key.low;
    run({Xid{}, true}, settled, token, outputs);
}

// A new owner has found an attempt of an earlier term.
void Core::on_attempted(const events::LogEntry& attempt, std::uint64_t token, Outputs& outputs) {
    const base::Digest128 key{attempt.payment_high, attempt.payment_low};
    if (const auto* entry = m_scheduled.find(key); !entry || !entry->waits()) return settle_attempts(key, token, outputs);
    if (attempt.outcome != events::Outcome::commit) return;
    OutAnswer paid;
    paid.xid = attempt.xid;
    paid.outcome = events::Outcome::commit;
    scheduled_answered(key, paid, token, outputs);
}

void Core::offer_local(std::uint64_t token, Outputs& outputs) {
    if (!m_replicates_schedule || !m_started || !m_scheduled.has_local()) return;
    m_scheduled_tries = 0;
    wait_with_scheduled(outputs);
    auto batch = std::make_shared<events::Agreement>();
    batch->entries = m_scheduled.local_batch([this](const base::Digest128& key) {
        const auto* entry = m_scheduled.find(key);  // The other replicas do not know of this node's loss.
        return m_open_keys.contains(key) || (entry->waits() && hold_of(*entry->scheduled) == events::Hold::loss);
    });
    if (batch->entries.empty()) return;
    auto record = std::make_shared<events::Record>();
    record->kind = RecordKind::keys;
    record->coordinator = true;
    record->at_ns = m_now_ns;
    record->agreement = std::move(batch);
    commit::Told offer{commit::ToldKind::offer, {}, 0, m_scheduled.applied()};
    offer.entry.record = std::move(record);
    run({Xid{}, true}, offer, token, outputs);
}

void Core::write_scheduled(std::shared_ptr<events::Record> record, std::optional<OutAnswer> answer, std::uint64_t token, Outputs& outputs) {
    record->coordinator = true;
    record->at_ns = m_now_ns;
    const Key group{Xid{}, true};
    if (m_replicates_schedule) {
        if (record->kind == RecordKind::scheduled) record->low_water = first_replicated_number;
        if (answer) m_scheduled_asks.push_back({record, std::move(*answer), token});
        events::LogEntry entry;
        entry.end = !record->forced;  // a lazy record is not urgent
        entry.record = std::move(record);
        return run(group, commit::Told{commit::ToldKind::propose, std::move(entry), schedule_leadership().term}, token, outputs);
    }
    const std::uint64_t lsn = keep_scheduled(std::move(record), token, outputs);
    if (answer) m_answers.push_back({lsn, std::move(*answer), token});
}

// Appends the record to this node's log. It takes effect immediately.
std::uint64_t Core::keep_scheduled(std::shared_ptr<events::Record> record, std::uint64_t token, Outputs& outputs) {
    if (record->kind == RecordKind::scheduled && record->low_water == 0) record->low_water = m_next_lsn;
    if (record->order) chain(*record);
    (void)replay(record, m_next_lsn);
    return append(std::move(record), {}, token, 0, outputs);
}

// The group has committed a record, and each replica logs it. The write is lazy, because the group's log keeps the record until then.
// A replica that answers a client forces it first: after a restart, the service knows the schedule only from these records.
void Core::agreed(const commit::Told& agreement, std::uint64_t token, Outputs& outputs) {
    if (agreement.index <= m_scheduled.applied()) return;  // delivered again after a restart
    auto record = std::make_shared<events::Record>(*agreement.entry.record);
    record->forced = false;
    record->proof_lsn = agreement.index;
    m_scheduled.applied(agreement.index);
    if (record->kind == RecordKind::scheduled) record->low_water += agreement.index;
    if (record->kind == RecordKind::keys) {
        auto taken = std::make_shared<events::Agreement>();
        taken->entries = m_scheduled.take_batch(record->agreement->entries, agreement.index);
        record->agreement = std::move(taken);
        append(std::move(record), {}, token, 0, outputs);
        offer_local(token, outputs);
        return begin_scheduled(token, outputs);
    }
    const auto is_answered = [&](const ScheduledAsk& ask) {
        return ask.record->kind == agreement.entry.record->kind && ask.record->idempotency_key == agreement.entry.record->idempotency_key;
    };
    record->forced = std::ranges::any_of(m_scheduled_asks, is_answered);
    const std::uint64_t lsn = keep_scheduled(std::move(record), token, outputs);
    for (ScheduledAsk& ask : m_scheduled_asks)
        if (is_answered(ask)) answer_when_durable(lsn, std::move(ask.answer), ask.token, outputs);
    std::erase_if(m_scheduled_asks, is_answered);
    begin_scheduled(token, outputs);
}

// This node is no longer the leader. If `record` is null, none of its pending proposals is certain to be committed.
void Core::not_agreed(const RecordPtr& record, std::uint64_t token, Outputs& outputs) {
    m_scheduled.rest();
    m_due = {};
    for (auto ask = m_scheduled_asks.begin(); ask != m_scheduled_asks.end();) {
        if (record && ask->record->idempotency_key != record->idempotency_key) {
            ++ask;
            continue;
        }
        OutAnswer answer;
        answer.request = ask->answer.request;
        answer.code = base::ErrorCode::unavailable;
        answer.refusal = events::Refusal::deposed;
        answer.text =
            msg("%1 is no longer the leader, so it is unknown whether the request was logged; retry with the same idempotency key",
                m_config.self.name());
        outputs.push_back({std::move(answer), 0, token});
        ask = m_scheduled_asks.erase(ask);
    }
}

}  // namespace indoubt::runtime
