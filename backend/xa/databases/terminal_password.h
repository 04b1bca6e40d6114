// SPDX-License-Identifier: GPL-3.0-or-later
// Prompts for a password on the controlling terminal. Blocks until the user has answered.
#pragma once
#include <optional>
#include <string>

namespace indoubt::databases {

// Empty if there is no terminal, the program runs in the background, or the answer is empty.
std::optional<std::string> terminal_password(const std::string& whose);

}  // namespace indoubt::databases
