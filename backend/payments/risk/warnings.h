// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the parts of a valid rule file that cannot match. They are not errors, because a type or an account may be added later.
#pragma once
#include <vector>

#include "payments/risk/rule_set.h"
#include "payments/types/type.h"

namespace indoubt::risk {

std::vector<Text> warnings_for(const RuleSet& rules, const types::Book& types, const view::View& view, const events::ClusterShape& shape);

// Why `next` would lift a control of the rules in force, or enforce less than it says. Empty if there is no such sign.
Text lifted_control(const RuleSet& in_force, const RuleSet& next, const types::Book& types, const view::View& view,
                    const events::ClusterShape& shape);

}  // namespace indoubt::risk
