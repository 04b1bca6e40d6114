// SPDX-License-Identifier: GPL-3.0-or-later
// What the programs that start their own indoubtd need.
#pragma once
#include <filesystem>
#include <string>

namespace indoubt::maintenance {

// The indoubtd beside this program, or else the one on the PATH.
std::string daemon_path();

// The last line of a server's output, which says why it ended.
std::string last_output_line(const std::filesystem::path& output);

}  // namespace indoubt::maintenance
