// SPDX-License-Identifier: GPL-3.0-or-later
// What happens to nodes: life and death, syncs, accounts, faults; and the flow buckets.
#include <algorithm>
#include <utility>

#include "view/fold/causes.h"
#include "view/fold/obstacles.h"
#include "view/fold/state.h"
#include "view/fold/flow_summary.h"
#include "view/fold/retries.h"
#include "view/fold/history_gaps.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;

namespace {

constexpr std::size_t sync_samples_max = 256;
constexpr std::size_t latency_samples_max = 256;
constexpr std::size_t latency_samples_old = 32;
constexpr std::int64_t fresh_seconds = 900;   // buckets older than this keep fewer samples
constexpr std::size_t buckets_max = 86400;

}  // namespace

void View::State::fold_node(const Event& event) {
    const std::size_t index = node_index(event.node);
    const std::int64_t heard_hlc = nodes[index].last_hlc;  // before this
    {
        NodeRow& row = nodes[index];
        ++row.events;
        row.last_hlc = std::max(row.last_hlc, event.hlc);
        if (row.state == NodeState::unknown && !books[index].unreported) turn(event.node, NodeState::up, event.hlc);
        row.incarnation = std::max(row.incarnation, event.incarnation);
        row.last_lsn = event.kind == EventKind::append ? std::max(row.last_lsn, event.lsn) : row.last_lsn;
    }
    const auto* note = event.note();
    const auto* record = event.record();
    switch (event.kind) {
        case EventKind::send: ++nodes[index].sends; break;
        case EventKind::append:
            if (!record) break;
            if (event.durable) ++nodes[index].forced;
            if (event.lsn > nodes[index].synced_lsn) {
                auto& unsynced = books[index].unsynced;  // by lsn, even when a re-stated history comes out of order
                auto place = unsynced.end();
                while (place != unsynced.begin() && std::prev(place)->lsn > event.lsn) --place;
                unsynced.insert(place, {event.lsn, event.hlc, event.durable, *std::get_if<events::RecordPtr>(&event.payload)});
            }
            if (!event.durable && event.xid.empty()) take_effect(event.node, *std::get_if<events::RecordPtr>(&event.payload), event.lsn, event.hlc);
            break;
        case EventKind::sync: {
            NodeRow& row = nodes[index];
            ++row.syncs;
            if (event.seq == 0) books[index].from_log = true;  // no node made it: whoever read its log tells how far that was on disk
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
            if (event.seq != 0) nodes[index].why_down = note && !note->text.empty() ? note->text : std::string(word(NodeState::suspended));
            node_changed(event.node, event.hlc);
            break;
        case EventKind::resume:
            turn(event.node, NodeState::up, event.hlc);
            node_changed(event.node, event.hlc);
            break;
        case EventKind::balance:
            if (event.seq == 0) watermark_hlc = std::max(watermark_hlc, event.hlc);  // no node made it: it is part of a state that is told
            if (record)
                for (const auto& line : record->accounts) accounts.set(event.node, line, event.hlc, event.incarnation == 0 ? AccountTable::Line::told : AccountTable::Line::balance);
            break;
        case EventKind::fault_on:
            if (note) fold_fault(*note, event.hlc);
            break;
        case EventKind::fault_off:
            if (!note) break;
            for (FaultRow& row : faults)
                if (row.id == note->count) row.active = false;
            end_breaks([&](const Break& one) { return one.kind == Cause::Kind::cut_link && one.fault == note->count; }, event.hlc);
            healed_hlc = std::max(healed_hlc, event.hlc);
            break;
        case EventKind::elect: {
            // The newest term's leader is the one; a deposed one learns of it only when it hears so.
            if (event.xid.empty() && note && note->outcome == Outcome::abort && nodes[index].leads_term == note->count) nodes[index].leads_term = 0;
            if (!event.xid.empty() || !note || note->outcome != Outcome::commit) break;
            if (std::any_of(nodes.begin(), nodes.end(), [&](const NodeRow& row) { return row.leads_term > note->count; })) break;
            for (NodeRow& row : nodes) row.leads_term = 0;
            nodes[index].leads_term = note->count;
            break;
        }
        case EventKind::gap:
            if (tried_again(event).empty()) gaps += note ? std::max<std::uint64_t>(note->count, 1) : 1;
            break;
        case EventKind::note:
            if (!begins_gap(event)) break;
            books[index].unreported = true;
            turn(event.node, NodeState::unknown, event.hlc);
            node_changed(event.node, event.hlc);
            break;
        default: break;
    }
}

void View::State::fold_fault(const events::Note& note, std::int64_t hlc) {
    const auto known = std::find_if(faults.begin(), faults.end(), [&](const FaultRow& row) { return row.id == note.count; });
    const FaultRow row{note.count, note.text, true, hlc};
    if (known == faults.end()) faults.push_back(row);
    else if (!known->active || known->rule != note.text) *known = row;  // a cluster that was started again counts from 1
    else return;
    end_breaks([&](const Break& one) { return one.kind == Cause::Kind::cut_link && one.fault == note.count; }, hlc);
    if (const auto cut = cut_of(note.text)) begin({Cause::Kind::cut_link, cut->from, cut->to, cut->both_ways, note.count, cut->xid, hlc});
}

void View::State::end_faults(std::int64_t hlc) {
    for (FaultRow& row : faults)
        if (row.since_hlc < hlc) row.active = false;
    end_breaks([hlc](const Break& one) { return one.kind == Cause::Kind::cut_link && one.since_hlc < hlc; }, hlc);
    std::erase_if(held, [hlc](const Held& one) { return one.hlc < hlc; });
    for (NodeBook& book : books) book.slow = book.slow_unnamed = {};
    std::erase_if(spells, [hlc](const Spell& one) { return one.until_hlc < hlc && (root(one.kind) == Cause::Kind::no_answer || one.kind == Cause::Kind::lock_wait); });
}

void View::State::synced(NodeId id, std::uint64_t lsn, std::int64_t hlc) {
    NodeRow& row = node(id);
    row.synced_lsn = std::max(row.synced_lsn, lsn);
    auto& waiting = books[node_index(id)].unsynced;
    if (waiting.empty() || waiting.front().lsn > lsn) return;
    // Taken out first: a record of the cluster's shape adds nodes, and the books move.
    std::vector<Unsynced> due;
    for (; !waiting.empty() && waiting.front().lsn <= lsn; waiting.pop_front())
        due.push_back(std::move(waiting.front()));
    for (const Unsynced& one : due) {
        // A branch ended when it wrote that down, and a person ordered then. When that was on disk no log tells, and after a restart it
        // would be another time.
        const bool ends = !one.record->coordinator && (one.record->kind == events::RecordKind::decision || one.record->kind == events::RecordKind::heuristic);
        const bool ordered = one.record->kind == events::RecordKind::order;
        const Slot slot = one.forced ? transactions.find(one.record->xid) : TransactionTable::none;
        const auto stuck_for = slot == TransactionTable::none ? std::nullopt : remember_why(slot, hlc);
        if (one.forced) take_effect(id, one.record, one.lsn, ends || ordered ? one.hlc : hlc);
        else on_disk(id, *one.record, one.lsn);
        accepted(id, *one.record);
        remember_progress(slot, stuck_for, hlc);
    }
}

// What was volatile is gone. Unsynced records stay in the book until the node returns: a sync that was under way may still
// have landed, and the restart says up to where.
void View::State::fold_crash(const Event& event, std::int64_t heard_hlc) {
    const bool news = node(event.node).state != NodeState::down;
    const CauseBegin known = begin_of_crash(event, heard_hlc);
    turn(event.node, NodeState::down, event.hlc);
    if (news) breaks.back().begin = known;
    node(event.node).leads_term = 0;
    node(event.node).why_down = event.note() ? event.note()->text : std::string();
    const std::size_t index = node_index(event.node);
    for (const Unsynced& one : books[index].unsynced) {
        if (!one.forced || one.record->xid.empty()) continue;
        const Slot slot = transactions.find(one.record->xid);
        if (slot == TransactionTable::none) continue;
        Transaction& tx = transactions.edit(slot);
        if (one.record->kind == events::RecordKind::decision && one.record->coordinator && !tx.decision_durable) tx.decision = Outcome::none;
        if (one.record->kind == events::RecordKind::prepared) {
            Branch& branch = branch_of(tx, event.node);
            if (branch.phase == BranchPhase::active || branch.phase == BranchPhase::none) branch.vote = Vote::none;
        }
        tx.last_hlc = std::max(tx.last_hlc, event.hlc);
        derive(tx, slot, event.hlc);
    }
    for (Slot slot : open_slots()) {
        const Transaction& seen = *transactions.get(slot);
        const Branch* branch = seen.branch(event.node);
        if (!branch || (branch->phase != BranchPhase::active && !branch->waiting)) continue;
        Transaction& tx = transactions.edit(slot);
        Branch& own_branch = branch_of(tx, event.node);
        stop_waiting(slot, own_branch);
        if (own_branch.phase == BranchPhase::active) {
            own_branch.phase = BranchPhase::none;
            if (!own_branch.vote_received) own_branch.vote = Vote::none;
        }
    }
    std::erase_if(held, [&](const Held& one) { return one.node == event.node; });
    node_changed(event.node, event.hlc);
}

void View::State::fold_restart(const Event& event, std::int64_t heard_hlc) {
    // It is told of each node that goes down. Who starts without that was in a process that ended, and so did every fault in it.
    const NodeRow& before = node(event.node);
    if (before.state != NodeState::down && before.since_hlc < event.hlc) {  // else it is the first that is heard of it
        end_faults(event.hlc);
        // Nor could anybody answer: what waits since then did not wait for an answer all that time.
        const auto slots = open_slots();
        if (std::any_of(slots.begin(), slots.end(), [&](Slot slot) { return transactions.get(slot)->xid.coordinator == event.node; }))
            begin({Cause::Kind::node_down, event.node, {}, false, 0, {}, heard_hlc, event.hlc, false, CauseBegin::not_known});
    }
    turn(event.node, NodeState::up, event.hlc);
    books[node_index(event.node)].unreported = false;
    books[node_index(event.node)].started_hlc = event.hlc;
    synced(event.node, event.lsn, event.hlc);
    auto lost = std::exchange(books[node_index(event.node)].unsynced, {});
    while (!lost.empty()) {  // newest first, so that a branch steps back through what it had done
        // A forced one had no effect yet; but without its BEGIN a payment that waited for that never began.
        if (!lost.back().forced || lost.back().record->kind == events::RecordKind::begin) take_back(event.node, *lost.back().record, event.hlc);
        lost.pop_back();
    }
    if (node(event.node).synced_lsn > event.lsn) {
        forget_after(event.node, event.lsn, event.hlc);
        accounts.lose(event.node, event.hlc);  // it tells its balances next
    }
    node(event.node).last_lsn = node(event.node).synced_lsn = event.lsn;
    // Whoever had asked this coordinator will ask again or be told; until then it is merely in doubt.
    for (Slot slot : open_slots()) {
        if (transactions.get(slot)->xid.coordinator != event.node) continue;
        Transaction& tx = transactions.edit(slot);
        for (Branch& branch : tx.branches) branch.asked_hlc = 0;
        if (tx.events > 1 || tx.last_event != submitted) continue;
        never_began(tx, event.hlc);  // a crash came before its BEGIN
        derive(tx, slot, event.hlc);
    }
    node_changed(event.node, event.hlc);
}

void View::State::node_changed(NodeId id, std::int64_t hlc) {
    for (Slot slot : open_slots()) {
        const Transaction& seen = *transactions.get(slot);
        if (seen.xid.coordinator != id && !seen.branch(id) && !seen.request) continue;
        if (changed) changed->push_back(seen.xid);
        derive(transactions.edit(slot), slot, hlc);
    }
}

FlowBucket* View::State::bucket(std::int64_t hlc) {
    const std::int64_t second = hlc / 1'000'000'000;
    if (flow.empty() || flow.back().second < second) {
        FlowBucket fresh;
        fresh.second = second;
        flow.push_back(std::move(fresh));
        if (flow.size() > buckets_max) flow.pop_front();
        if (flow.size() > fresh_seconds) {
            FlowBucket& old = flow.edit(flow.size() - 1 - fresh_seconds);
            for (auto* one : {&old.latency, &old.abort_latency})
                if (one->us.size() > latency_samples_old) {
                    one->us.resize(latency_samples_old);
                    one->us.shrink_to_fit();
                }
        }
        return &flow.edit(flow.size() - 1);
    }
    for (std::size_t i = flow.size(); i-- > 0 && flow.size() - i <= 16;) {
        if (flow[i].second == second) return &flow.edit(i);
        if (flow[i].second < second) return nullptr;
    }
    return nullptr;
}

void View::State::flowed_before(const Event& told) {
    auto [bucket, begun_before, commit_hlc] = bucket_of(told);
    if (flow_since == 0) flow_since = bucket.second;
    begun += begun_before;
    last_commit_hlc = std::max(last_commit_hlc, commit_hlc);
    if (!flow.empty() && flow.back().second >= bucket.second) return;
    flow.push_back(std::move(bucket));
    if (flow.size() > buckets_max) flow.pop_front();
}

// Seconds are over: whoever is still in doubt was so at the end of each of them, also of those in which nothing happened.
void View::State::roll_over(std::int64_t second) {
    if (flow.empty()) return;
    std::int64_t since = 0;
    for (Slot slot : open) {
        if (slot & gone) continue;
        const Transaction& tx = *transactions.get(slot);
        if (tx.in_doubt_hlc != 0 && (since == 0 || tx.in_doubt_hlc < since)) since = tx.in_doubt_hlc;
    }
    if (since == 0) return;
    const auto at_end_of = [since](std::int64_t of) { return (of + 1) * 1'000'000'000 - since; };
    const std::int64_t known = flow.back().second;
    if (at_end_of(known) > flow.back().oldest_in_doubt_ns) flow.edit(flow.size() - 1).oldest_in_doubt_ns = at_end_of(known);
    for (std::int64_t quiet = std::max(known + 1, second - static_cast<std::int64_t>(buckets_max)); quiet < second; ++quiet)
        if (FlowBucket* empty = bucket(quiet * 1'000'000'000)) empty->oldest_in_doubt_ns = at_end_of(quiet);
}

void View::State::decided(Transaction& tx, Outcome outcome, std::int64_t hlc) {
    if (tx.decided_hlc != 0) return;
    tx.decided_hlc = hlc;
    if (outcome == Outcome::commit) {  // it has all votes
        last_commit_hlc = std::max(last_commit_hlc, hlc);
        heard_from(answer_at(tx), tx);
        for (const Branch& branch : tx.branches)
            if (branch.vote != Vote::none) heard_from(branch.node, tx);
    }
    if (shape && !shape->manages(tx.xid.coordinator)) return;  // of another program: nothing is done until its servers have done it
    if (FlowBucket* now = bucket(hlc)) ++(outcome == Outcome::commit ? now->committed : now->aborted);
}

void View::State::took(const Transaction& tx) {
    FlowBucket* now = bucket(tx.ended_hlc);
    if (!now) return;
    if (shape && !shape->manages(tx.xid.coordinator)) ++(tx.decision == Outcome::commit ? now->committed : now->aborted);
    const std::int64_t us = std::clamp<std::int64_t>(tx.age_ns(tx.ended_hlc) / 1000, 0, 0xffffffff);
    // Reservoir sampling (Vitter 1985, algorithm R) with a hash for the die, so that every fold of the same events agrees.
    auto& latency = tx.decision == Outcome::commit ? now->latency : now->abort_latency;
    const std::uint32_t count = latency.count++;
    if (latency.us.size() < latency_samples_max) {
        latency.us.push_back(static_cast<std::uint32_t>(us));
    } else {
        const std::uint64_t at = base::mix64(base::hash_value(tx.xid)) % (count + 1);
        if (at < latency_samples_max) latency.us[at] = static_cast<std::uint32_t>(us);
    }
}

}  // namespace indoubt::view
