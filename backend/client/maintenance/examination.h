// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of `indoubtctl doctor`. The calls block, and change nothing.
#pragma once
#include <string>

#include "client/api/operator_client.h"
#include "storage/backup/findings.h"
#include "storage/backup/verify.h"

namespace indoubt::maintenance {

base::Result<rpcs::Findings> examine_cluster(client::OperatorClient& client);
// Runs indoubtd, so that the program which would start on the directory checks it. An empty `data` is its default directory, and
// `cluster_file` is empty unless that belongs to a host. NOT_FOUND if there is nothing to examine.
base::Result<backup::DirectoryExamination> examine_directory(const std::string& data, const std::string& cluster_file);

// For a daemon that holds its directory, but does not answer.
void add_unreachable(const backup::Site& site, const base::Error& error, rpcs::Findings& findings);
// Adds what reading every record has found.
void add_verdict(const backup::Site& site, const backup::Verdict& verdict, rpcs::Findings& findings);

}  // namespace indoubt::maintenance
