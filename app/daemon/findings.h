// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of `indoubtctl doctor` about the daemon's own data directory.
#pragma once
#include <filesystem>
#include <string>

#include "storage/backup/findings.h"

namespace indoubt {

// `cluster_file` is empty unless this is a host. An empty `data` is then the directory `data` beside that file.
backup::DirectoryExamination examine_own_directory(const std::filesystem::path& data, const std::string& cluster_file);
// For a refused start. Empty if the directory is not the cause, or if another daemon runs there.
std::string findings_after_refusal(const std::filesystem::path& data, const std::string& cluster_file);

}  // namespace indoubt
