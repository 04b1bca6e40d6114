// SPDX-License-Identifier: GPL-3.0-or-later
// Causes as somebody watches them. Two that hold up about as many payments would change places each second, and nobody could read or aim.
#pragma once
#include <vector>

#include "view/fold/view.h"

namespace indoubt::view {

// As View::causes() has them, but two keep the places that they had before, until one of them clearly holds up more.
void hold_order(std::vector<Cause>& causes, const std::vector<Cause>& before);

}  // namespace indoubt::view
