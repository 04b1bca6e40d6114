// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/majority.h"

#include <algorithm>

#include "engine/commit/etcd/store.h"
#include "engine/commit/quorum.h"
#include "view/fold/causes/causes.h"
#include "view/fold/node_names.h"
#include "view/fold/view.h"

namespace indoubt::view {

static const commit::Declared& protocol_of(const events::ClusterShape& shape, const Transaction* tx) {
    return commit::declared_of(tx && !tx->protocol.name.empty() ? tx->protocol.name : shape.protocol.name);
}

std::vector<NodeId> replicas_of(const events::ClusterShape* shape, const Transaction* tx) {
    if (!shape) return {};
    const commit::Declared& protocol = protocol_of(*shape, tx);
    if (protocol.keepers != commit::Keepers::managers || protocol.uses_store) return {};
    std::vector<NodeId> managers = shape->managers();
    return managers.size() > 1 ? managers : std::vector<NodeId>();
}

std::optional<LostMajority> lost_majority(const std::vector<NodeRow>& nodes, const events::ClusterShape* shape,
                                          const std::vector<CutLink>& cuts, const Transaction* tx) {
    if (!shape || (tx && tx->decision != Outcome::none && tx->decision_durable)) return std::nullopt;
    const auto is_away = [&nodes](NodeId node) {
        const auto row = std::ranges::find(nodes, node, &NodeRow::node);
        return row != nodes.end() && row->state != NodeState::up && row->state != NodeState::unknown;
    };
    LostMajority lost{replicas_of(shape, tx), {}};
    // Before PRE-COMMIT, a running coordinator can abort alone.
    lost.of_branches =
        tx && protocol_of(*shape, tx).keepers == commit::Keepers::branches && (tx->pre_committed || is_away(tx->xid.coordinator));
    if (lost.of_branches) lost.keepers = branches_where(*tx, [](const Branch& branch) { return branch.updater; });
    if (lost.keepers.empty()) return std::nullopt;
    std::ranges::sort(lost.keepers);
    commit::Quorum quorum;
    for (const NodeId node : lost.keepers) {
        quorum.keepers.push_back({node, !is_away(node), {}});
        if (is_away(node)) lost.away.push_back(node);
    }
    for (const CutLink& cut : cuts) quorum.cut.emplace_back(cut.from, cut.to);
    lost.available = commit::together(quorum).size();
    return lost.available < lost.needed() ? std::optional(std::move(lost)) : std::nullopt;
}

std::optional<LostMajority> lost_majority(const View& view, const Cause& cause) {
    if (cause.repaired_hlc != 0 || (!node_is_away(cause.kind) && cause.kind != Cause::Kind::cut_link)) return std::nullopt;
    const std::vector<CutLink> cuts = view.cuts();
    const auto for_payment = [&](const Transaction* tx) {
        auto lost = lost_majority(view.nodes(), view.shape(), cuts, tx);
        if (!lost) return lost;
        const auto keeps = [&](NodeId node) { return std::ranges::count(lost->keepers, node) > 0; };
        const bool is_part =
            cause.peer.empty() ? keeps(cause.node) || (tx && cause.node == tx->xid.coordinator) : keeps(cause.node) && keeps(cause.peer);
        return is_part ? lost : std::nullopt;
    };
    if (auto lost = for_payment(nullptr)) return lost;
    // A payment may have its own protocol, and three-phase commit has a quorum for each payment.
    for (const Xid& xid : cause.payments)
        if (const TransactionPtr tx = view.find(xid); tx && !tx->decision_durable) return for_payment(tx.get());
    return std::nullopt;
}

bool is_etcd(NodeId node) { return node == commit::etcd::store_node(); }

const NodeRow* etcd_reporter(const std::vector<NodeRow>& nodes) {
    const auto row =
        std::ranges::find_if(nodes, [](const NodeRow& one) { return one.state == NodeState::up && !one.store_problem.empty(); });
    return row == nodes.end() ? nullptr : &*row;
}

}  // namespace indoubt::view
