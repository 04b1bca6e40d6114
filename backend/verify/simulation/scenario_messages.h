// SPDX-License-Identifier: GPL-3.0-or-later
// Converts between the messages of scenario.proto and their checked form, for files that embed a scenario and for saving one.
#pragma once
#include <string>
#include <vector>

#include "verify/simulation/scenario_plan.h"

namespace indoubt::v1 {
class Scenario_Expectation;  // NOLINT(readability-identifier-naming): protoc names it
class Scenario_Move;         // NOLINT(readability-identifier-naming)
}  // namespace indoubt::v1

namespace indoubt::simulation {

// The part of a Scenario message that an error is about.
struct ScenarioElement {
    std::string field;  // of Scenario: "steps", "protocol"
    int index = -1;     // in a repeated field, from 0; otherwise -1, as TextFormat::ParseInfoTree expects
};

// `name` is used if the scenario has none. After an error, `wrong` says where it is.
// To run a plan under another protocol, convert its `source` again with that protocol in `options`.
base::Result<ScenarioPlan> plan_of(const v1::Scenario& scenario, const std::string& name, const ScenarioOptions& options,
                                   ScenarioElement* wrong = nullptr);
// These check nodes, accounts and payment references against the plan.
base::Result<PlannedMove> move_of(const ScenarioPlan& plan, const v1::Scenario_Move& given);
base::Result<PlannedExpectation> expectation_of(const ScenarioPlan& plan, const v1::Scenario_Expectation& given);

v1::Scenario_Move message_of(const PlannedMove& move);
std::string move_line(const PlannedMove& move);  // "moves { ... }" and a line break
// The plan's source with these moves instead of its own. Its expectations are kept only if the moves are the same.
v1::Scenario message_of(const ScenarioPlan& plan, const std::vector<PlannedMove>& moves);
// The same as the text of a scenario file.
std::string scenario_text(const ScenarioPlan& plan, const std::vector<PlannedMove>& moves);

}  // namespace indoubt::simulation
