// SPDX-License-Identifier: GPL-3.0-or-later
// What a record does to payments and money once it counts: a forced one when a sync covers it, a lazy one when appended.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/closing.h"
#include "events/compensation.h"
#include "events/notes.h"
#include "view/fold/accounts/external.h"
#include "view/fold/apply/folds.h"
#include "view/fold/outcomes/booked_result.h"
#include "view/fold/xa.h"

namespace indoubt::view {

namespace {

// How much it tells about why a payment was aborted.
int says(events::Refusal refusal) { return refusal == events::Refusal::none ? 0 : refusal == events::Refusal::terminated ? 1 : 2; }

}  // namespace

using events::RecordKind;

static void set_decided(Branch& branch, std::uint64_t lsn, std::int64_t hlc, bool on_disk) {
    branch.decided_lsn = lsn;
    branch.decided_hlc = hlc;
    branch.decided_on_disk = on_disk;
}

void RecordFold::take_effect(NodeId node, const events::RecordPtr& written, std::uint64_t lsn, std::int64_t hlc) {
    const events::Record& record = *written;
    switch (record.kind) {
        case RecordKind::incarnation: {
            NodeRow& row = m_nodes.edit(node);
            row.incarnation = std::max(row.incarnation, record.incarnation);
            return;
        }
        case RecordKind::shape:
            if (record.shape) m_nodes.set_shape(record.shape);
            return;
        case RecordKind::account:
            hold_unheard(node, record.accounts, hlc, [&](const events::AccountLine& line) {
                if (!m_accounts.reopen(node, line, hlc)) m_accounts.set(node, line, hlc, AccountTable::Line::opening);
            });
            return;
        case RecordKind::account_set:
            for (const auto& line : record.accounts) m_accounts.settle(node, record.text.english(), line, hlc);
            return;
        case RecordKind::lost: return lost(node, record, hlc);
        case RecordKind::keys:
        case RecordKind::scheduled:
        case RecordKind::scheduled_over:
            m_scheduled.take(node, written, hlc);
            return;
        case RecordKind::order:
            if (record.xid.empty()) return m_alerts.take(node, written, hlc);
            break;
        default: break;
    }
    const bool remark = record.kind == RecordKind::order && (node == record.xid.coordinator || (record.order && (events::only_annotates(record.order->facts.kind) || events::is_refused(*record.order))));
    if (record.xid.empty() || (remark && m_payments.find(record.xid) == TransactionTable::none)) return;
    const Slot slot = m_payments.find_or_add(record.xid, hlc);
    FoldedTransaction& tx = m_payments.edit(slot);
    if (record.kind == RecordKind::decision && record.coordinator)
        if (const commit::Declared& protocol = commit::declared_of(record.protocol.name); protocol.acceptors || protocol.uses_store) tx.deciders.push_back(node);
    const bool joins = record.kind == RecordKind::elected || record.kind == RecordKind::pre_committed || record.kind == RecordKind::pre_aborted;
    if (joins && record.agreement && record.agreement->ballot > 1 && std::ranges::count(tx.elected, node) == 0) tx.elected.push_back(node);
    tx.last_hlc = std::max(tx.last_hlc, hlc);
    m_changed.push_back(tx.xid);
    const bool of_both = record.kind == RecordKind::decision || record.kind == RecordKind::pre_committed;
    if (record.kind == RecordKind::begin || record.kind == RecordKind::end || (of_both && record.coordinator))
        coordinator_record(tx, node, record, lsn, hlc);
    else if (record.kind == RecordKind::accepted || record.kind == RecordKind::promised) {  // an acceptor has no branch, but it knows who takes part
        if (!record.enrolled.empty()) enrol(tx, record.enrolled);
        if (!record.protocol.name.empty()) tx.protocol = record.protocol;
        tx.last_event = recurring("%1 %2", node, events::word(record.kind));
    }
    else branch_record(tx, slot, node, record, lsn, hlc);
    m_lifecycle.derive(tx, slot, hlc);
}

void RecordFold::lost(NodeId node, const events::Record& record, std::int64_t hlc) {
    hold_unheard(node, record.accounts, hlc, [&](const events::AccountLine& line) { m_accounts.set_unopened(node, line, hlc); });
    m_logs.add_loss(node, record, hlc);
    m_scheduled.lose(node, record, hlc);
    // A replicated coordinator still has every scheduled payment in the other replicas.
    const events::ClusterShape* shape = m_nodes.shape();
    const bool schedules = shape && (commit::declared_of(shape->protocol.name).uses_store ? shape->manages(node) : shape->coordinator == node);
    const bool had_leader = shape && shape->managers().size() > 1 && record.agreement && record.agreement->ballot > 1;
    if (!record.spans.empty() && schedules && !had_leader && !m_logs.has_replicas()) m_scheduled.mark_incomplete(record.at_ns);
    m_lifecycle.node_changed(node, hlc);
}

void RecordFold::coordinator_record(Transaction& tx, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc) {
    if (record.kind == RecordKind::begin) {
        learn_payment(tx, record.payment, true);
        tx.protocol = record.protocol;
        enrol(tx, record.enrolled);
        tx.last_event = recurring(translatable("started"));
        m_flow.count_begin(hlc);
        return;
    }
    if (record.kind == RecordKind::end) {
        tx.ended = true;
        tx.accepted = {};
        std::size_t updaters = 0;
        std::string readers;
        for (Branch& branch : tx.branches) {
            if (branch.vote == Vote::read_only) readers += (readers.empty() ? "" : " ") + branch.node.name();
            if (!branch.updater || branch.vote == Vote::read_only) continue;
            ++updaters;
            if (tx.decision == Outcome::commit) branch.acked = true;
        }
        if (tx.decision == Outcome::commit)
            tx.last_event = readers.empty() ? recurring(translatable("END, %1 of %1 ACK"), updaters) : msg("END, %1 read-only", readers);
        return;
    }
    if (!record.enrolled.empty()) enrol(tx, record.enrolled);
    if (record.kind == RecordKind::pre_committed) {
        tx.pre_committed = true;
        tx.pre_committed_lsn = lsn;
        for (Branch& branch : tx.branches) branch.vote_received = true;
        tx.last_event = recurring(translatable("PRE-COMMITTED on disk"));
        return;
    }
    // The decision of an XA transaction can change until a server has carried it out, so the last record counts.
    const bool xa = is_xa(tx.xid), anew = xa && node == tx.decided_at && lsn != tx.decision_lsn;
    if (anew && lsn < tx.decision_lsn) return;
    if (anew) tx.decided_hlc = 0;
    tx.decision = record.outcome;
    tx.decision_durable = true;
    // Who has said how another program's transaction ends, and why. What people write down later does not take its place.
    if (record.order && xa) {
        tx.order = record.order;
        tx.reason = record.order->actor == tx.xid.coordinator.name() ? record.order->reason : msg("%1: %2", record.order->actor, record.order->reason);
        tx.unconfirmed_at = record.order->facts.unconfirmed_at;
        tx.set_manager_log(record.order->actor == tx.xid.coordinator.name() ? record.order->facts.manager_log : events::ManagerLog{});
    }
    if (tx.decided_at.empty() || tx.decision_lsn == 0 || node == tx.xid.coordinator || anew) {  // of several managers each keeps its own
        tx.decided_at = node;
        tx.decision_lsn = lsn;
        tx.decision_on_disk = lsn != 0 && lsn <= m_nodes.edit(node).synced_lsn;
    }
    if (record.outcome == Outcome::abort) {
        // Of several managers the one that heard the NO itself knows why; the others have it from somebody.
        if (tx.reason.empty() || says(record.refusal) > says(tx.refusal)) {
            if (!record.text.empty()) tx.reason = record.text;
            if (record.refusal != Refusal::none) tx.refusal = record.refusal;
        }
        say_abort(tx);
    } else {
        tx.last_event = recurring(translatable("COMMIT on disk"));
        for (Branch& branch : tx.branches) branch.vote_received = true;  // it rests on every vote
    }
    m_lifecycle.decided(tx, record.outcome, hlc);
}

// A damaged branch does after all what was decided, once: what it posts for that stands in its record.
static void compensate_by(Transaction& tx, Branch& branch, const events::Record& record, AccountTable& accounts, std::uint64_t lsn, std::int64_t hlc) {
    const auto done = record.outcome == Outcome::commit ? BranchPhase::committed : BranchPhase::aborted;
    order_given(tx, record.order, hlc);
    tx.last_event = msg("heuristic damage at %1 compensated", branch.node.name());
    if (branch.phase == done) return;
    branch.phase = done;
    branch.closed_by = record.order;
    branch.damage = branch.heard = true;
    set_decided(branch, lsn, hlc, true);  // it was forced
    for (const auto& leg : record.payment->legs) accounts.post(leg.node, leg.name(), tx.xid, leg.signed_minor(), hlc);
}

// A branch whose records were lost has its legs again. Its balances were those of before, whatever this view had seen since.
void RecordFold::book_again(Transaction& tx, Branch& branch, const events::Record& record, std::uint64_t lsn, std::int64_t hlc) {
    if (!tx.payment) learn_payment(tx, record.payment, false);
    if (!record.protocol.name.empty()) tx.protocol = record.protocol;
    if (tx.decision == Outcome::none || !tx.decision_durable) {
        tx.decision = record.outcome;
        tx.decision_durable = true;
    }
    tx.last_event = msg("%1 reposted it", branch.node.name());
    branch.enrolled = true;
    branch.vote = Vote::yes;
    set_phase(tx, branch, BranchPhase::committed, hlc);
    set_decided(branch, lsn, hlc, true);  // it was forced
    for (const auto& leg : record.payment->legs) m_accounts.post(leg.node, leg.name(), tx.xid, leg.signed_minor(), hlc);
}

void RecordFold::branch_record(Transaction& tx, Slot slot, NodeId node, const events::Record& record, std::uint64_t lsn, std::int64_t hlc) {
    if (events::compensates(record)) {
        compensate_by(tx, branch_of(tx, node), record, m_accounts, lsn, hlc);
        return;
    }
    if (events::books_again(record)) {
        book_again(tx, branch_of(tx, node), record, lsn, hlc);
        return;
    }
    learn_payment(tx, record.payment, false);
    if (!record.enrolled.empty() && (record.kind == RecordKind::prepared || record.kind == RecordKind::heuristic)) enrol(tx, record.enrolled);
    if (record.kind == RecordKind::order) {  // makes no branch of the node: it may be the coordinator's
        if (record.order) take_order(m_payments, slot, record.order, hlc);
        return;
    }
    Branch& branch = branch_of(tx, node);
    // A branch's record proves the outcome, even when the coordinator's own events are missing.
    const auto learn_decision = [&] {
        if (tx.decision != Outcome::none && tx.decision_durable) return;
        tx.decision = record.outcome;
        tx.decision_durable = true;
        m_lifecycle.decided(tx, record.outcome, hlc);
    };
    const auto decided_here = [&] { set_decided(branch, lsn, hlc, lsn != 0 && lsn <= m_nodes.edit(node).synced_lsn); };
    switch (record.kind) {
        case RecordKind::prepared:
            if (!record.protocol.name.empty()) tx.protocol = record.protocol;
            branch.vote = Vote::yes;
            branch.prepared_lsn = lsn;
            branch.prepared_hlc = hlc;
            // An XA branch was prepared some time before it was found and logged.
            if (record.at_ns != 0 && record.at_ns < hlc && is_xa(tx.xid)) {
                branch.prepared_hlc = record.at_ns;
                tx.begun_hlc = std::min(tx.begun_hlc, record.at_ns);
                std::int64_t& first_hlc = m_payments.edit(slot).seen.first_hlc;
                first_hlc = std::min(first_hlc, record.at_ns);
            }
            m_locks.stop_waiting(slot, branch);
            set_phase(tx, branch, BranchPhase::prepared, hlc);
            tx.last_event = recurring(translatable("%1 prepared"), node);
            return;
        case RecordKind::pre_committed:
        case RecordKind::pre_aborted:
            branch.stand = record.kind == RecordKind::pre_committed ? Branch::Stand::pre_committed : Branch::Stand::pre_aborted;
            branch.stand_lsn = lsn;
            branch.asked_hlc = 0;
            if (!branch.in_doubt()) tx.last_event = msg("%1 %2", node.name(), base::term(branch.state()));
            else tx.last_event = recurring(record.kind == RecordKind::pre_committed ? translatable("%1 pre-committed") : translatable("%1 pre-aborted"), node);
            return;
        case RecordKind::refused:
            branch.vote = Vote::no;
            branch.refusal = record.refusal;
            branch.reason = reason_or(record.text, record.refusal);
            decided_here();
            m_locks.stop_waiting(slot, branch);
            set_phase(tx, branch, BranchPhase::aborted, hlc);
            say_no(tx, branch);
            return;
        case RecordKind::decision:
            // What was forced stays what this branch did, and when: the decision that comes later is only heard.
            if (branch.heuristic == Heuristic::none) decided_here();
            branch.asked_hlc = 0;
            m_locks.stop_waiting(slot, branch);
            learn_decision();
            if (branch.heuristic == Heuristic::none) settle(tx, branch, record.outcome, hlc);
            else branch.heard = true;
            if (tx.decision == Outcome::commit && !tx.ended) tx.last_event = recurring(translatable("%1 committed"), node);
            else if (tx.decision == Outcome::abort) say_abort(tx);
            return;
        case RecordKind::heuristic: {
            const bool commit = record.outcome == Outcome::commit || (record.outcome == Outcome::none && record.heuristic == Heuristic::commit);
            settle(tx, branch, commit ? Outcome::commit : Outcome::abort, hlc);
            branch.heuristic = commit ? Heuristic::commit : Heuristic::rollback;
            decided_here();
            branch.asked_hlc = 0;
            if (record.order) order_given(tx, record.order, hlc);
            branch.ended_externally = events::ended_externally(record) && !is_xa(tx.xid);
            tx.last_event = branch.ended_externally ? msg("%1 %2", node.name(), ended_externally_text(branch.heuristic))
                                                    : msg("%1 forced %2", node.name(), commit ? "COMMIT" : "ROLLBACK");
            return;
        }
        case RecordKind::damage:
            branch.damage = branch.heard = true;
            if (tx.payment) branch.damage_minor = events::in(events::stake_of(*tx.payment, node), tx.payment->amount.currency);
            if (record.outcome != Outcome::none) learn_decision();
            tx.last_event = msg("heuristic damage at %1", node.name());
            return;
        case RecordKind::forget:
            branch.phase = BranchPhase::forgotten;
            branch.closed_by = record.order;
            branch.corrected_by_hand = declares_correction(m_nodes.shape(), branch) && events::kept_result(record.order.get()) == Outcome::none;
            if (record.order) order_given(tx, record.order, hlc);
            tx.last_event = msg("%1 forgotten", node.name());
            return;
        default: return;
    }
}

// A lazy record has reached the disk: what it says counts already, from now on as evidence too.
void RecordFold::on_disk(NodeId node, const events::Record& record, std::uint64_t lsn) {
    if (record.xid.empty() || (record.kind != RecordKind::refused && record.kind != RecordKind::decision)) return;
    const Slot slot = m_payments.find(record.xid);
    if (slot == TransactionTable::none) return;
    Transaction& tx = m_payments.edit(slot);
    if (record.coordinator) {
        if (tx.decision_lsn == lsn && node == tx.decided_at) tx.decision_on_disk = true;
    } else if (Branch& branch = branch_of(tx, node); branch.decided_lsn == lsn) {
        branch.decided_on_disk = true;
    }
    m_changed.push_back(tx.xid);
}

// Evidence of a decision that several keep together. A promise writes down what was accepted before it.
void RecordFold::accepted(NodeId node, const events::Record& record) {
    if (record.kind == RecordKind::raft_entries || record.kind == RecordKind::raft_snapshot) return m_logs.replicate(node, record);
    const bool stands = !record.coordinator && (record.kind == RecordKind::pre_committed || record.kind == RecordKind::pre_aborted);
    if (!stands && record.kind != RecordKind::accepted && record.kind != RecordKind::promised) return;
    const Slot slot = m_payments.find(record.xid);
    if (slot == TransactionTable::none || m_payments.get(slot)->ended) return;
    auto& known = m_payments.edit(slot).accepted;
    const auto accept = [&](const events::InstanceVote& value) {
        const Accepted one{node, value};
        if (value.vote != Vote::none && std::find(known.begin(), known.end(), one) == known.end()) known.push_back(one);
    };
    if (stands) accept({{}, record.kind == RecordKind::pre_committed ? Vote::yes : Vote::no, record.agreement ? record.agreement->attempt : 0});
    else if (record.agreement) std::for_each(record.agreement->votes.begin(), record.agreement->votes.end(), accept);
}

// A lazy record did not survive the crash: the node has forgotten it, so the view does.
void RecordFold::take_back(NodeId node, const events::Record& record, std::int64_t hlc) {
    if (record.xid.empty()) return;
    const Slot slot = m_payments.find(record.xid);
    if (slot == TransactionTable::none) return;
    FoldedTransaction& tx = m_payments.edit(slot);
    m_changed.push_back(tx.xid);
    if (record.kind == RecordKind::decision && record.coordinator) std::erase(tx.deciders, node);
    if (record.kind == RecordKind::begin) {
        m_payments.edit(slot).seen.begin = false;
        m_flow.uncount_begin();
        m_lifecycle.never_began(tx, hlc);
    } else if (record.kind == RecordKind::end) {
        tx.ended = false;
    } else if (!record.coordinator) {
        Branch& branch = branch_of(tx, node);
        if (record.kind == RecordKind::decision && branch.heuristic != Heuristic::none) {
            branch.heard = false;
        } else if (record.kind == RecordKind::decision && (branch.phase == BranchPhase::aborted || branch.phase == BranchPhase::committed)) {
            unsettle(tx, branch, hlc);
        } else if (record.kind == RecordKind::refused && branch.phase == BranchPhase::aborted) {
            set_decided(branch, 0, 0, false);
            set_phase(tx, branch, BranchPhase::none, hlc);
        }
    }
    m_lifecycle.derive(tx, slot, hlc);
}

void RecordFold::set_phase(Transaction& tx, Branch& branch, BranchPhase phase, std::int64_t hlc) {
    const bool was = branch.in_doubt();
    branch.phase = phase;
    if (!branch.in_doubt()) end_booking(branch);
    if (was != branch.in_doubt()) {
        NodeRow& row = m_nodes.edit(branch.node);
        row.in_doubt += branch.in_doubt() ? 1u : ~0u;
    }
    set_locked(tx, branch, branch.in_doubt(), hlc);
}

void RecordFold::settle(Transaction& tx, Branch& branch, Outcome outcome, std::int64_t hlc) {
    if (branch.phase == BranchPhase::committed || branch.phase == BranchPhase::forgotten) return;  // exactly once
    set_phase(tx, branch, outcome == Outcome::commit ? BranchPhase::committed : BranchPhase::aborted, hlc);
    if (outcome != Outcome::commit || !tx.payment) return;
    for (const auto& leg : tx.payment->legs)
        if (leg.node == branch.node && leg.moves_money()) m_accounts.post(leg.node, leg.name(), tx.xid, leg.signed_minor(), hlc);
}

void RecordFold::unsettle(Transaction& tx, Branch& branch, std::int64_t hlc) {
    if (branch.phase == BranchPhase::committed && tx.payment)
        for (const auto& leg : tx.payment->legs)
            if (leg.node == branch.node && leg.moves_money()) m_accounts.post(leg.node, leg.name(), tx.xid, -leg.signed_minor(), hlc);
    set_decided(branch, 0, 0, false);
    set_phase(tx, branch, branch.prepared_lsn != 0 ? BranchPhase::prepared : BranchPhase::none, hlc);
}

void RecordFold::set_locked(Transaction& tx, Branch& branch, bool locked, std::int64_t hlc) {
    if (branch.locked == locked) return;
    branch.locked = locked;
    branch.held_minor = 0;
    if (!tx.payment) return;
    std::uint32_t legs = 0;
    for (const auto& leg : tx.payment->legs) {
        if (leg.node != branch.node || !leg.moves_money()) continue;
        ++legs;
        if (!events::takes(leg.kind)) continue;
        m_accounts.hold(leg.node, leg.name(), locked ? leg.amount.minor : -leg.amount.minor, hlc);
    }
    if (locked) branch.held_minor = events::in(events::held_of(*tx.payment, branch.node), tx.payment->amount.currency);
    NodeRow& row = m_nodes.edit(branch.node);
    row.locks += locked ? legs : ~legs + 1u;
}

}  // namespace indoubt::view
