// SPDX-License-Identifier: GPL-3.0-or-later
// Compares a setting with what the logs say about it, for SettingsGuard and for `indoubtctl doctor`. Read-only.
#pragma once
#include <array>
#include <string>
#include <string_view>

#include "events/safeguard.h"

namespace indoubt::operators {

extern const std::array<std::string_view, 6> guarded_files;

std::string setting_digest(std::string_view name, std::string content);
std::string setting_file_digest(std::string_view name, const std::string& path);  // empty if the file cannot be read
// `value` is the digest of a file, or a value of the configuration.
bool matches_log(const std::string& value, const events::Safeguard& logged);
// Describes a setting that does not match. `path` is empty for a value of the configuration.
Text difference_text(const std::string& value, const events::Safeguard& logged, const std::string& path);

}  // namespace indoubt::operators
