// SPDX-License-Identifier: GPL-3.0-or-later
// Events of one payment. Trace fills in votes, counts and words; what changes state or money is left to the records.
#include <algorithm>

#include "base/text.h"
#include "engine/commit/declared.h"
#include "events/notes.h"
#include "view/fold/causes/blocking_facts.h"
#include "view/fold/causes/causes.h"
#include "view/fold/accounts/external.h"
#include "view/fold/apply/folds.h"
#include "view/fold/retries.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;
using events::MessageKind;
using events::RecordKind;

namespace {

std::size_t updaters(const Transaction& tx) {
    return static_cast<std::size_t>(std::count_if(tx.branches.begin(), tx.branches.end(), [](const Branch& b) { return b.updater && b.vote != Vote::read_only; }));
}

std::size_t acks(const Transaction& tx) {
    return static_cast<std::size_t>(std::count_if(tx.branches.begin(), tx.branches.end(), [](const Branch& b) { return b.acked; }));
}

const Text& said(NodeId node, Vote vote) { return recurring(translatable("%1 voted %2"), node, events::word(vote)); }
const Text& syncing(NodeId node, std::string_view record) { return recurring(translatable("%1 syncing %2"), node, record); }
const Text& commit_sent(const Transaction& tx) { return recurring(translatable("COMMIT sent, %1 ACK"), acks(tx)); }

Vote vote_of(MessageKind kind) {
    return kind == MessageKind::vote_yes ? Vote::yes : kind == MessageKind::vote_no ? Vote::no : Vote::read_only;
}

// Tries that are not told one by one.
void count_tries(const Event& gap, Transaction& tx) {
    const std::string what = tried_again(gap);
    if (what.empty()) return;
    const auto times = static_cast<std::uint32_t>(gap.note()->count);
    tx.events += times - 1;  // the gap itself has been counted
    if (what == events::word(EventKind::ask)) {
        Branch& branch = branch_of(tx, gap.node);
        branch.asks += times;
        if (branch.asked_hlc != 0) branch.asked_hlc = std::max(branch.asked_hlc, gap.hlc + gap.note()->duration_ns);
    } else if (const auto kind = message_tried_again(gap)) {
        tx.messages += times;
        // Where each question was told as one, they have been counted.
        if (kind == MessageKind::inquiry && gap.peer == tx.xid.coordinator && tx.branch(gap.node)) {
            std::uint32_t& asks = branch_of(tx, gap.node).asks;
            asks = std::max(asks, times + static_cast<std::uint32_t>(first_tries));
        }
        if (kind != MessageKind::inquiry && kind != MessageKind::peer_inquiry) tx.repeats += times;
    } else {
        tx.forced_writes += times;
    }
}

// Of a branch in doubt every question to its coordinator counts. The first is told as one; the elections of a three-phase termination ask
// again in passing, and only the message tells of that.
void count_question(const Event& event, Transaction& tx) {
    constexpr std::int64_t same_step_ns = 1'000'000;
    if (event.peer != tx.xid.coordinator || !tx.branch(event.node)) return;
    Branch& branch = branch_of(tx, event.node);
    if (!branch.in_doubt() || event.hlc - branch.asked_hlc < same_step_ns) return;  // told just before, or long since
    ++branch.asks;
    if (branch.asked_hlc != 0) branch.asked_hlc = event.hlc;
}

bool is_message(EventKind kind) {
    return kind == EventKind::send || kind == EventKind::receive || kind == EventKind::drop || kind == EventKind::hold || kind == EventKind::release;
}

}  // namespace

void TraceFold::fold_payment(const Event& event, Slot slot) {
    const auto stuck_for = m_causes.remember_why(m_diagnosis, slot, *m_payments.get(slot), event.hlc);
    FoldedTransaction& tx = m_payments.edit(slot);
    ++tx.events;
    tx.only_submitted = tx.events == 1 && event.kind == EventKind::submit && event.note();
    if (event.fault != 0) tx.faulted = true;
    if (event.hlc < tx.begun_hlc || tx.begun_hlc == 0) tx.begun_hlc = event.hlc;
    const bool newest = event.hlc >= tx.last_hlc;
    tx.last_hlc = std::max(tx.last_hlc, event.hlc);
    if (m_changed.empty() || m_changed.back() != tx.xid) m_changed.push_back(tx.xid);
    // The words for the list are the newest event's; one that arrives late fills in the rest.
    Text words;
    if (!newest) words = tx.last_event;
    if (is_message(event.kind)) fold_message(event, tx, slot);
    else if (event.kind == EventKind::append) fold_append(event, tx, slot);
    else fold_note(event, tx, slot);
    if (!newest) tx.last_event = std::move(words);
    if (stuck_for) m_causes.remember_progress(m_diagnosis, slot, *m_payments.get(slot), *stuck_for, event.hlc);
}

