// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/repair_records.h"

#include <algorithm>
#include <map>

#include "base/limits.h"
#include "base/text.h"
#include "engine/commit/machine.h"
#include "engine/runtime/digest.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::Outcome;
using events::RecordKind;

namespace {

constexpr std::size_t keys_of_a_record = 256;

// The payment with the lost branch's legs that move money, and the other branches' legs in `elsewhere`. Null if the lost branch has no such
// legs, or if this copy of the payment does not include them.
events::PaymentPtr lost_part(const events::Payment& payment, base::NodeId lost) {
    events::Payment all = payment;
    all.legs.insert(all.legs.end(), payment.elsewhere.begin(), payment.elsewhere.end());
    auto part = std::make_shared<events::Payment>(events::branch_of(all, lost));
    std::erase_if(part->legs, [](const events::Leg& leg) { return !leg.moves_money(); });
    return part->legs.empty() ? nullptr : part;
}

}  // namespace

base::Incarnation last_life_in(const ports::Recovered& log) {
    base::Incarnation life = 0;
    for (const auto& record : log.snapshot)
        if (record->kind == RecordKind::incarnation) life = std::max(life, record->incarnation);
    for (const auto& event : log.tail) life = std::max(life, event->incarnation);
    return life;
}

std::int64_t whole_until(const ports::Recovered& log) {
    std::map<base::Xid, std::int64_t> ready;
    for (const auto& record : log.snapshot)
        if (record->kind == RecordKind::prepared) ready[record->xid] = 0;
    std::int64_t until = log.last_hlc;
    const events::Event* previous = nullptr;
    for (const auto& event : log.tail) {
        if (previous && event->incarnation >= previous->incarnation + base::limits::copy_skips_incarnations)
            until = std::min(until, previous->hlc);
        previous = event.get();
        const auto& record = *event->record();
        if (record.coordinator || record.xid.empty()) continue;
        if (record.kind == RecordKind::prepared)
            ready[record.xid] = event->hlc;
        else if (record.kind == RecordKind::decision || record.kind == RecordKind::refused || record.kind == RecordKind::forget)
            ready.erase(record.xid);
    }
    for (const auto& [xid, hlc] : ready) until = std::min(until, hlc);
    return until;
}

events::RecordPtr record_of(const Loss& loss, const ports::Recovered& log) {
    auto lost = std::make_shared<events::Record>();
    lost->kind = RecordKind::lost;
    lost->forced = true;
    const base::Incarnation first = std::max<base::Incarnation>(last_life_in(log), 1);
    lost->incarnation = std::max(first, loss.last_life);
    lost->spans = {{loss.others_decide ? 1 : first, lost->incarnation}};
    lost->low_water = loss.durable_lsn;
    lost->text = loss.what;
    lost->order = loss.order;
    lost->at_ns = whole_until(log);
    if (const std::int64_t found_ns = std::max(loss.found_ns, log.last_hlc + 1); loss.found_ns != 0)
        lost->safeguard = std::make_shared<const events::Safeguard>(events::Safeguard{.kind = events::Safeguard::Kind::loss,
                                                                                      .at_ns = found_ns,
                                                                                      .state = loss.review,
                                                                                      .since_ns = lost->at_ns,
                                                                                      .found_ns = found_ns,
                                                                                      .accepted_ns = loss.accepted ? found_ns : 0,
                                                                                      .evidence = loss.what,
                                                                                      .unattended = loss.unattended});
    for (const base::NodeId witness : loss.witnesses) lost->enrolled.push_back({witness, true, 0});
    auto newest = std::make_shared<events::Agreement>();
    newest->ballot = loss.term;
    for (const base::Xid& xid : loss.newest) {
        events::LogEntry entry;
        entry.xid = xid;
        newest->entries.push_back(std::move(entry));
    }
    lost->agreement = std::move(newest);
    return lost;
}

