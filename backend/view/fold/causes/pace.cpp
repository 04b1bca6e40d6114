// SPDX-License-Identifier: GPL-3.0-or-later
// An episode begins with several consecutive slow payments and ends with a fast one. It names a node only if the records show that this
// node alone caused the delay.
#include "view/fold/causes/pace.h"

#include <algorithm>

#include "base/duration_text.h"
#include "base/text.h"
#include "view/fold/causes/causes.h"

namespace indoubt::view {

namespace {

// Under peak load payments normally take a few times longer, so the threshold lies above that.
constexpr std::int64_t times_usual = 8;
// A single pause or slow write delays all payments in flight. These began less than stuck_after_ns apart, so a run must be longer.
constexpr std::uint32_t slow_payments = 3;
constexpr std::int64_t slow_for_ns = 3'000'000'000;
static_assert(slow_for_ns > stuck_after_ns);

// The last branch to reach a step, and when the one before it did.
struct Last {
    NodeId node;
    std::int64_t at_hlc = 0, before_hlc = 0;

    void see(NodeId id, std::int64_t hlc) {
        if (hlc <= at_hlc) {
            before_hlc = std::max(before_hlc, hlc);
            return;
        }
        before_hlc = at_hlc;
        at_hlc = hlc;
        node = id;
    }
    std::int64_t kept_by(NodeId id) const { return id == node && before_hlc != 0 ? at_hlc - before_hlc : 0; }
};

// A vote that was not late arrived right after it was cast.
std::int64_t voted_hlc(const Branch& branch, const PaceMonitor::Arrivals& late) {
    const auto arrival = late.find(branch.node);
    return arrival == late.end() ? branch.prepared_hlc : arrival->second;
}

// The median alone would show a disk that has become slow only after several payments.
std::int64_t recent_sync_ns(const NodeRow& node) {
    return node.recent_sync_ns.empty() ? 0 : std::max(node.sync_ns(), node.recent_sync_ns.back());
}

// The node that caused more than half of the duration; empty if there is none. Branches vote and learn the decision in parallel, so
// only the time by which one lags behind all others can be attributed to it.
NodeId kept_by(const Transaction& tx, const PaceMonitor::Arrivals& late, const NodeTable& nodes) {
    const std::int64_t took = tx.ended_hlc - tx.begun_hlc;
    Last voted, delivered;
    std::int64_t slowest_sync_ns = 0;
    for (const Branch& branch : tx.branches) {
        if (branch.prepared_hlc == 0 || branch.decided_hlc == 0) continue;
        voted.see(branch.node, voted_hlc(branch, late));
        delivered.see(branch.node, branch.decided_hlc);
        slowest_sync_ns = std::max(slowest_sync_ns, recent_sync_ns(*nodes.find(branch.node)));
    }
    for (const NodeId node : {voted.node, delivered.node})
        if (2 * (voted.kept_by(node) + delivered.kept_by(node)) > took) return node;
    // A decision may wait for one sync to end before its own begins. If all disks are slow, no node stands out.
    const std::int64_t own_sync_ns = recent_sync_ns(*nodes.find(tx.xid.coordinator));
    return 4 * own_sync_ns > took && own_sync_ns > 4 * slowest_sync_ns ? tx.xid.coordinator : NodeId();
}

void measure_votes(const Transaction& tx, const PaceMonitor::Arrivals& late, NodeTable& nodes) {
    constexpr std::int64_t smoothing = 4;
    for (const Branch& branch : tx.branches) {
        const std::int64_t took = voted_hlc(branch, late) - tx.begun_hlc;
        if (took <= 0) continue;
        std::int64_t& average = nodes.edit(branch.node).vote_ns;
        average = average == 0 ? took : average + (took - average) / smoothing;
    }
}

}  // namespace

Text pace_text(const Episode& episode) {
    if (episode.took_ns == 0) return {};
    const Text now = base::short_duration_text(episode.took_ns);
    return episode.usual_ns == 0 ? msg("payments take %1", now)
                                 : msg("payments take %1, usually %2", now, base::short_duration_text(episode.usual_ns));
}

void PaceMonitor::vote_arrived(const Transaction& tx, NodeId node, std::int64_t hlc) {
    if (tx.open() && tx.begun_hlc != 0 && hlc - tx.begun_hlc > slow_ns / 2) m_late_votes[tx.xid].try_emplace(node, hlc);
}

void PaceMonitor::observe(const Transaction& tx, bool waited_for_lock, NodeTable& nodes, CauseHistory& causes) {
    Arrivals late;
    if (auto entry = m_late_votes.extract(tx.xid)) late = std::move(entry.mapped());
    if (waited_for_lock || tx.state != PaymentState::committed || tx.order || tx.heuristic != Heuristic::none || tx.begun_hlc == 0) return;
    // Log records show neither sync times nor lock waits, so with records alone the wrong node could be blamed.
    const auto unsure = [&](NodeId id) {
        const auto seen = nodes.observation(id);
        return !nodes.find(id) || seen.unreported || seen.from_log;
    };
    if (unsure(tx.xid.coordinator) || std::ranges::any_of(tx.branches, [&](const Branch& branch) { return unsure(branch.node); })) return;
    measure_votes(tx, late, nodes);
    const std::int64_t took = tx.ended_hlc - tx.begun_hlc;
    if (took > stuck_after_ns) return;  // It was stuck, and its cause has been recorded.
    // A disk that is this slow is never usual, even if payments were not fast before.
    const auto has_slow_disk = [&nodes](NodeId id) { return nodes.find(id)->sync_ns() >= slow_ns; };
    const auto disk_is_slow = [&] {
        return has_slow_disk(tx.xid.coordinator) || std::ranges::any_of(tx.branches, has_slow_disk, &Branch::node);
    };
    if (took < slow_ns || (m_usual_ns != 0 && took < times_usual * m_usual_ns && !disk_is_slow())) {
        // It falls faster than it rises, so that a slow start does not hide a slow node.
        m_usual_ns = m_usual_ns == 0 ? took : m_usual_ns + (took - m_usual_ns) / (took < m_usual_ns ? 2 : 16);
        const auto end = [&](std::map<NodeId, SlowRun>& runs, NodeId id) {
            if (const auto run = runs.find(id); run != runs.end() && tx.begun_hlc > run->second.since_hlc) runs.erase(run);
        };
        end(m_by_coordinator, tx.xid.coordinator);
        for (const Branch& branch : tx.branches) end(m_by_branch, branch.node);
        return;
    }
    const NodeId node = kept_by(tx, late, nodes);
    if (!node.empty()) extend(causes, Cause::Kind::no_answer, node, m_by_branch[node], tx);
    extend(causes, Cause::Kind::not_known, tx.xid.coordinator, m_by_coordinator[tx.xid.coordinator], tx);
}

void PaceMonitor::extend(CauseHistory& causes, Cause::Kind kind, NodeId id, SlowRun& run, const Transaction& tx) const {
    if (tx.begun_hlc - run.until_hlc > quiet_ns) run = {};
    if (run.payments++ == 0) run.since_hlc = tx.begun_hlc;
    run.until_hlc = std::max(run.until_hlc, tx.ended_hlc);
    const bool lasts = run.payments >= slow_payments && tx.begun_hlc - run.since_hlc >= slow_for_ns;
    causes.slowed(kind, id, tx, run.since_hlc, lasts, m_usual_ns);
}

}  // namespace indoubt::view
