// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/witnesses.h"

#include <algorithm>

#include "base/text.h"
#include "cluster/repair/log_reading.h"
#include "engine/commit/declared.h"
#include "engine/runtime/finished.h"
#include "engine/runtime/repair_records.h"
#include "messaging/outbox/logs.h"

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
    if (record.coordinator)
        hear_coordinator(writer, record, hlc);
    else
        hear_branch(writer, record, hlc);
}

void Witnesses::hear_coordinator(base::NodeId writer, const events::Record& record, std::int64_t hlc) {
    OpenPayments& open = m_coordinated[writer];
    if (record.kind == RecordKind::begin) open.try_emplace(record.xid, OpenPayment{hlc, {}});
    if (record.kind != RecordKind::decision && record.kind != RecordKind::end) return;
    auto entry = open.extract(record.xid);
    OpenPayment payment = entry ? std::move(entry.mapped()) : OpenPayment{};
    const bool ended = record.kind == RecordKind::end;
    if (ended ? !runtime::proves_bookings(record) : record.outcome != events::Outcome::commit) return;
    if (!ended) payment.voters = record.enrolled;  // They had forced their YES votes.
    for (const auto& voter : payment.voters)
        if (voter.node != writer) add(voter.node, {hlc, record.xid, ended}, payment.begun_hlc);
    if (!ended && commit::declared_of(record.protocol.name).acks_commit) open.emplace(record.xid, std::move(payment));
}

// A bank's commit proves the votes of the other banks too, in case the coordinator's log is as old as theirs.
void Witnesses::hear_branch(base::NodeId writer, const events::Record& record, std::int64_t hlc) {
    OpenPayments& open = m_prepared[writer];
    if (record.kind == RecordKind::prepared) {
        const bool restored = record.low_water == 0;  // by a repair, which may be much later
        open.try_emplace(record.xid, OpenPayment{restored ? 0 : hlc - prepared_apart_ns, record.enrolled});
    }
    if (record.kind != RecordKind::decision && record.kind != RecordKind::refused && record.kind != RecordKind::forget) return;
    const auto entry = open.extract(record.xid);
    if (!entry || record.kind != RecordKind::decision || record.outcome != events::Outcome::commit) return;
    for (const auto& peer : entry.mapped().voters)
        if (peer.updater && peer.node != writer) add(peer.node, {hlc, record.xid, false}, entry.mapped().begun_hlc);
}

void Witnesses::add(base::NodeId voter, const Vote& vote, std::int64_t begun_hlc) {
    if (vote.before_hlc == 0) return;
    auto& [last_begun_hlc, latest] = m_votes[voter];
    last_begun_hlc = std::max(last_begun_hlc, begun_hlc);
    if (vote.before_hlc >= last_begun_hlc) latest.insert(latest.end(), vote);
    while (!latest.empty() && latest.begin()->before_hlc < last_begun_hlc) latest.erase(latest.begin());
}

std::size_t Witnesses::votes_kept(base::NodeId node) const {
    const auto votes = m_votes.find(node);
    return votes == m_votes.end() ? 0 : votes->second.latest.size();
}

base::Xid Witnesses::newest(base::NodeId manager) const {
    const auto newest = m_newest.find(manager);
    return newest == m_newest.end() ? base::Xid{} : newest->second;
}

Text Witnesses::missed(base::NodeId node, const ports::Recovered& log, base::Incarnation life) const {
    const base::Incarnation written = runtime::last_life_in(log);
    // The incarnation to which a restore has skipped does not show that the log has passed the earlier ones.
    if (written != 0 && outbox::begins_copy(written, life) && m_expected.life(node) != life) life = written;
    life = std::max(life, written);
    if (Text what = m_expected.lacking(node, log.last_lsn, life, recorded_losses(log)); !what.empty()) return what;
    const base::Incarnation last_life = log.tail.empty() ? life : log.tail.back()->incarnation;
    if (Text what = m_expected.lacking_change(node, log.last_lsn, last_life); !what.empty()) return what;
    const auto votes = m_votes.find(node);
    if (votes == m_votes.end()) return {};
    std::map<base::Xid, runtime::Stands> payments;
    for (const Vote& vote : votes->second.latest)
        if (vote.before_hlc > log.last_hlc || vote.ended) payments[vote.xid] = runtime::Stands::unheard;
    if (!payments.empty()) look_up(log, payments);
    for (const Vote& vote : votes->second.latest) {
        const auto found = payments.find(vote.xid);
        // An older payment may be absent from the snapshot and the tail without being lost.
        if (found == payments.end() || (found->second == runtime::Stands::unheard && vote.before_hlc <= log.last_hlc)) continue;
        if (Text what = runtime::lacking(vote.xid, found->second, vote.ended); !what.empty()) return what;
    }
    return {};
}

}  // namespace indoubt::cluster
