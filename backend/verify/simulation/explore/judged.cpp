// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/judged.h"

#include "verify/simulation/scenario.h"

namespace indoubt::simulation::explore {

Judged judge(ClusterModel& model, const std::vector<std::vector<std::uint32_t>>& ways) {  // untranslated: of scenarios, whose names nobody sees
    Judged out;
    for (const auto& way : ways) {
        const auto played = run_scenario(scenario_text(model, way, "its end"), "walk " + std::to_string(out.walks + 1));
        ++out.walks;
        std::string broken = played.ok() ? "" : "Replay", why = played.ok() ? "" : played.error().message;
        if (played.ok()) {
            if (!played->failed_move.empty()) broken = "Replay", why = played->failed_move;  // the simulation and the search disagree
            for (const auto& check : played->invariants)
                if (broken.empty() && check.checked > 0 && !check.holds) broken = check.name, why = check.why;
        }
        if (broken.empty()) continue;
        out.invariant = std::move(broken);
        out.why = std::move(why);
        out.way = way;
        return out;
    }
    return out;
}

}  // namespace indoubt::simulation::explore
