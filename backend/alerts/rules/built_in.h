// SPDX-License-Identifier: GPL-3.0-or-later
// The rules that every cluster has. Each fires one alert per node, which is named like its cause: "node-down.B".
#pragma once
#include <array>
#include <chrono>
#include <string>
#include <string_view>

#include "alerts/rules/severity.h"
#include "view/fold/view.h"

namespace indoubt::rules {

struct BuiltInRule {
    view::Cause::Kind kind;
    Severity severity;
    std::chrono::seconds delay;  // A shorter problem, such as a restart, sends no notification.
    std::string name() const { return std::string(view::word(kind)); }
    Text condition() const;
};

inline constexpr std::array<BuiltInRule, 3> built_in_rules{{
    {view::Cause::Kind::damage, Severity::critical, std::chrono::seconds(0)},
    {view::Cause::Kind::node_down, Severity::critical, std::chrono::seconds(5)},
    {view::Cause::Kind::node_unreachable, Severity::critical, std::chrono::seconds(10)},
}};

struct BuiltInName {
    const BuiltInRule* rule = nullptr;  // null: the name is not built in
    base::NodeId node = {};             // empty: it names the whole rule
};
BuiltInName built_in_name(std::string_view name);

// The name by which operators acknowledge or silence the alert of a cause.
std::string alert_name(const view::Cause& cause);

}  // namespace indoubt::rules
