// SPDX-License-Identifier: GPL-3.0-or-later
// Rules that make sense at once, whatever is paid. No cluster has them by itself: somebody tries one on the past, and keeps it.
#pragma once
#include <vector>

#include "alerts/rules/rule.h"

namespace indoubt::rules {

std::vector<Rule> suggested();
// Without those that a kept rule stands for: one that measures the same of all payments, whatever its limit, or has the same name.
std::vector<Rule> suggested_beside(const std::vector<Rule>& kept);

}  // namespace indoubt::rules
