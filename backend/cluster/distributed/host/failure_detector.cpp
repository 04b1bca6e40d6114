// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/failure_detector.h"

#include <algorithm>

namespace indoubt::cluster {

std::vector<base::NodeId> FailureDetector::observe(std::vector<base::NodeId> nodes, const Evidence& evidence) {
    const bool host_failed = host_has_failed(evidence);
    std::erase_if(nodes, [&](base::NodeId node) {
        const auto is_down = [&](const view::NodeFacts& facts) { return facts.node == node && facts.state == "down"; };
        const bool seems_down = host_failed || (evidence.answer && std::ranges::any_of(evidence.answer->nodes, is_down));
        return has_just_started(node, evidence) || !seems_down;
    });
    return nodes;
}

// A host that answers without a lease may be about to take one. If it does not, it cannot use etcd.
bool FailureDetector::host_has_failed(const Evidence& evidence) {
    constexpr std::int64_t lease_grace_ns = 3'000'000'000;
    if (evidence.lease != Lease::missing || !evidence.answer) {
        m_answers_without_lease_since_ns.reset();
        return !evidence.answer && (evidence.lease == Lease::missing || evidence.lease == Lease::unused);
    }
    if (!m_answers_without_lease_since_ns) m_answers_without_lease_since_ns = evidence.now_ns;
    return evidence.now_ns - *m_answers_without_lease_since_ns >= lease_grace_ns;
}

bool FailureDetector::has_just_started(base::NodeId node, const Evidence& evidence) {
    constexpr std::int64_t start_grace_ns = 2'000'000'000;
    Start& start = m_starts[node];
    if (const auto link = evidence.links.find(node); link != evidence.links.end() && link->second > start.incarnation)
        start = {link->second, evidence.now_ns};
    return start.incarnation != 0 && evidence.now_ns - start.noticed_ns < start_grace_ns;
}

}  // namespace indoubt::cluster
