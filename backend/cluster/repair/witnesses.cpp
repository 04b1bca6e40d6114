// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/witnesses.h"

#include <algorithm>

#include "base/text.h"
#include "engine/runtime/finished.h"
#include "engine/runtime/repair_records.h"

namespace indoubt::cluster {

using events::RecordKind;

namespace {

// Finds the state of each of these payments in the log.
void look_up(const ports::Recovered& log, std::map<base::Xid, runtime::Stands>& payments) {
    using runtime::Stands;
    runtime::FinishedXids finished;
    const auto read = [&](const events::Record& record) {
        const auto known = payments.find(record.xid);
        if (known == payments.end()) return;
        const bool in_doubt = record.kind == RecordKind::prepared || record.kind == RecordKind::pre_committed ||
                              record.kind == RecordKind::pre_aborted || record.kind == RecordKind::elected;
        known->second = in_doubt && !record.coordinator ? Stands::in_doubt : Stands::over;
    };
    for (const auto& record : log.snapshot) {
        if (record->kind == RecordKind::finished && !record->coordinator) finished.restore(*record);
        read(*record);
    }
    for (const auto& event : log.tail) {
        read(*event->record());
        if (const auto& record = *event->record(); record.kind == RecordKind::prepared)
            finished.low_water(record.xid.coordinator, record.xid.incarnation, record.low_water);
    }
    for (auto& [xid, stands] : payments)
        if (stands == Stands::unheard && finished.contains(xid)) stands = Stands::over;
}

events::Losses recorded_losses(const ports::Recovered& log) {
    events::Losses losses;
    for (const auto& record : log.snapshot)
        if (record->kind == RecordKind::lost) losses.add(record);
    for (const auto& event : log.tail)
        if (event->record()->kind == RecordKind::lost) losses.add(events::RecordPtr(event, event->record()));
    return losses;
}

}  // namespace

void Witnesses::hear(base::NodeId writer, const ports::Recovered& log) {
    for (const auto& record : log.snapshot) hear(writer, *record, 0);
    for (const auto& event : log.tail) hear(writer, *event->record(), event->hlc);
    // A bank's commit proves the votes of the other banks too, in case the coordinator's log is as old as theirs.
    std::set<base::Xid> committed;
    std::set<base::NodeId> proved{writer};
    for (auto event = log.tail.rbegin(); event != log.tail.rend(); ++event) {
        const events::Record& record = *(*event)->record();
        if (record.coordinator) continue;
        if (record.kind == RecordKind::decision && record.outcome == events::Outcome::commit) committed.insert(record.xid);
        if (record.kind != RecordKind::prepared || committed.erase(record.xid) == 0) continue;
        for (const auto& peer : record.enrolled)
            if (peer.updater && proved.insert(peer.node).second) m_votes[peer.node].push_back({(*event)->hlc, record.xid});
    }
}

void Witnesses::hear(base::NodeId writer, const events::Record& record, std::int64_t hlc) {
    m_lived =
        m_lived || (record.kind != RecordKind::shape && record.kind != RecordKind::incarnation && record.kind != RecordKind::counters);
    if (record.agreement && record.xid.empty() &&
        (record.kind == RecordKind::raft_term || record.kind == RecordKind::raft_entries || record.kind == RecordKind::raft_snapshot))
        m_term = std::max(m_term, record.agreement->ballot);
    m_expected.hear(writer, record);
    if (record.xid.empty()) return;
    base::Xid& newest = m_newest[record.xid.coordinator];
    newest = std::max(newest, record.xid);
    if (runtime::proves_bookings(record)) m_ended.insert(record.xid);
    if (m_ended.size() > ended_max) {
        const auto all = std::exchange(m_ended, {});
        for (const auto& [node, votes] : m_votes)
            for (const Vote& vote : votes)
                if (all.contains(vote.xid)) m_ended.insert(vote.xid);
    }
    if (record.kind != RecordKind::decision || record.outcome != events::Outcome::commit || hlc == 0 || !record.coordinator) return;
    for (const auto& enrolled : record.enrolled) {  // they had forced their YES votes
        if (enrolled.node == writer) continue;
        auto& votes = m_votes[enrolled.node];
        votes.push_back({hlc, record.xid});
        if (votes.size() > votes_max) votes.pop_front();
    }
}

base::Xid Witnesses::newest(base::NodeId manager) const {
    const auto newest = m_newest.find(manager);
    return newest == m_newest.end() ? base::Xid{} : newest->second;
}

Text Witnesses::missed(base::NodeId node, const ports::Recovered& log, base::Incarnation life) const {
    if (Text what = m_expected.lacking(node, log.last_lsn, std::max(life, runtime::last_life_in(log)), recorded_losses(log)); !what.empty())
        return what;
    const base::Incarnation last_life = log.tail.empty() ? std::max(life, runtime::last_life_in(log)) : log.tail.back()->incarnation;
    if (Text what = m_expected.lacking_change(node, log.last_lsn, last_life); !what.empty()) return what;
    const auto votes = m_votes.find(node);
    if (votes == m_votes.end()) return {};
    std::map<base::Xid, runtime::Stands> payments;
    for (const Vote& vote : votes->second)
        if (vote.hlc > log.last_hlc || m_ended.contains(vote.xid)) payments[vote.xid] = runtime::Stands::unheard;
    if (!payments.empty()) look_up(log, payments);
    for (const Vote& vote : votes->second) {
        const auto found = payments.find(vote.xid);
        // An older payment may be absent from the snapshot and the tail without being lost.
        if (found == payments.end() || (found->second == runtime::Stands::unheard && vote.hlc <= log.last_hlc)) continue;
        if (Text what = runtime::lacking(vote.xid, found->second, m_ended.contains(vote.xid)); !what.empty()) return what;
    }
    return {};
}

}  // namespace indoubt::cluster
