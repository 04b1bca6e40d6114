// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the client of a scenario file, and its moves. Internal to simulation.
#pragma once
#include "verify/simulation/scenario_plan.h"

namespace indoubt::v1 {
class Scenario_ClientMove;  // NOLINT(readability-identifier-naming): protoc chooses the name.
}

namespace indoubt::simulation {

// The plan must have its accounts and steps.
base::Result<> plan_client(const v1::Scenario& file, ScenarioPlan& plan);
base::Result<PlannedMove> client_move_of(const ScenarioPlan& plan, const v1::Scenario_ClientMove& given);

}  // namespace indoubt::simulation
