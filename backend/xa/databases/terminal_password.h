// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a password at the terminal that this program was started from. Blocks until somebody has answered.
#pragma once
#include <optional>
#include <string>

namespace indoubt::databases {

// Nothing: there is no terminal, this program is in its background, or the answer is empty.
std::optional<std::string> terminal_password(const std::string& whose);

}  // namespace indoubt::databases