void TraceFold::fold_message(const Event& event, FoldedTransaction& tx, Slot slot) {
    const auto* message = event.message();
    if (!message) return;
    const MessageKind kind = message->kind;
    const std::string_view name = events::word(kind);
    if (track_inquiries(tx, event) && tx.in_doubt_hlc != 0) m_lifecycle.derive(tx, slot, event.hlc);
    switch (event.kind) {
        case EventKind::send:
            tx.traced = true;
            ++tx.messages;
            if (message->repeat) ++tx.repeats;
            if (kind == MessageKind::prepare) {
                tx.votes_traced = tx.votes_traced || (!message->repeat && event.node == tx.xid.coordinator);
                if (!message->enrolled.empty() && tx.branches.empty()) enrol(tx, message->enrolled);
                if (!tx.payment) learn_payment(tx, message->payment, false);
                tx.last_event = recurring(translatable("PREPARE sent, 0 of %1"), tx.branches.size());
                m_lifecycle.derive(tx, slot, event.hlc);
            } else if (kind == MessageKind::commit) {  // an ABORT keeps the words that say why
                tx.last_event = commit_sent(tx);
            } else if (kind == MessageKind::vote_no && tx.decision == Outcome::none) {  // some refusals leave no record
                if (Branch& branch = branch_of(tx, event.node); branch.vote == Vote::none) branch.vote = Vote::no;
            } else if (kind == MessageKind::inquiry || kind == MessageKind::peer_inquiry) {
                if (kind == MessageKind::inquiry) count_question(event, tx);
                tx.last_event = msg("%1 asks %2", event.node.name(), event.peer.name());
            }
            return;
        case EventKind::receive:
            if (kind == MessageKind::vote_yes || kind == MessageKind::vote_no || kind == MessageKind::vote_read_only) {
                Branch& branch = branch_of(tx, event.peer);
                branch.vote_received = true;
                m_lifecycle.vote_arrived(tx, event.peer, event.hlc);
                // A NO waits for no disk, and overtakes the YES to an earlier payment: that one is late, and not lost.
                if (kind != MessageKind::vote_no) m_nodes.heard_from(event.peer, tx);
                if (tx.decision == Outcome::none && tx.in_doubt_hlc != 0 && event.hlc - tx.in_doubt_hlc > stuck_after_ns / 2) m_causes.add_late_vote(slot, event.hlc);
                if (branch.vote == Vote::none) branch.vote = vote_of(kind);
                if (kind == MessageKind::vote_no) {
                    if (branch.refusal == Refusal::none) branch.refusal = message->refusal;
                    if (branch.reason.empty()) branch.reason = message->text;
                    say_no(tx, branch);
                } else if (tx.decision == Outcome::none) {  // too late, it changes nothing: why it was aborted stays the last word
                    tx.last_event = said(event.peer, vote_of(kind));
                    // After the last vote the coordinator depends on etcd, so the payment may be blocked now.
                    if (tx.in_doubt_hlc != 0 && commit::declared_of(tx.protocol.name).uses_store) m_lifecycle.derive(tx, slot, event.hlc);
                }
            } else if (kind == MessageKind::ack) {
                Branch& branch = branch_of(tx, event.peer);
                branch.acked = true;
                if (!tx.ended) tx.last_event = commit_sent(tx);
            } else if (kind == MessageKind::prepare) {
                Branch& branch = branch_of(tx, event.node);
                if (branch.phase == BranchPhase::none && branch.vote == Vote::none) branch.phase = BranchPhase::active;
                if (!tx.payment) learn_payment(tx, message->payment, false);
            } else if (kind == MessageKind::commit || kind == MessageKind::abort || kind == MessageKind::undecided) {
                if (event.node == tx.xid.coordinator && !tx.branch(event.node)) return;  // a terminating branch informs the coordinator
                // Any word from the coordinator shows that it can be reached: the evidence of "blocked" is gone.
                Branch& branch = branch_of(tx, event.node);
                if (branch.asked_hlc != 0 && event.peer == tx.xid.coordinator && branch.asked_hlc <= event.hlc) {
                    branch.asked_hlc = 0;
                    m_lifecycle.derive(tx, slot, event.hlc);
                }
            }
            return;
        case EventKind::drop:
            tx.last_event = msg("%1 to %2 lost", name, message->to.name());
            return;
        case EventKind::hold:
            m_faults.hold({slot, event.node, event.hlc});
            tx.last_event = msg("%1 from %2 held back", name, message->from.name());
            return;
        case EventKind::release: return m_faults.release(slot, event.node);
        default: return;
    }
}