std::vector<events::RecordPtr> was_read(base::NodeId witness, bool whole, const std::vector<base::NodeId>& ask_too) {
    const auto says = [](events::Outcome outcome, const std::vector<base::NodeId>& nodes, Text text) {
        auto record = std::make_shared<events::Record>();
        record->kind = RecordKind::lost;
        record->forced = true;
        record->outcome = outcome;
        for (const base::NodeId node : nodes) record->enrolled.push_back({node, true, 0});
        record->text = std::move(text);
        return record;
    };
    std::vector<events::RecordPtr> records;
    if (!ask_too.empty())
        records.push_back(says(Outcome::none, ask_too, msg("%1 has also lost records; querying other nodes", witness.name())));
    records.push_back(says(whole ? Outcome::commit : Outcome::abort, {witness}, msg("the log of %1 was read", witness.name())));
    return records;
}

events::RecordPtr supposed(base::NodeId lost, const std::vector<events::Event>& records, std::shared_ptr<const events::OperatorNote> note) {
    std::map<base::NodeId, const events::Record*> ready;
    const events::Event* proof = nullptr;
    for (const auto& event : records) {
        const events::Record& record = *event.record();
        if (record.coordinator || events::compensates(record)) continue;
        if (record.payment) ready[event.node] = &record;
        if ((record.kind == RecordKind::decision || record.kind == RecordKind::damage) && record.outcome == Outcome::commit) proof = &event;
    }
    if (!proof || ready.empty()) return nullptr;
    const events::Record& any = *ready.begin()->second;
    const base::Currency currency = any.payment->amount.currency;
    std::int64_t debited = 0, booked = 0;  // by the other branches
    for (const auto& enrolled : any.enrolled) {
        if (!enrolled.updater || enrolled.node == lost) continue;
        if (!ready.contains(enrolled.node)) return nullptr;
        for (const auto& leg : ready[enrolled.node]->payment->legs) {
            const bool of_party = leg.account == any.payment->debtor.account || leg.account == any.payment->creditor.account;
            if (leg.moves_money() && leg.amount.currency != currency) return nullptr;
            booked += leg.signed_minor();
            if (leg.kind == events::LegKind::debit) debited += leg.amount.minor;
            if (of_party && (leg.kind == events::LegKind::debit) != (leg.account == any.payment->debtor.account)) return nullptr;
        }
    }
    const std::int64_t debit = any.payment->amount.minor - debited, credit = debit - booked;
    events::Payment part = *any.payment;
    part.legs.clear();
    if (debit > 0) part.legs.push_back({lost, events::LegKind::debit, part.debtor.account, {debit, currency}});
    if (credit > 0) part.legs.push_back({lost, events::LegKind::credit, part.creditor.account, {credit, currency}});
    if (part.legs.empty() || debit < 0 || credit < 0) return nullptr;
    for (const auto& leg : part.legs) {
        if (leg.account.empty()) return nullptr;
        for (const auto& [node, record] : ready)  // the account belongs to another branch
            for (const auto& other : record->payment->legs)
                if (other.account == leg.account) return nullptr;
    }
    auto decision = std::make_shared<events::Record>();
    decision->kind = RecordKind::decision;
    decision->forced = true;
    decision->xid = proof->record()->xid;
    decision->protocol = any.protocol;
    decision->enrolled = any.enrolled;
    decision->outcome = Outcome::commit;
    decision->node = proof->node;
    decision->proof_lsn = proof->lsn;
    decision->order = std::move(note);
    decision->at_ns = proof->at_ns;
    decision->payment = std::make_shared<const events::Payment>(std::move(part));
    decision->text = msg("its postings were derived from the other branches' legs");
    return decision;
}

