// SPDX-License-Identifier: GPL-3.0-or-later
// Examines a data directory from outside its daemon, with the checks of a start. It takes no lock and changes nothing. Blocking.
#pragma once
#include <filesystem>
#include <functional>

#include "cluster/examine/file_findings.h"
#include "events/clock_gap.h"

namespace indoubt::cluster {

// For a cluster in one process.
backup::DirectoryExamination examine_directory(const std::filesystem::path& data);

// The steps that a host shares. `examine_logs` runs only if the directory is usable, and no daemon runs there.
using ExamineLogs = std::function<void(const Site&, backup::DirectoryExamination&)>;
backup::DirectoryExamination examine_site(Site site, const ExamineLogs& examine_logs);
void add_clock_findings(const Site& site, const events::ClockCheck& check, rpcs::Findings& findings);

}  // namespace indoubt::cluster