void TraceFold::fold_append(const Event& event, Transaction& tx, Slot slot) {
    const auto* record = event.record();
    if (!record) return;
    SeenRecords& seen = m_payments.edit(slot).seen;
    if (seen.first_hlc == 0 || event.hlc < seen.first_hlc) seen.first_hlc = event.hlc;
    if (record->kind == RecordKind::begin) seen.begin = true;
    if (!event.durable) {
        m_records.take_effect(event.node, *std::get_if<events::RecordPtr>(&event.payload), event.lsn, event.hlc);
        if (record->kind == RecordKind::decision && record->coordinator && record->outcome == Outcome::abort && tx.reason.empty())
            tx.reason = base::term(events::word(record->refusal));
        return;
    }
    ++tx.forced_writes;
    switch (record->kind) {
        case RecordKind::prepared: {
            Branch& branch = branch_of(tx, event.node);
            m_locks.stop_waiting(slot, branch);
            if (branch.phase == BranchPhase::none) branch.phase = BranchPhase::active;
            learn_payment(tx, record->payment, false);
            tx.last_event = syncing(event.node, "PREPARED");
            break;
        }
        case RecordKind::decision:
            if (record->coordinator && !tx.decision_durable) tx.decision = record->outcome;
            tx.last_event = syncing(event.node, events::word(record->outcome));
            break;
        default: break;
    }
}

void TraceFold::fold_note(const Event& event, Transaction& tx, Slot slot) {
    const auto* note = event.note();
    bool counts = true;  // else it changes nothing that the payment's state is derived from
    switch (event.kind) {
        case EventKind::submit: counts = note && fold_submit(*note, tx); break;
        case EventKind::wait: counts = note && fold_wait(event, *note, tx, slot); break;
        case EventKind::note:
            if (event.topic() != events::NoteTopic::accounts_waiting) return;
            counts = note->outcome == Outcome::none ? fold_wait(event, *note, tx, slot) : fold_booking(event, *note, tx, slot);
            break;
        case EventKind::vote: counts = note && fold_vote(event, *note, tx, slot); break;
        case EventKind::decide: counts = note && fold_abort(event, *note, tx); break;
        case EventKind::refuse: counts = note && fold_refuse(event, *note, tx); break;
        case EventKind::end: fold_end(event, tx); break;
        case EventKind::lock: {
            Branch& branch = branch_of(tx, event.node);
            if (branch.phase == BranchPhase::none && branch.vote == Vote::none) branch.phase = BranchPhase::active;
            break;
        }
        case EventKind::ask: {
            Branch& branch = branch_of(tx, event.node);
            ++branch.asks;
            if (branch.in_doubt()) branch.asked_hlc = event.hlc;
            tx.last_event = msg("%1 asks %2", event.node.name(), (event.peer.empty() ? tx.xid.coordinator : event.peer).name());
            break;
        }
        case EventKind::order:
        case EventKind::approval:
            if (!note || !note->order || events::is_refused(*note->order) || note->order->facts.kind == events::NoteKind::expiry) return;
            order_given(tx, events::as_given(note->order), event.hlc);
            if (tx.order) tx.last_event = msg("%1: %2", tx.order->actor, tx.order->action);
            return;
        case EventKind::fault_on: tx.faulted = true; return;
        case EventKind::gap: count_tries(event, tx); return;
        default: return;  // apply, undo, unlock, timer, answer, heuristic, damage, forget: their records have said it
    }
    if (counts) m_lifecycle.derive(tx, slot, event.hlc);
}

bool TraceFold::fold_submit(const events::Note& note, Transaction& tx) {
    learn_payment(tx, note.payment, true);
    if (tx.branches.empty()) {
        tx.protocol = note.protocol;
        enrol(tx, note.enrolled);
    }
    tx.last_event = recurring(translatable("submitted"));
    return true;
}

bool TraceFold::fold_wait(const Event& event, const events::Note& note, Transaction& tx, Slot slot) {
    Branch& branch = branch_of(tx, event.node);
    if (branch.phase != BranchPhase::none && branch.phase != BranchPhase::active) return false;
    // An abort that has overtaken it ends the wait without a record of the branch's own.
    if (tx.decision == Outcome::abort && tx.decision_durable) return false;
    branch.phase = BranchPhase::active;
    m_locks.start_waiting(slot, branch, note, event.hlc);
    tx.last_event = branch.accounts_wait.empty() ? msg("%1 waits for %2", event.node.name(), events::text(branch.waits_for)) : accounts_wait_text(branch);
    return true;
}

