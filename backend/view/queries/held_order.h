// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the order of causes stable on screen. Two causes with similar payment counts would otherwise swap every second, and be hard to read
// or click.
#pragma once
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

// Keeps the order of View::causes(), except that two causes of equal harm stay in their previous order until one clearly delays
// more payments.
void hold_order(const View& view, std::vector<Cause>& causes, const std::vector<Cause>& before);

}  // namespace indoubt::view
