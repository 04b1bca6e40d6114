// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/built_in_alerts.h"

#include <algorithm>
#include <set>

#include "events/alert_names.h"
#include "view/fold/view.h"

namespace indoubt::rules {
namespace {

bool node_state_known(const view::View& view, base::NodeId node) {
    const view::NodeRow* row = view.node(node);
    return row ? row->state != view::NodeState::unknown && row->state != view::NodeState::unreachable : view.shape() != nullptr;
}

// A problem that returns within this time continues its alert. Those that only payments reveal come and go with them.
std::chrono::seconds resolve_delay(const BuiltInRule& rule) { return std::chrono::seconds(rule.effect == Effect::interrupts ? 5 : 2); }

Text resolved_text(const BuiltInName& alert) {
    using Kind = view::Cause::Kind;
    const std::string_view rule = alert.rule->word;
    if (rule == view::word(Kind::damage)) return msg("no heuristic damage remains at node %1", alert.subject);
    if (rule == view::word(Kind::node_down)) return msg("node %1 is no longer down", alert.subject);
    if (rule == checks::flapping) return msg("node %1 is no longer flapping", alert.subject);
    if (rule == view::word(Kind::node_unreachable)) return msg("node %1 is reachable again", alert.subject);
    return msg("resolved for %1 (was: %2)", alert.subject, base::term(alert.rule->problem));
}

}  // namespace

void BuiltInAlerts::resume(const std::string& name, std::int64_t since_ns) {
    if (built_in_name(name).subject.empty()) return;
    if (Entry& entry = m_entries[name]; entry.stage == Stage::pending) entry = {since_ns, Stage::resumed};
}

std::vector<BuiltInAlerts::Change> BuiltInAlerts::update(const Findings& findings, const view::View& view, base::Clock::Time now,
                                                         std::int64_t now_ns) {
    std::vector<Change> changes;
    std::set<std::string> present;
    for (const Finding& finding : findings) {
        const std::string name = finding.name();
        const BuiltInRule* rule = built_in_name(name).rule;
        if (!rule || !present.insert(name).second) continue;
        Entry& entry =
            m_entries.try_emplace(name, Entry{finding.since_ns > 0 ? finding.since_ns : now_ns, Stage::pending, now}).first->second;
        entry.clear_since.reset();
        const bool blocks = finding.blocks && rule->is_cause();  // Clients derive the same severity from the cause's payments.
        const bool escalates = blocks && !entry.blocks && rule->severity != Severity::critical;
        entry.blocks = entry.blocks || blocks;
        if (entry.stage == Stage::pending ? now - entry.first_seen < rule->delay : entry.stage == Stage::firing && !escalates) continue;
        using enum Change::Kind;
        changes.push_back({entry.stage == Stage::pending   ? fired
                           : entry.stage == Stage::resumed ? resumed
                                                           : escalated,
                           {name, entry.since_ns, true, finding.text, finding.filter}});
        entry.stage = Stage::firing;
    }
    for (auto next = m_entries.begin(); next != m_entries.end();) {
        auto& [name, entry] = *next;
        const BuiltInName alert = built_in_name(name);
        const bool unknown = entry.stage != Stage::pending && !alert.node().empty() && !node_state_known(view, alert.node());
        entry.clear_since = present.contains(name) || unknown ? std::nullopt : std::optional(entry.clear_since.value_or(now));
        // The standby that has reported a missing primary gets time to resolve that alert itself.
        const bool is_standbys = entry.stage == Stage::resumed && alert.rule->word == checks::no_primary;
        if (!entry.clear_since || now - *entry.clear_since < (is_standbys ? std::chrono::seconds(30) : resolve_delay(*alert.rule))) {
            ++next;
            continue;
        }
        if (entry.stage != Stage::pending)
            changes.push_back(
                {Change::Kind::resolved,
                 {name, entry.since_ns, false, resolved_text(alert), alert.rule->is_cause() ? events::cause_alert_filter(name) : ""}});
        next = m_entries.erase(next);
    }
    return changes;
}

std::int64_t BuiltInAlerts::firing_since_ns(const BuiltInRule& rule) const {
    std::int64_t oldest = 0;
    for (const auto& [name, entry] : m_entries)
        if (entry.stage != Stage::pending && built_in_name(name).rule == &rule)
            oldest = oldest == 0 ? entry.since_ns : std::min(oldest, entry.since_ns);
    return oldest;
}

Severity BuiltInAlerts::severity_of(const std::string& name) const {
    const auto entry = m_entries.find(name);
    return entry != m_entries.end() && entry->second.blocks ? Severity::critical : built_in_name(name).rule->severity;
}

}  // namespace indoubt::rules
