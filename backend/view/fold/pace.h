// SPDX-License-Identifier: GPL-3.0-or-later
// Include from backend/view/*.cpp only.
#pragma once
#include <string>

#include "view/fold/state.h"

namespace indoubt::view {

std::string pace_text(const Spell& spell);  // "payments take 1.2 s, usually 5 ms"; empty: it has not been told by their pace

}  // namespace indoubt::view
