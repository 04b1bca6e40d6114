// SPDX-License-Identifier: GPL-3.0-or-later
// What happens to nodes: life and death, syncs, accounts, faults.
#include <algorithm>
#include <cstdint>

#include "base/text.h"
#include "view/fold/causes/causes.h"
#include "view/fold/accounts/external.h"
#include "view/fold/causes/majority.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/apply/folds.h"
#include "view/fold/causes/reachability.h"
#include "view/fold/xa.h"
#include "view/fold/history_gaps.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;

namespace {

constexpr std::size_t sync_samples_max = 256;

}  // namespace

void NodeFold::fold_node(const Event& event) {
    if (event.topic() == events::NoteTopic::unreachable) return fold_unreachable(event);
    if (event.topic() == events::NoteTopic::reachable) return fold_reachable(event);
    NodeRow& row = m_nodes.edit(event.node);  // Valid until a record takes effect, which may add nodes.
    const std::int64_t heard_hlc = row.last_hlc;  // before this
    ++row.events;
    const bool by_gateway = event.seq == 0 && (event.kind == EventKind::fault_on || event.kind == EventKind::fault_off);  // no sign of life
    if (!by_gateway) row.last_hlc = std::max(row.last_hlc, event.hlc);
    const NodeState reported = row.state == NodeState::unreachable ? m_nodes.observation(event.node).last_state : row.state;
    if (reported == NodeState::unknown && !m_nodes.observation(event.node).unreported) turn(event.node, NodeState::up, event.hlc);
    row.incarnation = std::max(row.incarnation, event.incarnation);
    row.last_lsn = event.kind == EventKind::append ? std::max(row.last_lsn, event.lsn) : row.last_lsn;
    const auto* note = event.note();
    const auto* record = event.record();
    switch (event.kind) {
        case EventKind::send: ++row.sends; break;
        case EventKind::append:
            if (!record) break;
            if (event.durable) ++row.forced;
            if (event.lsn > row.synced_lsn) m_logs.add_unsynced(event.node, {event.lsn, event.hlc, event.durable, *std::get_if<events::RecordPtr>(&event.payload)});
            if (!event.durable && event.xid.empty()) m_records.take_effect(event.node, *std::get_if<events::RecordPtr>(&event.payload), event.lsn, event.hlc);
            break;
        case EventKind::sync: {
            ++row.syncs;
            if (event.seq == 0) m_nodes.observe(event.node).from_log = true;  // no node made it: whoever read its log tells how far that was on disk
            if (note) {
                if (row.recent_sync_ns.size() >= sync_samples_max) row.recent_sync_ns.erase(row.recent_sync_ns.begin());
                row.recent_sync_ns.push_back(note->duration_ns);
            }
            synced(event.node, event.lsn, event.hlc);
            break;
        }
        case EventKind::durable: synced(event.node, event.lsn, event.hlc); break;
        case EventKind::crash: fold_crash(event, heard_hlc); break;
        case EventKind::restart: fold_restart(event, heard_hlc); break;
        case EventKind::suspend:
            turn(event.node, NodeState::suspended, event.hlc);
            // Whoever only heard that it is suspended (client/batch/surroundings.h) cannot tell since when: no node made that event.
            if (event.seq != 0) row.why_down = note && !note->text.empty() ? note->text : base::term(word(NodeState::suspended));
            m_lifecycle.node_changed(event.node, event.hlc);
            break;
        case EventKind::resume:
            turn(event.node, NodeState::up, event.hlc);
            m_lifecycle.node_changed(event.node, event.hlc);
            break;
        case EventKind::balance:
            if (record)
                for (const auto& line : record->accounts) m_accounts.set(event.node, line, event.hlc, event.incarnation == 0 ? AccountTable::Line::told : AccountTable::Line::balance);
            break;
        case EventKind::fault_on:
            if (note) fold_fault(*note, event.hlc);
            break;
        case EventKind::fault_off:
            if (!note) break;
            m_faults.deactivate(note->count, event.hlc);
            m_causes.fault_removed(m_diagnosis, note->count, event.hlc);
            m_lifecycle.links_changed(event.hlc);
            break;
        case EventKind::elect:
            if (!event.xid.empty() || !note) break;
            if (note->outcome == Outcome::abort && row.leads_term == note->count) row.leads_term = 0;
            if (note->outcome == Outcome::commit) m_nodes.elected(event.node, note->count);
            if (note->outcome == Outcome::none) break;
            m_nodes.observe(event.node).election_hlc = event.hlc;
            m_lifecycle.node_changed(event.node, event.hlc);
            break;
        case EventKind::note:
            if (const bool fails = event.topic() == events::NoteTopic::store_unavailable; fails || event.topic() == events::NoteTopic::store_available) {
                row.store_problem = fails && note ? note->text : Text();
                m_causes.etcd_changed(m_diagnosis, etcd_reporter(m_nodes.rows()), event.hlc);
                m_lifecycle.node_changed(event.node, event.hlc);
            }
            if (event.topic() == events::NoteTopic::accounts_waiting && note->outcome == Outcome::none) m_nodes.observe(event.node).accounts_wait_hlc = event.hlc;
            if (changes_accounts_state(event))
                set_accounts_problem(event.node, note->topic == events::NoteTopic::accounts_available ? Text() : reason_or(note->text, Refusal::accounts_error), event.hlc);
            if (!begins_gap(event)) break;
            m_nodes.observe(event.node).unreported = true;
            turn(event.node, NodeState::unknown, event.hlc);
            m_lifecycle.node_changed(event.node, event.hlc);
            break;
        default: break;
    }
}

