// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/built_in.h"

namespace indoubt::rules {

Text BuiltInRule::condition() const {
    if (kind == view::Cause::Kind::node_down) return msg("a node has been down for %1 s", delay.count());
    if (kind == view::Cause::Kind::node_unreachable) return msg("a node has been unreachable for %1 s", delay.count());
    return msg("a forced outcome contradicts the decision");
}

BuiltInName built_in_name(std::string_view name) {
    const auto dot = name.find('.');
    for (const BuiltInRule& rule : built_in_rules) {
        if (name.substr(0, dot) != view::word(rule.kind)) continue;
        if (dot == std::string_view::npos) return {&rule};
        if (const auto node = base::NodeId::parse(name.substr(dot + 1)); node && !node->empty()) return {&rule, *node};
    }
    return {};
}

std::string alert_name(const view::Cause& cause) { return cause.kind == view::Cause::Kind::rule ? cause.rule : cause.place(); }

}  // namespace indoubt::rules
