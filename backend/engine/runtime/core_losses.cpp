// SPDX-License-Identifier: GPL-3.0-or-later
// The behaviour of a node whose log has lost records (events/losses.h). For a transaction in the lost range, the absence of a record proves
// nothing. A coordinator reports that instead of presuming an outcome, and does not resume transactions that an old copy shows as
// unfinished. A branch does not acknowledge what it has not posted, does not refuse what it may have accepted, and gives no evidence.
// Whatever the other nodes' logs prove is logged here again, once (engine/runtime/repair_records.h).
#include <algorithm>

#include "base/text.h"
#include "engine/commit/identity.h"
#include "engine/runtime/core.h"
#include "engine/runtime/digest.h"
#include "engine/runtime/lost_branch.h"
#include "events/compensation.h"

namespace indoubt::runtime {

using events::MessageKind;
using events::Outcome;
using events::RecordKind;

namespace {

bool tells_decision(const events::RecordPtr& record) {
    return record->kind == RecordKind::decision || record->kind == RecordKind::pre_committed;
}

// The PREPARED record of the branch whose legs `proof` has.
events::RecordPtr prepared_like(const events::Record& proof) {
    auto prepared = std::make_shared<events::Record>();
    prepared->kind = RecordKind::prepared;
    prepared->forced = true;
    prepared->xid = proof.xid;
    prepared->protocol = proof.protocol;
    prepared->enrolled = proof.enrolled;
    prepared->payment = proof.payment;
    return prepared;
}

}  // namespace

// A coordinator instance that is undecided in an old copy of the log may have decided after the copy was made.
bool Core::outdated(const Key& key, const Instance& instance) const {
    return key.coordinator && !key.xid.coordinator.empty() && m_losses.cover(key.xid, m_config.self) &&
           std::none_of(instance.records.begin(), instance.records.end(), tells_decision);
}

// A finished transaction does not prove that this branch aborted, because it may have posted the commit and lost the record. Once all logs
// have been read, a commit that none of them shows did not happen. The exception is a replicated decision where one replica has lost
// records, whose outcome stays unknown.
bool Core::distrusts(const Xid& xid) const {
    const bool nobody_knows = m_several_managers && m_losses.unsure();
    return (m_losses.open() || nobody_knows) && m_losses.cover(xid, m_config.self);
}

// Returns true if the message concerns a transaction whose records may be lost. It has then been answered as far as possible.
bool Core::may_have_known(const events::Message& message, const Key& key, std::uint64_t token, Outputs& outputs) {
    const bool asks_outcome = key.coordinator && (message.kind == MessageKind::inquiry || message.kind == MessageKind::vote_yes);
    const bool here = m_losses.cover(message.xid, m_config.self) && !(key.coordinator ? m_ended : m_finished).contains(message.xid);
    if (!here && !(message.lost && asks_outcome)) {
        // A complete log has every prepared branch, so a COMMIT for an unknown branch reveals an undetected loss.
        const bool unnoticed =
            !key.coordinator && message.kind == MessageKind::commit && m_config.notices_lost_branches && !m_finished.contains(message.xid);
        if (unnoticed) m_unbooked.insert(message.xid);
        return unnoticed;
    }
    if (key.coordinator) {
        if (!asks_outcome) return true;
        const commit::Identity self{context(message.xid.coordinator), message.xid, message.protocol};
        events::Message answer = self.to(message.from, MessageKind::undecided);
        answer.presumed = true;
        answer.lost = here;  // otherwise the branch has lost records, and is trying to recover them
        if (const auto known = m_ended.knowledge(message.xid); known == events::Knowledge::committed || known == events::Knowledge::aborted)
            answer.kind = known == events::Knowledge::committed ? MessageKind::commit : MessageKind::abort;
        send(std::move(answer), 0, token, outputs);
        return true;
    }
    switch (message.kind) {
        case MessageKind::commit:
            m_unbooked.insert(message.xid);
            return true;
        case MessageKind::peer_inquiry:
        case MessageKind::state_request:
            presume(message, token, outputs);
            return true;
        case MessageKind::prepare:
        case MessageKind::abort:
            return false;
        default:
            return true;
    }
}

void Core::refuse_prepare(const events::Message& prepare, events::Refusal refusal, Text text, std::uint64_t token, Outputs& outputs) {
    // This reason is temporary, so a duplicate PREPARE could succeed later. It must get a NO too: the payment has finished by then,
    // and under presumed commit a YES would be answered with COMMIT. The record is lazy, because a later incarnation refuses the PREPARE
    // anyway.
    if (refusal == events::Refusal::lock_timeout && !m_finished.contains(prepare.xid)) {
        auto refused = std::make_shared<events::Record>();
        refused->kind = RecordKind::refused;
        refused->xid = prepare.xid;
        refused->protocol = prepare.protocol;
        refused->refusal = refusal;
        refused->text = text;
        m_finished.finish(prepare.xid, events::Knowledge::refused);
        m_lazy_refusals.emplace(append(std::move(refused), {}, token, 0, outputs), prepare.xid);
    }
    events::Message no = commit::Identity{context(prepare.from), prepare.xid, prepare.protocol}.to(prepare.from, MessageKind::vote_no);
    no.refusal = refusal;
    no.text = std::move(text);
    send(std::move(no), 0, token, outputs);
}

// A branch that committed without its coordinator's decision keeps the idempotency key, because it may be the only node that knows the key
// was used.
void Core::keep_key_of_orphan(const Key& key, const Instance& instance) {
    events::RecordPtr prepared, end;
    for (const auto& record : instance.records) {
        if (record->kind == RecordKind::prepared) prepared = record;
        if (ends_alone(*record)) end = record;
    }
    if (!prepared || !end || end->outcome != Outcome::commit || prepared->payment->idempotency_key.empty()) return;
    const auto digest = key_digest(prepared->payment->idempotency_key);
    if (!m_keys.find(digest)) m_keys.put(digest, {key.xid, end->at_ns / 1'000'000'000, digest_of(instance)});
}

// Whether the branch was ended by another branch's record or by an operator.
bool Core::ends_alone(const events::Record& record) const {
    if (record.coordinator) return false;
    if (record.kind == RecordKind::heuristic || events::compensates(record)) return true;
    return record.kind == RecordKind::decision && !record.node.empty() && !m_config.shape->manages(record.node);
}

// Posts again the legs of a branch whose posting was lost, regardless of the current balance. `low_water` is the day on
// whose limit they count, or 0.
void Core::book_again(const events::Record& record, std::vector<ledger::Granted>& granted) {
    m_books.post(record.xid, record.payment, granted, static_cast<events::Day>(record.low_water));
    m_finished.finish(record.xid, events::Knowledge::committed);
    if (m_keeps_all_keys && !record.payment->idempotency_key.empty())
        m_keys.put(key_digest(record.payment->idempotency_key), {record.xid, record.at_ns / 1'000'000'000, {}});
}

// This node had voted YES, so any account missing from its log was opened in the lost part. Its opening balance is unknown.
void Core::open_unknown(const events::Payment& payment, std::uint64_t token, Outputs& outputs) {
    if (m_books.external()) return;
    std::vector<events::AccountLine> lines;
    for (const auto& leg : payment.legs) {
        const bool named = std::any_of(lines.begin(), lines.end(), [&](const auto& line) { return line.name() == leg.name(); });
        if (named || m_books.knows(leg.name())) continue;
        events::AccountLine line{leg.account, {}, leg.amount.currency, 0, -1, leg.bank};
        for (const events::Party* party : {&payment.debtor, &payment.creditor})
            if (party->account == leg.account) line.holder = party->name;
        lines.push_back(std::move(line));
    }
    if (lines.empty()) return;
    auto openings = std::make_shared<events::Record>();
    openings->kind = RecordKind::lost;
    openings->accounts = std::move(lines);
    openings->text = msg("their opening records are lost");
    append(openings, {}, token, 0, outputs);
    (void)replay(openings, 0);
}

// The opening balance that an operator supplies is added to the recovered postings.
void Core::open_again(const std::vector<events::AccountLine>& lines) {
    for (const events::AccountLine& line : lines)
        if (m_losses.reopened(line.name())) m_books.open_again(line);
    if (!m_losses.any()) return;
    for (const auto& [key, instance] : m_instances)  // their accounts may have become known only now
        if (const auto lost = key.coordinator ? nullptr : lost_branch(*this, key.xid)) m_books.hold_known_part(key.xid, lost);
}

const commit::Protocol& Core::protocol_of(const Key& key, const events::ProtocolChoice& choice) const {
    auto protocol = commit::find_protocol(choice.name);
    if (!protocol) protocol = commit::find_protocol(m_config.shape->protocol.name);
    // An old copy may show a branch in an earlier state than it had reached. If the protocol terminates based on branch states, this branch
    // therefore only waits for the decision.
    if (protocol && !key.coordinator && (*protocol)->declared.termination != commit::Declared::none &&
        m_losses.cover(key.xid, m_config.self))
        protocol = commit::find_protocol("2pc-pa");
    INDOUBT_CHECK(protocol.ok(), "a cluster runs a protocol that is registered");
    return **protocol;
}

// Recreates a lost branch from this record, and resumes it as after a restart.
void Core::stand_again(const events::RecordPtr& record, std::uint64_t token, Outputs& outputs) {
    const Key key{record->xid, false};
    if (record->kind == RecordKind::prepared)
        m_books.hold_known_part(key.xid, record->payment);
    else
        open_unknown(*record->payment, token, outputs);
    Instance& branch = m_instances[key];
    guard_again(key, branch, *record);
    branch.machine = protocol_of(key, record->protocol).make_participant(context(key.xid.coordinator), key.xid, record->protocol);
    branch.held.emplace_back(commit::Append{*record, {}}, token);
    commit::Effects effects;
    branch.machine->step(commit::Restart{{record}}, effects);
    for (auto& effect : effects) branch.held.emplace_back(std::move(effect), token);
    release(key, outputs);
}

// Applies the decision and the legs of a branch that was lost here. Returns false if nothing was new.
bool Core::settle_again(const events::RecordPtr& decision, std::vector<ledger::Granted>& list, std::uint64_t token, Outputs& outputs) {
    const Key key{decision->xid, false};
    const auto deliver = [&] {
        const bool commits = decision->outcome == Outcome::commit;
        const auto kind = commits ? commit::OrderKind::deliver_commit : commit::OrderKind::deliver_abort;
        const OperatorOrder order{0, decision->xid, kind, decision->order, decision->proof_lsn, decision->node};
        const auto& branch = m_instances.at(key).machine;
        if (!can_book(*this, {order.kind, order.note, order.proof_lsn, order.proof_node}, key.xid)) return false;
        const bool takes = branch->permits({order.kind, order.note, order.proof_lsn, order.proof_node}).ok();
        const bool news = takes || branch->phase() != commit::Phase::heuristic;  // or its record is still being written
        if (takes) on_order(order, token, outputs);
        return news;
    };
    // it is in doubt, or an operator has forced it since
    if (m_instances.contains(key)) return m_losses.cover(key.xid, m_config.self) && deliver();
    if (decision->outcome != Outcome::commit || m_finished.contains(decision->xid)) return false;
    // External accounts know whether they posted it, so the branch is restored as prepared and Commit is repeated.
    if (m_books.external()) {
        stand_again(prepared_like(*decision), token, outputs);
        return deliver();
    }
    open_unknown(*decision->payment, token, outputs);
    Text why = decision->text;  // if set, it must not be posted without review
    if (const auto* leg = m_books.in_other_currency(*decision->payment))
        why = msg("account %1 was opened again in another currency than %2", leg->name(), leg->amount.currency.code());
    if (why.empty()) {
        auto dated = std::make_shared<events::Record>(*decision);
        if (m_safeguards.find(events::Safeguard::Kind::loss) && events::day_of_ns(decision->at_ns) == m_today)
            dated->low_water = static_cast<std::uint64_t>(m_today);
        append(dated, {}, token, 0, outputs);
        book_again(*dated, list);
        return true;
    }
    // The branch then contradicts the decision. It is recorded as heuristic damage for an operator to repair.
    auto stands = std::make_shared<events::Record>(*decision);
    stands->kind = RecordKind::heuristic;
    stands->outcome = Outcome::abort;
    stands->heuristic = events::Heuristic::rollback;
    stands->proof_lsn = 0;
    stands->node = {};
    stands->text.clear();
    auto note = std::make_shared<events::OperatorNote>(decision->order ? *decision->order : events::OperatorNote{});
    note->facts = {};
    note->reason = msg("its records were lost, and %1", why);
    note->action = base::term(events::word(commit::OrderKind::force_rollback));
    stands->order = std::move(note);
    stand_again(stands, token, outputs);
    return deliver();
}

// Takes the next steps that restore a forced outcome which an operator has kept. Returns false if none is left.
bool Core::keep_again(const events::Record& forget, std::uint64_t token, Outputs& outputs) {
    const Xid& xid = forget.xid;
    if (!m_losses.cover(xid, m_config.self) || (!instance(xid, false) && m_finished.contains(xid))) return false;
    if (!instance(xid, false)) stand_again(prepared_like(forget), token, outputs);
    bool progressed = false;
    for (const auto kind : {forget.order->facts.request.kind, commit::OrderKind::forget}) {
        const commit::Machine* branch = instance(xid, false);
        const commit::Order step{kind, forget.order, 0, {}};
        if (!branch || !branch->permits(step) || !can_book(*this, step, xid)) continue;
        on_order({0, xid, kind, forget.order, 0, {}}, token, outputs);
        progressed = true;
    }
    return progressed || writes(xid, false) || (m_books.external() && instance(xid, false));
}

void Core::on_repair_records(const RepairRecords& repair, std::uint64_t token, Outputs& outputs) {
    const std::uint64_t before = m_next_lsn;
    std::uint64_t done = 0;
    std::vector<ledger::Granted> list;
    for (const auto& record : repair.records) {
        if (record->safeguard) {
            take_safeguard(record, list, token, outputs);
            continue;
        }
        if (record->kind == RecordKind::decision) {
            done += settle_again(record, list, token, outputs) ? 1 : 0;
            continue;
        }
        if (record->kind == RecordKind::forget) {
            done += keep_again(*record, token, outputs) ? 1 : 0;
            continue;
        }
        if (record->kind == RecordKind::prepared) {
            if (m_instances.contains({record->xid, false}) || m_finished.contains(record->xid)) continue;
            if (!m_losses.cover(record->xid, m_config.self)) continue;
            if (m_books.in_other_currency(*record->payment)) continue;  // this node had voted NO
            stand_again(record, token, outputs);
            ++done;
            continue;
        }
        if (record->kind == RecordKind::keys) {
            const auto& entries = record->agreement->entries;
            const auto known = [&](const events::LogEntry& entry) {
                const auto key_of = digest_from(entry.idempotency_key);
                return !key_of || m_keys.find(*key_of);
            };
            if (std::all_of(entries.begin(), entries.end(), known)) continue;
        }
        (void)replay(record, append(record, {}, token, 0, outputs));
    }
    granted(list, 0, token, outputs);
    OutAnswer answer;
    answer.request = repair.request;
    answer.text = base::verbatim(std::to_string(done));
    answer_when_durable(m_next_lsn == before ? 0 : m_next_lsn - 1, std::move(answer), token, outputs);
}

}  // namespace indoubt::runtime