void NodeFold::fold_unreachable(const Event& event) {
    NodeRow& row = m_nodes.edit(event.node);
    if (row.state == NodeState::unreachable) return;
    m_nodes.observe(event.node).last_state = row.state;
    m_nodes.observe(event.node).last_state_hlc = row.since_hlc;
    row.host = event.note()->detail().english();
    row.state = NodeState::unreachable;
    row.since_hlc = event.note()->count != 0 ? static_cast<std::int64_t>(event.note()->count) : event.hlc;
    row.unreachable_hlc = std::min({row.since_hlc, event.hlc, row.last_hlc + 1});  // anything after its last event may be missing
    m_causes.node_away(m_diagnosis, event.node, row.state, CauseBegin::known, row.since_hlc);
    m_causes.etcd_changed(m_diagnosis, etcd_reporter(m_nodes.rows()), event.hlc);
    m_lifecycle.node_changed(event.node, event.hlc);
}

// The late events have been folded, so the state that they left is the current one.
void NodeFold::fold_reachable(const Event& event) {
    NodeRow& row = m_nodes.edit(event.node);
    if (row.state != NodeState::unreachable) return;
    NodeTable::Observation& seen = m_nodes.observe(event.node);
    seen.from_log = false;
    row.reachable_hlc = event.hlc;
    row.state = seen.last_state;
    row.since_hlc = seen.last_state_hlc;
    if (m_nodes.is_up(event.node)) m_causes.node_up(m_diagnosis, event.node, false, event.hlc);
    else m_causes.node_away(m_diagnosis, event.node, row.state, CauseBegin::known, row.since_hlc);
    m_causes.etcd_changed(m_diagnosis, etcd_reporter(m_nodes.rows()), event.hlc);
    m_lifecycle.node_changed(event.node, event.hlc);
}

void NodeFold::synced(NodeId id, std::uint64_t lsn, std::int64_t hlc) {
    NodeRow& row = m_nodes.edit(id);
    row.synced_lsn = std::max(row.synced_lsn, lsn);
    for (const UnsyncedRecord& one : m_logs.take_unsynced(id, lsn)) {
        // A branch ended when it wrote that down, and a person ordered then. When that was on disk no log tells, and after a restart it
        // would be another time.
        const bool ends = !one.record->coordinator && (one.record->kind == events::RecordKind::decision || one.record->kind == events::RecordKind::heuristic);
        const bool ordered = one.record->kind == events::RecordKind::order;
        const Slot slot = one.forced ? m_payments.find(one.record->xid) : TransactionTable::none;
        const auto stuck_for = slot == TransactionTable::none ? std::nullopt : m_causes.remember_why(m_diagnosis, slot, *m_payments.get(slot), hlc);
        if (one.forced) m_records.take_effect(id, one.record, one.lsn, ends || ordered ? one.hlc : hlc);
        else m_records.on_disk(id, *one.record, one.lsn);
        m_records.accepted(id, *one.record);
        if (stuck_for) m_causes.remember_progress(m_diagnosis, slot, *m_payments.get(slot), *stuck_for, hlc);
    }
}

