// SPDX-License-Identifier: GPL-3.0-or-later
// Exactly once where a coordinator may forget: with several acceptors the others can commit a payment whose coordinator has lost its
// lazy BEGIN in a crash. A client that asks again with the same idempotency key then gets a new transaction, for the coordinator knows
// of none. So each branch guards the keys of what it has prepared or committed: it votes NO on another transaction with the same key,
// and its NO names the one that has it. Every branch of the first must have been ready before it could commit, so the second cannot:
// no message and no forced write more. (The end-to-end argument: Saltzer, Reed, Clark 1984.)
// A group that replicates decisions replicates their keys, but only of payments that it has decided itself: one that used another protocol
// is known to its coordinator, and to its branches.
// A single coordinator knows every key that it has committed, but not those that an operator has committed by force. Its branches guard
// keys too, and store only those of commits without its decision. It starts a second attempt only after the first has aborted, so a branch
// that still has the first open asks for that decision and lets the second wait.
// A branch keeps the digest of the whole payment with the key, so that a different payment under that key is rejected and not reported as
// paid. A different payment between other banks meets none of those branches: cluster/control/key_admission.h asks every node about its key.
#include <algorithm>

#include "base/text.h"
#include "events/compensation.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"

namespace indoubt::runtime {

using events::Outcome;
using events::RecordKind;

namespace {

bool has_record(const std::vector<events::RecordPtr>& records, RecordKind kind, Outcome outcome = Outcome::none) {
    return std::ranges::any_of(records, [&](const auto& record) { return record->kind == kind && (outcome == Outcome::none || record->outcome == outcome); });
}

Text key_belongs_to(const Xid& holder) { return msg("its idempotency key belongs to %1", holder.short_text()); }

}  // namespace

bool CoreConfig::keeps_all_keys() const {
    return shape && (shape->managers().size() > 1 || commit::declared_of(shape->protocol.name).uses_store) && participates();
}

// A branch that was rolled back by force stays open until it is forgotten, but it releases the key once the decision agrees.
Xid Core::open_holder(const base::Digest128& key, const Xid& except) const {
    for (auto [guard, end] = m_guarded.equal_range(key); guard != end; ++guard) {
        const auto& records = m_instances.at({guard->second, false}).records;
        const bool released = has_record(records, RecordKind::heuristic, Outcome::abort) && has_record(records, RecordKind::decision, Outcome::abort);
        if (guard->second != except && !released) return guard->second;
    }
    return {};
}

bool Core::may_wait_for(const Xid& holder, const Xid& waiter) const {
    const auto& records = m_instances.at({holder, false}).records;
    const bool may_be_forgotten = m_instances.at({waiter, false}).after_loss && holder.incarnation < waiter.incarnation;
    const bool forced_against = has_record(records, RecordKind::heuristic, Outcome::commit) || has_record(records, RecordKind::damage);
    return !m_keeps_all_keys && !may_be_forgotten && !forced_against;
}

// False: another transaction has the key, and this branch votes NO or waits.
bool Core::guard_key(const Key& key, const events::PaymentPtr& payment, std::uint64_t token, Outputs& outputs) {
    const Instance& instance = m_instances.at(key);
    if (!instance.key) return true;
    Xid other = open_holder(*instance.key, key.xid);
    if (!other.empty() && may_wait_for(other, key.xid)) {
        m_key_waiters[key.xid] = {payment, token};
        ledger::Verdict waits;
        waits.account = payment->legs.front().name();
        waits.blockers.push_back(other);
        waits.text = key_belongs_to(other);
        observe_wait(key.xid, waits, instance.released_by, token, outputs);
        outputs.push_back({OutTimer{key.xid, false, commit::TimerKind::lock, m_config.lock_timeout_ms, false}, instance.released_by, token});
        run({other, false}, commit::Order{commit::OrderKind::retry, nullptr, 0, {}}, token, outputs);
        return false;
    }
    if (const auto paid = m_keys.find(*instance.key); other.empty() && paid) other = paid->xid;
    if (other.empty() && instance.paid) other = instance.paid->xid;
    if (other.empty() && m_safeguards.cancelled().find(payment->idempotency_key)) {
        run(key, commit::LocalVote{events::Vote::no, events::Refusal::cancelled, msg("the payment was cancelled")}, token, outputs);
        return false;
    }
    if (other.empty() || other == key.xid) {
        m_guarded.emplace(*instance.key, key.xid);
        return true;
    }
    run(key, commit::LocalVote{events::Vote::no, events::Refusal::paid_before, key_belongs_to(other)}, token, outputs);
    return false;
}

// A branch that has passed guard_key() may still wait for a lock or for its external accounts. It votes NO now, so every YES under a
// cancelled key precedes the cancellation in this log. That is what lets a reader of the log say that the payment is cancelled.
void Core::refuse_cancelled(const events::Safeguard& batch, std::uint64_t token, Outputs& outputs) {
    auto note = std::make_shared<events::OperatorNote>();
    note->actor = batch.cancellation.actor;
    const commit::Order refuse{commit::OrderKind::refuse, std::move(note), 0, {}};
    for (const std::string& key : batch.keys) {
        const Xid holder = open_holder(key_digest(key));
        if (const commit::Machine* branch = holder.empty() ? nullptr : instance(holder, false); branch && branch->permits(refuse))
            run({holder, false}, refuse, token, outputs);
    }
}

void Core::wake_key_waiters(Outputs& outputs) {
    const auto is_done_waiting = [this](const auto& waiter) {
        const commit::Machine* machine = instance(waiter.first, false);
        if (!machine || machine->phase() != commit::Phase::active) return true;
        const Xid holder = open_holder(*m_instances.at({waiter.first, false}).key, waiter.first);
        return holder.empty() || !may_wait_for(holder, waiter.first);
    };
    // A vote can change the waiters, so each search starts anew.
    for (auto next = m_key_waiters.end(); (next = std::ranges::find_if(m_key_waiters, is_done_waiting)) != m_key_waiters.end();) {
        const auto waiter = m_key_waiters.extract(next);
        const commit::Machine* machine = instance(waiter.key(), false);
        if (!machine || machine->phase() != commit::Phase::active) continue;
        outputs.push_back({OutCancelTimer{waiter.key(), false, commit::TimerKind::lock}, 0, waiter.mapped().token});
        ask_vote({waiter.key(), false}, waiter.mapped().payment, waiter.mapped().token, outputs);
    }
}

// Returns false if the branch does not wait for its key.
bool Core::give_up_key(const Xid& waiter, std::uint64_t token, Outputs& outputs) {
    if (m_key_waiters.erase(waiter) == 0) return false;
    const Text why = msg("an earlier attempt with its idempotency key is still in doubt here");
    run({waiter, false}, commit::LocalVote{events::Vote::no, events::Refusal::lock_timeout, why}, token, outputs);
    return true;
}

// At replay: a prepared branch holds its key as before. So does a forced one whose PREPARED record is lost.
void Core::guard_again(const Key& key, Instance& instance, const events::Record& record) {
    if (instance.key || !record.payment || record.payment->idempotency_key.empty()) return;
    instance.key = key_digest(record.payment->idempotency_key);
    m_guarded.emplace(*instance.key, key.xid);
}

// The branch is over. What it has committed, by decision or by force, keeps the key for as long as a coordinator would; what was taken back
// since has paid nothing.
void Core::unguard(const Key& key, const Instance& instance) {
    if (!instance.key) return;
    for (auto [guard, end] = m_guarded.equal_range(*instance.key); guard != end;) guard = guard->second == key.xid ? m_guarded.erase(guard) : std::next(guard);
    if (!m_keeps_all_keys) return keep_key_of_orphan(key, instance);
    if (m_keys.find(*instance.key)) return;  // a coordinator's half on this node knows more of it
    const auto taken_back = [](const events::RecordPtr& record) { return events::compensates(*record) && record->outcome == Outcome::abort; };
    if (std::any_of(instance.records.begin(), instance.records.end(), taken_back)) return;
    for (const auto& record : instance.records) {
        // DAMAGE: the others have committed what was rolled back here by force. Paid is paid.
        const bool ends = record->kind == RecordKind::decision || record->kind == RecordKind::heuristic || record->kind == RecordKind::damage;
        if (!ends || record->outcome != Outcome::commit) continue;
        return m_keys.put(*instance.key, {key.xid, record->at_ns / 1'000'000'000, digest_of(instance)});
    }
}

// A machine knows no keys: who has it is said here.
void Core::name_payer(const Key& key, const Instance& instance, events::Message& no) const {
    if (key.coordinator || no.refusal != events::Refusal::paid_before || !instance.key) return;
    events::LogEntry entry;
    entry.xid = open_holder(*instance.key, key.xid);
    if (const auto paid = m_keys.find(*instance.key)) {
        entry = holder_entry({*instance.key, paid->xid, paid->ended_s, paid->payment});
    } else if (entry.xid.empty() && instance.paid) {
        entry = *instance.paid;
    }
    auto says = std::make_shared<events::Agreement>();
    says->entries.push_back(std::move(entry));
    no.agreement = std::move(says);
}

// An abort because the key is taken is no "not paid": the first transaction may be committed, or still become so.
bool Core::answer_paid(Instance& instance, OutAnswer& out) const {
    if (!instance.paid || out.outcome != Outcome::abort) return false;
    const base::Digest128 paid{instance.paid->payment_high, instance.paid->payment_low};
    const bool committed = instance.paid->outcome == Outcome::commit;
    if (committed && instance.payment && !is_payment(paid, *instance.payment)) {
        out = {};
        out.reject(key_used_by(instance.payment->idempotency_key, instance.paid->xid));
    } else if (committed) {
        out.xid = instance.paid->xid;
        out.outcome = Outcome::commit;
        out.refusal = events::Refusal::none;
        out.duplicate = out.applied = true;
        out.text = msg("this payment has already been committed");
    } else {
        out.outcome = Outcome::none;
        out.code = base::ErrorCode::unavailable;
        out.refusal = events::Refusal::paid_before;
        out.text = msg("this idempotency key belongs to %1, whose result is not known yet; retry with the same key", instance.paid->xid.short_text());
    }
    return true;
}

// Zero: this node does not know the whole payment.
base::Digest128 Core::digest_of(const Instance& instance) const {
    if (instance.payment) return payment_digest(*instance.payment);
    for (const auto& record : instance.records)
        if (record->kind == RecordKind::prepared) return prepared_digest(*record);
    return {};
}

// How a NO names the committed payment that has its key.
events::LogEntry Core::holder_entry(const ports::Paid& paid) {
    events::LogEntry entry;
    entry.xid = paid.xid;
    entry.outcome = Outcome::commit;
    entry.payment_high = paid.payment.high;
    entry.payment_low = paid.payment.low;
    return entry;
}

KeyUse Core::use_of(const base::Digest128& key, const std::optional<ports::Paid>& indexed) const {
    KeyUse use;
    use.leads = leadership().established;
    use.paid = indexed;
    if (const auto recent = m_keys.find(key); recent && (!indexed || recent->payment != base::Digest128{}))
        use.paid = ports::Paid{key, recent->xid, recent->ended_s, recent->payment};
    use.branch = open_holder(key);
    const auto coordinates = [&](const Xid& xid, const Instance& instance) {
        if (instance.outcome == Outcome::abort || use.paid) return;
        (instance.outcome == Outcome::commit ? use.paid : use.undecided) = ports::Paid{key, xid, m_now_ns / 1'000'000'000, digest_of(instance)};
    };
    if (const auto open = m_open_keys.find(key); open != m_open_keys.end()) coordinates(open->second.xid, m_instances.at(open->second));
    if (!m_started)  // Recovered transactions are not in m_open_keys yet.
        for (const auto& [id, instance] : m_instances)
            if (id.coordinator && instance.key == key) coordinates(id.xid, instance);
    if (const auto* entry = m_scheduled.find(key); entry && entry->holds_key()) use.scheduled = entry->scheduled;
    return use;
}

std::vector<base::Digest128> Core::keys_in_memory() const {
    std::vector<base::Digest128> keys = m_scheduled.held_keys();
    for (const ports::Paid& paid : m_keys.sorted()) keys.push_back(paid.key);
    for (const auto& [id, instance] : m_instances)
        if (instance.key) keys.push_back(*instance.key);
    return keys;
}

}  // namespace indoubt::runtime
