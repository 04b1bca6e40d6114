// SPDX-License-Identifier: GPL-3.0-or-later
// The stepper without a lesson. Its settings are the name of the lesson in an address: "blank/PROTOCOL/PARTICIPANTS/FAULTS/COOPERATIVE".
#pragma once
#include "lessons/classroom/controls.h"

namespace indoubt::lessons {

std::string blank_stepper_menu(const Controls& out);
std::optional<Player> open_blank_stepper(const std::string& name, const Controls& out);  // None: it is no such name.

}  // namespace indoubt::lessons