// What was volatile is gone. Unsynced records are kept until the node returns: a sync that was under way may still
// have landed, and the restart says up to where.
void NodeFold::fold_crash(const Event& event, std::int64_t heard_hlc) {
    turn(event.node, NodeState::down, event.hlc, begin_of_crash(event, heard_hlc));
    m_nodes.edit(event.node).leads_term = 0;
    m_nodes.edit(event.node).why_down = event.note() ? event.note()->text : Text();
    m_nodes.edit(event.node).why_not_started = event.topic() == events::NoteTopic::start_failed ? event.note()->detail() : Text();
    for (const UnsyncedRecord& one : m_logs.unsynced(event.node)) {
        if (!one.forced || one.record->xid.empty()) continue;
        const Slot slot = m_payments.find(one.record->xid);
        if (slot == TransactionTable::none) continue;
        Transaction& tx = m_payments.edit(slot);
        if (one.record->kind == events::RecordKind::decision && one.record->coordinator && !tx.decision_durable) tx.decision = Outcome::none;
        if (one.record->kind == events::RecordKind::prepared) {
            Branch& branch = branch_of(tx, event.node);
            if (branch.phase == BranchPhase::active || branch.phase == BranchPhase::none) branch.vote = Vote::none;
        }
        tx.last_hlc = std::max(tx.last_hlc, event.hlc);
        m_lifecycle.derive(tx, slot, event.hlc);
    }
    for (Slot slot : m_payments.open_slots()) {
        const Transaction& seen = *m_payments.get(slot);
        const Branch* branch = seen.branch(event.node);
        if (!branch || (branch->phase != BranchPhase::active && !branch->waiting)) continue;
        Transaction& tx = m_payments.edit(slot);
        Branch& own_branch = branch_of(tx, event.node);
        m_locks.stop_waiting(slot, own_branch);
        if (own_branch.phase == BranchPhase::active) {
            own_branch.phase = BranchPhase::none;
            if (!own_branch.vote_received) own_branch.vote = Vote::none;
        }
    }
    reset_accounts(event.node, event.hlc);
    m_faults.drop_held(event.node);
    m_lifecycle.node_changed(event.node, event.hlc);
}

void NodeFold::fold_restart(const Event& event, std::int64_t heard_hlc) {
    // It is told of each node that goes down. Who starts without that was in a process that ended, and so did every fault in it.
    const NodeRow& before = m_nodes.edit(event.node);
    if (before.state != NodeState::down && before.state != NodeState::unreachable && before.since_hlc < event.hlc) {  // else it is the first that is heard of it
        m_causes.process_ended(m_diagnosis, event.hlc);
        m_faults.end_before(event.hlc);
        m_pace.end_runs();
        // Nor could anybody answer: what waits since then did not wait for an answer all that time.
        const auto slots = m_payments.open_slots();
        if (std::any_of(slots.begin(), slots.end(), [&](Slot slot) { return m_payments.get(slot)->xid.coordinator == event.node; }))
            m_causes.begin(m_diagnosis, {Cause::Kind::node_down, event.node, {}, false, 0, {}, heard_hlc, event.hlc, false, CauseBegin::not_known});
    }
    m_nodes.edit(event.node).store_problem.clear();
    turn(event.node, NodeState::up, event.hlc);
    m_nodes.observe(event.node).unreported = false;
    m_nodes.observe(event.node).started_hlc = event.hlc;
    m_causes.etcd_changed(m_diagnosis, etcd_reporter(m_nodes.rows()), event.hlc);
    reset_accounts(event.node, event.hlc);
    synced(event.node, event.lsn, event.hlc);
    auto lost = m_logs.take_unsynced(event.node, UINT64_MAX);
    while (!lost.empty()) {  // newest first, so that a branch steps back through what it had done
        // A forced one had no effect yet; but without its BEGIN a payment that waited for that never began.
        if (!lost.back().forced || lost.back().record->kind == events::RecordKind::begin) m_records.take_back(event.node, *lost.back().record, event.hlc);
        lost.pop_back();
    }
    if (m_nodes.edit(event.node).synced_lsn > event.lsn) {
        m_records.forget_after(event.node, event.lsn, event.hlc);
        m_accounts.lose(event.node, event.hlc);  // it tells its balances next
    }
    m_nodes.edit(event.node).last_lsn = m_nodes.edit(event.node).synced_lsn = event.lsn;
    // Whoever had asked this coordinator will ask again or be told; until then it is merely in doubt.
    for (Slot slot : m_payments.open_slots()) {
        if (m_payments.get(slot)->xid.coordinator != event.node) continue;
        FoldedTransaction& tx = m_payments.edit(slot);
        for (Branch& branch : tx.branches) branch.asked_hlc = 0;
        if (!tx.only_submitted) continue;
        m_lifecycle.never_began(tx, event.hlc);  // a crash came before its BEGIN
        m_lifecycle.derive(tx, slot, event.hlc);
    }
    m_lifecycle.node_changed(event.node, event.hlc);
}

