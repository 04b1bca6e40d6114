// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/coverage.h"

#include <algorithm>

#include "view/fold/causes/reachability.h"

namespace indoubt::operators {
namespace {

template <class Wanted>
void cover_those(Host& host, const Wanted& wanted, CoverageList& coverage) {
    const std::int64_t now = host.hosts().empty() ? host.now_ns() : host.hub().watermark();
    const auto nodes = host.nodes();
    host.hub().with_view([&](const view::View& view) {
        for (const auto& facts : nodes) {
            const std::string name = facts.node.name();
            const bool told = std::any_of(coverage.begin(), coverage.end(), [&](const v1::Coverage& entry) { return entry.node() == name; });
            if (!wanted(facts.node) || told) continue;
            const view::NodeRow* row = view.node(facts.node);
            const bool unreachable = facts.state == "unreachable" || view::is_unreachable(view, facts.node);
            const bool up = facts.state == "up" && !unreachable;
            auto* entry = coverage.Add();
            entry->set_node(name);
            entry->set_reached(up);
            if (unreachable) entry->set_unreachable_host(facts.host);
            entry->set_as_of_ns(up ? now : facts.unreachable_since_ns != 0 ? facts.unreachable_since_ns : row ? row->last_hlc : 0);
        }
    });
}

}  // namespace

void cover(Host& host, CoverageList& coverage) {
    cover_those(host, [](NodeId) { return true; }, coverage);
}

void cover_unreachable(Host& host, CoverageList& coverage) {
    std::vector<NodeId> unreachable;
    host.hub().with_view([&](const view::View& view) {
        for (const view::NodeRow& row : view.nodes())
            if (row.state == view::NodeState::unreachable) unreachable.push_back(row.node);
    });
    if (!unreachable.empty()) cover(host, unreachable, coverage);
}

void cover(Host& host, std::span<const NodeId> only, CoverageList& coverage) {
    cover_those(host, [only](NodeId node) { return std::find(only.begin(), only.end(), node) != only.end(); }, coverage);
}

}  // namespace indoubt::operators
