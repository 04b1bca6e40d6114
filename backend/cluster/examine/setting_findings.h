// SPDX-License-Identifier: GPL-3.0-or-later
// The findings about the settings: files that cannot be loaded, and files and values that differ from what the logs say.
#pragma once
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "cluster/examine/file_findings.h"
#include "events/safeguard.h"

namespace indoubt::cluster {

struct LoggedSettings {
    std::function<std::optional<events::Safeguard>(const std::string& name)> newest;
    std::function<bool(const std::string& name)> is_in_review;  // in the running cluster
};

// `folder` holds the files. It is the data directory, or its gateway's folder.
void examine_setting_files(const Site& site, const std::filesystem::path& folder, const LoggedSettings& logged, rpcs::Findings& findings);
// For the time zone or the environment.
void add_value_finding(const Site& site, const events::Safeguard& logged, const Text& problem, rpcs::Findings& findings);
// For a stored configuration that cannot be read, or that does not fit the logs.
void add_configuration_finding(const Site& site, FindingKind kind, const Text& problem, rpcs::Findings& findings);

}  // namespace indoubt::cluster