// A late subscriber can get this note after the crash that ended the booking, or before the sync of the PREPARED record.
bool TraceFold::fold_booking(const Event& event, const events::Note& note, Transaction& tx, Slot slot) {
    Branch& branch = branch_of(tx, event.node);
    const NodeRow& node = *m_nodes.find(event.node);
    if (branch.decided_hlc != 0 || event.incarnation < node.incarnation || node.state == NodeState::down) return false;
    m_locks.stop_waiting(slot, branch);
    branch.booking = note.outcome;
    branch.accounts_wait = note.text;
    tx.last_event = accounts_wait_text(branch);
    return true;
}

void end_booking(Branch& branch) {
    if (branch.booking == Outcome::none) return;
    branch.booking = Outcome::none;
    branch.accounts_wait.clear();
}

bool TraceFold::fold_vote(const Event& event, const events::Note& note, Transaction& tx, Slot slot) {
    Branch& branch = branch_of(tx, event.node);
    if (branch.phase != BranchPhase::none && branch.phase != BranchPhase::active) return false;  // late: the record said so already
    m_locks.stop_waiting(slot, branch);
    if (note.vote == Vote::yes) {  // nobody hears it before it is on disk, and a crash may take it back until then
        branch.phase = BranchPhase::active;
        tx.last_event = syncing(event.node, "PREPARED");
        return true;
    }
    branch.vote = note.vote;
    if (note.vote == Vote::no) {
        branch.refusal = note.refusal;
        branch.reason = reason_or(note.text, note.refusal);
        say_no(tx, branch);
        return true;
    }
    if (note.vote == Vote::read_only) branch.phase = BranchPhase::read_only;
    tx.last_event = said(event.node, note.vote);
    return true;
}

// One that has said otherwise turns away only a PREPARE that comes again.
void say_no(Transaction& tx, const Branch& branch) {
    const Text why = branch.refusal == Refusal::none ? branch.reason : base::term(events::word(branch.refusal));
    const std::string node = branch.node.name();
    tx.last_event = branch.vote == Vote::no ? msg("%1 voted NO: %2", node, why) : msg("%1 rejected the PREPARE: %2", node, why);
}

// Who refused and why, or what else ended it: that a branch asked in between is not what the list should keep. Of several that
// refused it is the one the coordinator names.
void say_abort(Transaction& tx) {
    const Branch* refused = nullptr;
    for (const Branch& branch : tx.branches)
        if (branch.vote == Vote::no && (!refused || (branch.refusal == tx.refusal && refused->refusal != tx.refusal))) refused = &branch;
    if (refused) {
        say_no(tx, *refused);
        return;
    }
    const Text why = tx.refusal == Refusal::none ? tx.reason : base::term(events::word(tx.refusal));
    tx.last_event = why.empty() ? base::verbatim("ABORT") : msg("ABORT, %1", why);
}

// A decided ABORT is presumed: nothing has to reach the disk for it to be true. A COMMIT waits for its record.
bool TraceFold::fold_abort(const Event& event, const events::Note& note, Transaction& tx) {
    if (note.outcome != Outcome::abort || (tx.decision != Outcome::none && tx.decision_durable)) return false;
    tx.decision = Outcome::abort;
    tx.decision_durable = true;
    if (event.node == tx.xid.coordinator || (m_nodes.shape() && m_nodes.shape()->manages(event.node))) tx.decided_at = event.node;  // else a branch that leads a termination
    tx.refusal = note.refusal;
    tx.reason = reason_or(note.text, note.refusal);
    say_abort(tx);
    m_lifecycle.decided(tx, Outcome::abort, event.hlc);
    return true;
}

// Turned away before it began: it never had a branch.
bool TraceFold::fold_refuse(const Event& event, const events::Note& note, Transaction& tx) {
    if (!note.payment || tx.decision_durable || !tx.branches.empty()) return false;
    learn_payment(tx, note.payment, true);
    tx.decision = Outcome::abort;
    tx.decision_durable = tx.ended = true;
    tx.decided_at = event.node;
    tx.refusal = note.refusal;
    tx.reason = reason_or(note.text, note.refusal);
    tx.last_event = msg("rejected, %1", tx.reason);
    m_lifecycle.decided(tx, Outcome::abort, event.hlc);
    return true;
}

void TraceFold::fold_end(const Event& event, Transaction& tx) {
    tx.ended = true;
    if (tx.decision == Outcome::none && !tx.branches.empty() && updaters(tx) == 0) {
        tx.decision = Outcome::commit;  // all read-only: nothing to decide, nothing to undo
        tx.decision_durable = true;
        m_lifecycle.decided(tx, Outcome::commit, event.hlc);
        tx.last_event = msg("END, all read-only");
    }
}

}  // namespace indoubt::view
