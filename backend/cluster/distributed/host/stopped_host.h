// SPDX-License-Identifier: GPL-3.0-or-later
// Examines the data directory of one host from outside its daemon, with the checks of its start. It changes nothing, and asks the other
// hosts once for their time and for how far the logs went. Blocking.
#pragma once
#include <filesystem>

#include "net/hosts/cluster_file.h"
#include "storage/backup/findings.h"

namespace indoubt::cluster {

// `path` is the one from which `file` was read.
backup::DirectoryExamination examine_host(const hosts::ClusterFile& file, const std::filesystem::path& path,
                                          const std::filesystem::path& data);

}  // namespace indoubt::cluster
