// SPDX-License-Identifier: GPL-3.0-or-later
// A search stops at the first violation, which may be two decisions that no participant has heard of yet. Whether the money then goes wrong
// depends on which messages arrive first.
#pragma once
#include <string>

namespace indoubt::simulation::explore {

// Appends up to two moves to a counterexample's scenario, after which the default moves change the total balance. The scenario stays as it
// is if it needs none, or if none are found.
std::string leading_to_wrong_balance(const std::string& scenario);

}  // namespace indoubt::simulation::explore
