// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/late_vote.h"

#include <algorithm>
#include <limits>
#include <map>

namespace indoubt::summary {

namespace {

bool is_vote(events::MessageKind kind) {
    return kind == events::MessageKind::vote_yes || kind == events::MessageKind::vote_no || kind == events::MessageKind::vote_read_only;
}

}  // namespace

base::NodeId decider_of(const view::Transaction& payment) {
    return payment.decided_at.empty() ? payment.xid.coordinator : payment.decided_at;
}

// As in the live view (view/fold/causes/causes.cpp), the cause is the node of the latest vote. If several votes were all late, it is the
// deciding node.
std::optional<base::NodeId> decision_waited_for(const view::Transaction& payment, const std::vector<events::Event>& events) {
    constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();
    const base::NodeId decider = decider_of(payment);
    std::map<base::NodeId, std::int64_t> came;
    bool reported = false;
    for (const events::Event& event : events) {
        const auto* message = event.message();
        if (!message || event.node != decider) continue;
        reported = true;
        if (event.kind == events::EventKind::receive && is_vote(message->kind)) came.try_emplace(event.peer, event.hlc);
    }
    if (!reported) return std::nullopt;
    std::int64_t all_voted = 0, last = 0;
    for (const auto& branch : payment.branches) all_voted = std::max(all_voted, branch.prepared_hlc);
    const std::int64_t half = payment.decided_hlc == 0 ? never : all_voted + (payment.decided_hlc - all_voted) / 2;
    std::size_t voted = 0, late = 0;
    base::NodeId latest = decider;
    for (const auto& branch : payment.branches) {
        if (branch.prepared_hlc == 0) continue;
        ++voted;
        const auto vote = came.find(branch.node);
        const std::int64_t at = vote == came.end() ? never : vote->second;
        if (at < half) continue;
        ++late;
        if (at > last) last = at, latest = branch.node;
    }
    return late == voted && voted > 1 ? decider : latest;
}

}  // namespace indoubt::summary
