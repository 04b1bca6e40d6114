// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/open_payments.h"

#include <algorithm>
#include <set>

#include "events/stake.h"
#include "view/fold/view.h"

namespace indoubt::operators {
namespace {

// The host notices a failure before the view does, and the view is the last to catch up afterwards.
bool has_current_state(const view::View& view, const view::NodeFacts& node) {
    const view::NodeRow* row = view.node(node.node);
    return (node.state == "up" || node.state == "suspended") && row &&
           (row->state == view::NodeState::up || row->state == view::NodeState::suspended);
}

}  // namespace

OpenPaymentFigures measure_open_payments(const view::View& view, const std::vector<view::NodeFacts>& nodes, std::int64_t now_hlc) {
    OpenPaymentFigures figures;
    std::set<base::NodeId> unknown;
    for (const view::NodeFacts& node : nodes)
        if (!has_current_state(view, node)) unknown.insert(node.node);

    std::map<base::Currency, std::map<base::NodeId, base::WideSum>> held;
    for (const auto& [currency, balance] : view.sums()) held.try_emplace(currency);
    const auto open = view.open_transactions();
    if (open.empty() && unknown.empty()) figures.oldest_age_ns = 0;
    for (const base::Xid& xid : open) {
        const view::TransactionPtr one = view.find(xid);
        if (one->begun_hlc != 0) figures.oldest_age_ns = std::max(figures.oldest_age_ns.value_or(0), one->age_ns(now_hlc));
        for (const view::Branch& branch : one->branches) {
            if (!branch.locked) continue;
            if (!one->payment)
                unknown.insert(branch.node);
            else
                for (const auto& [currency, minor] : events::held_of(*one->payment, branch.node))
                    if (!currency.is_instrument()) held[currency][branch.node] += minor;
        }
    }

    for (const view::NodeFacts& node : nodes) {
        if (!view.shape() || !view.shape()->participates(node.node)) continue;
        for (auto& [currency, by_node] : held)
            figures.on_hold_minor[{node.node, currency}] = unknown.contains(node.node) ? std::nullopt : std::optional(by_node[node.node]);
    }
    return figures;
}

}  // namespace indoubt::operators
