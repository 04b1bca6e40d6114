// SPDX-License-Identifier: GPL-3.0-or-later
// Suggested alert rules that suit any workload. None is enabled by default: an operator tests one against the history and then saves it.
#pragma once
#include <vector>

#include "alerts/rules/rule.h"

namespace indoubt::rules {

std::vector<Rule> suggested();
// Omits suggestions that a saved rule already covers: one with the same name, or with the same measure over all payments at any threshold.
std::vector<Rule> suggested_beside(const std::vector<Rule>& kept);

}  // namespace indoubt::rules