events::RecordPtr kept_branch(base::NodeId lost, const std::vector<events::Event>& records, events::OperatorNote note) {
    for (const events::Event& event : records) {
        const events::Record& origin = *event.record();
        const bool has_legs = origin.payment && (origin.kind == RecordKind::begin || origin.kind == RecordKind::prepared);
        const auto part = has_legs ? lost_part(*origin.payment, lost) : nullptr;
        if (!part) continue;
        auto forget = std::make_shared<events::Record>();
        forget->kind = RecordKind::forget;
        forget->xid = origin.xid;
        forget->protocol = origin.protocol;
        forget->enrolled = origin.enrolled;
        forget->payment = part;
        forget->order = std::make_shared<const events::OperatorNote>(std::move(note));
        return forget;
    }
    return nullptr;
}

void Proofs::read(const events::Event& event, std::vector<events::RecordPtr>& found) {
    const events::Record& record = *event.record();
    if (record.xid.empty()) return;
    if (record.coordinator) return of_coordinator(event, found);
    if (record.xid.coordinator == m_lost) of_branch(event, found);
    of_peer(event, found);
}

events::RecordPtr Proofs::first_of(const base::Xid& xid, RecordKind kind) {
    if (const auto open = m_open.find(xid); open != m_open.end()) {
        auto record = std::move(open->second);
        m_open.erase(open);
        return record;
    }
    for (const auto& event : m_older(xid))
        if (event.record()->kind == kind) return std::get<events::RecordPtr>(event.payload);
    return nullptr;
}

events::RecordPtr Proofs::decided(const events::Event& event, const events::Record& begun) const {
    const events::Record& record = *event.record();
    auto decision = std::make_shared<events::Record>();
    decision->kind = RecordKind::decision;
    decision->forced = true;
    decision->xid = record.xid;
    decision->protocol = begun.protocol;
    decision->enrolled = begun.enrolled;
    decision->outcome = record.outcome;
    decision->node = event.node;
    decision->proof_lsn = event.lsn;
    decision->order = m_note;
    decision->at_ns = event.at_ns;
    if (record.outcome == Outcome::commit) decision->payment = lost_part(*begun.payment, m_lost);
    return decision;
}

void Proofs::of_coordinator(const events::Event& event, std::vector<events::RecordPtr>& found) {
    const events::Record& record = *event.record();
    if (record.kind == RecordKind::begin) {
        const auto& legs = record.payment->legs;
        if (std::any_of(legs.begin(), legs.end(), [&](const events::Leg& leg) { return leg.node == m_lost; }))
            m_open[record.xid] = std::get<events::RecordPtr>(event.payload);
        return;
    }
    if (record.kind != RecordKind::decision) return;
    const bool commits = record.outcome == Outcome::commit;
    const bool voted = std::any_of(record.enrolled.begin(), record.enrolled.end(), [&](const auto& one) { return one.node == m_lost; });
    if (commits && !voted) return void(m_open.erase(record.xid));
    const auto begun = commits ? first_of(record.xid, RecordKind::begin) : nullptr;
    if (!commits) m_open.erase(record.xid);
    if (commits && !begun) return void(m_unproved.insert(record.xid));
    auto decision = decided(event, begun ? *begun : record);
    if (!commits || decision->payment) found.push_back(std::move(decision));
}

bool Proofs::concerns(const events::Record& ready) const {
    const bool voted = std::any_of(ready.enrolled.begin(), ready.enrolled.end(),
                                   [&](const events::Enrolled& one) { return one.node == m_lost && one.updater; });
    // A coordinator whose decisions are kept elsewhere does not force its own records, so a crash may have removed the payment from its
    // log.
    const bool is_logged_lazily = commit::declared_of(ready.protocol.name).keepers == commit::Keepers::managers;
    return voted && (is_logged_lazily || !m_tells(ready.xid.coordinator));
}

