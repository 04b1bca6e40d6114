// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the text of a configuration or of a cluster file without interpreting it.
#pragma once
#include <map>
#include <string>

namespace indoubt::hosts {

// The top-level values, as JSON. `json` must come from Configuration::json() or ClusterFile::json().
std::map<std::string, std::string> top_level_values(const std::string& json);
bool has_comments(const std::string& valid_file);

}  // namespace indoubt::hosts
