// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/flapping.h"

#include <set>

#include "view/fold/causes/causes.h"
#include "view/summary/incident_text.h"
#include "view/summary/incidents.h"

namespace indoubt::rules {

Findings Flapping::update(const Findings& causes, base::Clock::Time now, std::int64_t now_ns) {
    using Kind = view::Cause::Kind;
    std::set<std::string> away;
    for (const Finding& finding : causes) {
        const auto kind = view::cause_kind(finding.rule);
        if (kind != Kind::node_down && kind != Kind::node_suspended && kind != Kind::node_unreachable) continue;
        away.insert(finding.subject);
        m_runs.try_emplace(finding.subject);
    }
    Findings found;
    for (auto& [node, run] : m_runs) {
        if (now - run.changed > std::chrono::nanoseconds(summary::incident_gap_ns)) run.outages = 0;
        if (const bool is_away = away.contains(node); std::exchange(run.away, is_away) != is_away) {
            run.changed = now;
            if (is_away && run.outages++ == 0) run.since_ns = now_ns;
        }
        if (run.outages >= summary::flapping_outages)
            found.push_back({checks::flapping, node, msg("node %1 is flapping", node), run.since_ns});
    }
    return found;
}

}  // namespace indoubt::rules