void Proofs::of_peer(const events::Event& event, std::vector<events::RecordPtr>& found) {
    const events::Record& record = *event.record();
    const bool ready = record.payment && !events::compensates(record);
    if (ready) m_ready[record.xid] = concerns(record) ? std::get<events::RecordPtr>(event.payload) : nullptr;
    if (record.kind == RecordKind::refused) return void(m_ready.erase(record.xid));
    const bool decides = (record.kind == RecordKind::decision && !events::compensates(record)) || record.kind == RecordKind::damage;
    if (!decides) return;  // a heuristic outcome is not a decision
    const auto known = m_ready.extract(record.xid);
    if (record.outcome != Outcome::commit || (known && !known.mapped())) return;
    events::RecordPtr begun = known ? known.mapped() : nullptr;
    if (!begun)
        for (const auto& older : m_older(record.xid))
            if (older.record()->payment && !older.record()->coordinator && concerns(*older.record()))
                begun = std::get<events::RecordPtr>(older.payload);
    if (!begun) return;
    auto decision = decided(event, *begun);
    if (decision->payment)
        found.push_back(std::move(decision));
    else
        m_unproved.insert(record.xid);
}

void Proofs::of_branch(const events::Event& event, std::vector<events::RecordPtr>& found) {
    const events::Record& record = *event.record();
    if (record.kind == RecordKind::prepared) m_open[record.xid] = std::get<events::RecordPtr>(event.payload);
    // A forced commit is no proof, because it may be compensated. Its branch guards the key.
    if (record.kind != RecordKind::decision && record.kind != RecordKind::refused && record.kind != RecordKind::damage) return;
    if (record.outcome != Outcome::commit) return void(m_open.erase(record.xid));
    const auto prepared = first_of(record.xid, RecordKind::prepared);
    if (!prepared || !prepared->payment || prepared->payment->idempotency_key.empty()) return;
    for (const auto& branch : prepared->enrolled) {  // only the first updating branch with a readable log reports the key
        if (branch.node == event.node) break;
        if (branch.updater && m_tells(branch.node)) return;
    }
    events::LogEntry key;
    key.xid = record.xid;
    key.end = true;
    key.term = static_cast<std::uint64_t>(event.at_ns / 1'000'000'000);
    key.idempotency_key = digest_text(key_digest(prepared->payment->idempotency_key));
    const base::Digest128 paid = prepared_digest(*prepared);
    key.payment_high = paid.high;
    key.payment_low = paid.low;
    m_keys.push_back(std::move(key));
    if (m_keys.size() == keys_of_a_record) tell_keys(found);
}

void Proofs::end(std::vector<events::RecordPtr>& found) {
    std::vector<events::RecordPtr> in_doubt;
    // An undecided payment is in doubt, because the lost node may have voted YES. This does not apply if acceptors decide: they repeat an
    // outcome until it is acknowledged, and have forgotten any that was acknowledged before the loss.
    for (const auto& [xid, begun] : m_open)
        if (begun->coordinator && commit::declared_of(begun->protocol.name).keepers != commit::Keepers::managers && !m_ready[xid])
            m_ready[xid] = begun;
    for (const auto& [xid, ready] : m_ready) {
        const auto payment = ready ? lost_part(*ready->payment, m_lost) : nullptr;
        if (!payment) continue;
        auto prepared = std::make_shared<events::Record>();
        prepared->kind = RecordKind::prepared;
        prepared->forced = true;
        prepared->xid = xid;
        prepared->protocol = ready->protocol;
        prepared->enrolled = ready->enrolled;
        prepared->agreement = ready->agreement;
        prepared->payment = payment;
        in_doubt.push_back(std::move(prepared));
    }
    m_ready.clear();
    std::sort(in_doubt.begin(), in_doubt.end(), [](const auto& a, const auto& b) { return a->xid < b->xid; });
    found.insert(found.end(), in_doubt.begin(), in_doubt.end());
    if (!m_keys.empty()) tell_keys(found);
}

void Proofs::tell_keys(std::vector<events::RecordPtr>& found) {
    auto says = std::make_shared<events::Agreement>();
    says->entries = std::move(m_keys);
    m_keys.clear();
    auto keys = std::make_shared<events::Record>();
    keys->kind = RecordKind::keys;
    keys->forced = true;
    keys->agreement = std::move(says);
    found.push_back(std::move(keys));
}

}  // namespace indoubt::runtime
