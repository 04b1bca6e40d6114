// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/judged.h"

#include <algorithm>

#include "verify/simulation/scenario.h"

namespace indoubt::simulation::explore {

Judged judge(ClusterModel& model, const std::vector<std::vector<std::uint32_t>>& ways) {
    Judged out;
    for (const auto& way : ways) {
        const auto played = run_scenario(scenario_text(model, way, "the walk ends"), "walk " + std::to_string(out.walks + 1));
        ++out.walks;
        if (!played.ok() || !played->failed_move.empty()) {  // the simulation and the search disagree
            out.invariant = "Replay";
            out.why = played.ok() ? base::verbatim(played->failed_move) : played.error().message;
        } else {
            const auto broken = std::ranges::find_if(played->invariants, [](const auto& check) { return check.checked > 0 && !check.holds; });
            if (broken == played->invariants.end()) continue;
            out.invariant = broken->name;
            out.why = broken->why;
        }
        out.way = way;
        return out;
    }
    return out;
}

}  // namespace indoubt::simulation::explore