void NodeFold::set_accounts_problem(NodeId id, Text problem, std::int64_t hlc) {
    m_causes.accounts_changed(m_diagnosis, id, problem.empty(), hlc);
    m_nodes.edit(id).accounts_problem = std::move(problem);
}

// Outages and bookings are not logged. The next incarnation reports them again if they last.
void NodeFold::reset_accounts(NodeId id, std::int64_t hlc) {
    set_accounts_problem(id, {}, hlc);
    for (const Slot slot : m_payments.open_slots())
        if (const Branch* branch = m_payments.get(slot)->branch(id); branch && branch->booking != Outcome::none)
            end_booking(branch_of(m_payments.edit(slot), id));
}

void NodeFold::fold_fault(const events::Note& note, std::int64_t hlc) {
    if (!m_faults.activate({note.count, note.text.english(), true, hlc})) return;
    m_causes.end_cut(m_diagnosis, note.count, hlc);
    for (const CutLink& cut : links_cut_by(note.text.english()))
        m_causes.begin(m_diagnosis, {Cause::Kind::cut_link, cut.from, cut.to, cut.bidirectional, note.count, cut.xid, hlc});
    m_lifecycle.links_changed(hlc);
}

void NodeFold::turn(NodeId id, NodeState state, std::int64_t hlc, CauseBegin known) {
    NodeRow& row = m_nodes.edit(id);
    const bool late = row.state == NodeState::unreachable;
    NodeState& current = late ? m_nodes.observe(id).last_state : row.state;
    if (current == state) return;
    current = state;
    row.why_down.clear();
    row.why_not_started.clear();
    (late ? m_nodes.observe(id).last_state_hlc : row.since_hlc) = hlc;
    if (late) return;
    if (state == NodeState::up) m_causes.node_up(m_diagnosis, id, m_nodes.shape() && m_nodes.shape()->managers() == std::vector<NodeId>{id}, hlc);
    else m_causes.node_away(m_diagnosis, id, state, known, hlc);
    m_causes.etcd_changed(m_diagnosis, etcd_reporter(m_nodes.rows()), hlc);
}

// A node that fails to start with its cluster was down before. So, perhaps, was a database server that misses its first queries.
CauseBegin NodeFold::begin_of_crash(const events::Event& crash, std::int64_t heard_hlc) const {
    constexpr std::int64_t first_questions_ns = 10'000'000'000;
    if (heard_hlc == 0 && crash.topic() == events::NoteTopic::start_failed) return CauseBegin::or_earlier;
    const bool was_down =
        std::find(m_causes.places().begin(), m_causes.places().end(), CausePlace{Cause::Kind::node_down, crash.node, {}}) != m_causes.places().end();
    const bool just_attached =
        m_nodes.shape() && has_databases(*m_nodes.shape()) && !was_down && crash.hlc - m_nodes.observation(crash.node).started_hlc < first_questions_ns;
    return just_attached ? CauseBegin::or_earlier : CauseBegin::known;
}

}  // namespace indoubt::view
