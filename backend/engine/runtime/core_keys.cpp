// SPDX-License-Identifier: GPL-3.0-or-later
// Exactly once where a coordinator may forget: with several acceptors the others can commit a payment whose coordinator has lost its
// lazy BEGIN in a crash. A client that asks again with the same idempotency key then gets a new transaction, for the coordinator knows
// of none. So each branch guards the keys of what it has prepared or committed: it votes NO on another transaction with the same key,
// and its NO names the one that has it. Every branch of the first must have been ready before it could commit, so the second cannot:
// no message and no forced write more. (The end-to-end argument: Saltzer, Reed, Clark 1984.)
// A group that replicates decisions replicates their keys, but only of payments that it has decided itself: one that used another protocol
// is known to its coordinator, and to its branches.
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

bool CoreConfig::guards_keys() const {
    return shape && (shape->managers().size() > 1 || commit::declared_of(shape->protocol.name).uses_store) && participates();
}

// False: another transaction has the key, and this branch votes NO.
bool Core::guard_key(const Key& key, Instance& instance, std::uint64_t token, Outputs& outputs) {
    if (!m_guards_keys || !instance.key) return true;
    Xid other;
    if (const auto open = m_guarded.find(*instance.key); open != m_guarded.end()) other = open->second;
    else if (const auto paid = m_keys.find(*instance.key)) other = paid->xid;
    else if (instance.paid) other = instance.paid->xid;
    if (other.empty() || other == key.xid) {
        m_guarded.emplace(*instance.key, key.xid);
        return true;
    }
    run(key, commit::LocalVote{events::Vote::no, events::Refusal::paid_before, msg("its idempotency key belongs to %1", other.short_text())}, token, outputs);
    return false;
}

// At replay: a prepared branch holds its key as before.
void Core::guard_again(const Key& key, Instance& instance, const events::Record& prepared) {
    if (!m_guards_keys || !prepared.payment || prepared.payment->idempotency_key.empty()) return;
    instance.key = key_digest(prepared.payment->idempotency_key);
    m_guarded.emplace(*instance.key, key.xid);
}

// The branch is over. What it has committed, by decision or by force, keeps the key for as long as a coordinator would; what was taken back
// since has paid nothing.
void Core::unguard(const Key& key, const Instance& instance) {
    if (!m_guards_keys) return keep_key_of_orphan(key, instance);
    if (!instance.key) return;
    if (const auto open = m_guarded.find(*instance.key); open != m_guarded.end() && open->second == key.xid) m_guarded.erase(open);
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
    if (const auto open = m_guarded.find(*instance.key); open != m_guarded.end()) entry.xid = open->second;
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
        out.text = msg("this idempotency key belongs to %1, which started before the coordinator restarted and is not decided yet; "
                       "retry with the same key", instance.paid->xid.short_text());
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
    if (const auto branch = m_guarded.find(key); branch != m_guarded.end()) use.branch = branch->second;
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
