// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/gateway/log_comparison.h"

#include "wire/codec.h"

namespace indoubt::cluster {

void LogComparison::hear(base::NodeId node, const ports::Recovered& mirror) {
    const std::lock_guard lock(m_mutex);
    m_witnesses.hear(node, mirror);
}

void LogComparison::hear(const std::vector<ports::AppendPtr>& mirrored) {
    const std::lock_guard lock(m_mutex);
    for (const auto& event : mirrored) m_witnesses.hear(event->node, *event->record(), event->hlc);
}

Text LogComparison::missing_from(base::NodeId node, const LogSummary& log, std::int64_t now_ns) const {
    // The nodes of a new cluster start within moments of each other, so a young log proves nothing about an empty one. Nor does a
    // log that began before this bank was added.
    constexpr std::int64_t young_ns = 60'000'000'000;
    const auto is_old = [&](Member* other) {
        const auto first = other->mirror()->log().read(1, 1);
        if (!first || first->empty() || now_ns - first->front().hlc <= young_ns) return false;
        const auto& shape = first->front().record()->shape;
        return !shape || std::ranges::count(shape->members, node, &events::ClusterShape::Member::node) > 0;
    };
    if (log.incarnation == 0 && m_witnesses.lived() && (m_witnesses.last_life(node) > 0 || std::ranges::any_of(m_roster, is_old)))
        return msg("its log is empty, but the other logs refer to payments, accounts or operator actions");
    auto records = wire::decode_records(log.records);
    if (!records) return records.error().message;
    return m_witnesses.missed(node, {std::move(*records), log.last_lsn, {}, log.last_lsn, log.last_hlc}, log.incarnation);
}

LogVerdict LogComparison::judge(const RemoteNode& node, std::int64_t now_ns) const {
    const RemoteHost::NodeLog log = node.host().log_of(node.id());
    const std::lock_guard lock(m_mutex);
    const auto last_incarnation = [this](const Member& member) {
        return std::max(m_witnesses.last_life(member.id()), member.facts().incarnation);
    };
    LogVerdict verdict{.diverged = log.diverged, .last_incarnation = last_incarnation(node), .mirror_lsn = node.log().stats().appended_lsn};
    if (const std::uint64_t mirrored = verdict.mirror_lsn; log.diverged)
        verdict.missing = log.summary && log.summary->last_lsn < mirrored
                              ? msg("records are missing: its log ends at record %1, but a gateway has mirrored record %2",
                                    log.summary->last_lsn, mirrored)
                              : msg("records are missing: its log does not contain record %1 of a gateway's mirror", mirrored);
    else if (log.summary)
        verdict.missing = missing_from(node.id(), *log.summary, now_ns);
    // As in LostRecords, a running coordinator's later XIDs are unaffected by a loss.
    for (const Member* manager : m_roster.managers()) {
        base::Xid newest = m_witnesses.newest(manager->id());
        if (!manager->endpoint()) newest = {manager->id(), last_incarnation(*manager), base::xid_counter_max, m_roster.shape().tag()};
        if (!newest.empty()) verdict.newest.push_back(newest);
    }
    if (m_roster.replicated(m_roster.shape().protocol.name))
        verdict.raft_term = m_witnesses.term() + 1;  // it may have voted in the next term
    return verdict;
}

}  // namespace indoubt::cluster
