// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/node_alerts.h"

#include <algorithm>

#include "view/fold/causes/cause_text.h"
#include "view/fold/causes/rejections.h"

namespace indoubt::rules {
namespace {

using CauseKind = view::Cause::Kind;

std::map<std::string, view::Cause> built_in_causes(const view::View& view) {
    std::map<std::string, view::Cause> found;
    for (const view::NodeRow& row : view.nodes()) {
        if (row.state != view::NodeState::down && row.state != view::NodeState::unreachable) continue;
        view::Cause cause;
        cause.kind = row.state == view::NodeState::down ? CauseKind::node_down : CauseKind::node_unreachable;
        cause.node = row.node;
        cause.since_hlc = row.since_hlc;
        found.emplace(cause.place(), cause);
    }
    // Counting is much cheaper than diagnosing every open payment.
    if (view.counters(view.last_hlc()).damage == 0) return found;
    for (const view::Cause& cause : view.causes(view.last_hlc()))
        if (cause.kind == CauseKind::damage) found.emplace(cause.place(), cause);
    return found;
}

bool node_state_known(const view::View& view, base::NodeId node) {
    const view::NodeRow* row = view.node(node);
    return row ? row->state != view::NodeState::unknown && row->state != view::NodeState::unreachable : view.shape() != nullptr;
}

Text resolved_text(const BuiltInName& alert) {
    if (alert.rule->kind == CauseKind::damage) return msg("no heuristic damage remains at node %1", alert.node.name());
    if (alert.rule->kind == CauseKind::node_down) return msg("node %1 is no longer down", alert.node.name());
    return msg("node %1 is reachable again", alert.node.name());
}

}  // namespace

void NodeAlerts::resume(const std::string& name, std::int64_t since_ns) {
    if (!built_in_name(name).node.empty()) m_entries.try_emplace(name, Entry{since_ns, Stage::resumed});
}

std::vector<events::Alert> NodeAlerts::update(const view::View& view, base::Clock::Time now) {
    std::vector<events::Alert> changes;
    const auto causes = built_in_causes(view);
    for (const auto& [name, cause] : causes) {
        const BuiltInRule* rule = built_in_name(name).rule;
        if (!rule) continue;
        const std::int64_t since_ns = cause.since_hlc > 0 ? cause.since_hlc : view.last_hlc();
        Entry& entry = m_entries.try_emplace(name, Entry{since_ns, Stage::pending, now}).first->second;
        entry.clear_since.reset();
        if (entry.stage == Stage::firing || (entry.stage == Stage::pending && now - entry.first_seen < rule->delay)) continue;
        entry.stage = Stage::firing;
        changes.push_back({name, entry.since_ns, true, view::text_at_the_door(view, cause), "cause:" + name});
    }
    std::erase_if(m_entries, [&](const auto& one) { return one.second.stage == Stage::pending && !causes.contains(one.first); });
    for (auto& [name, entry] : m_entries) {
        if (causes.contains(name)) continue;
        const BuiltInName alert = built_in_name(name);
        if (!node_state_known(view, alert.node))
            entry.clear_since.reset();
        else if (!entry.clear_since)
            entry.clear_since = now;
        else if (now - *entry.clear_since >= resolve_delay)
            changes.push_back({name, entry.since_ns, false, resolved_text(alert), {}});
    }
    for (const events::Alert& alert : changes)
        if (!alert.firing) m_entries.erase(alert.rule);
    return changes;
}

std::int64_t NodeAlerts::firing_since_ns(const BuiltInRule& rule) const {
    std::int64_t oldest = 0;
    for (const auto& [name, entry] : m_entries)
        if (entry.stage != Stage::pending && built_in_name(name).rule == &rule)
            oldest = oldest == 0 ? entry.since_ns : std::min(oldest, entry.since_ns);
    return oldest;
}

}  // namespace indoubt::rules
