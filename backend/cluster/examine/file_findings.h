// SPDX-License-Identifier: GPL-3.0-or-later
// The findings about a data directory as a whole, and about the files beside the logs. All of them are safe beside a running daemon.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "storage/backup/findings.h"
#include "view/fold/facts.h"

namespace indoubt::cluster {

using backup::FindingKind;
using backup::Site;

// False if a start would refuse the directory itself, so that its files need not be looked at.
bool examine_place(const Site& site, rpcs::Findings& findings);
// Compares a stopped directory with the machine's note. Returns the logs that are older, or nothing if a start would be refused.
std::optional<std::map<base::NodeId, Text>> examine_note(const Site& site, rpcs::Findings& findings);
void examine_permissions(const Site& site, rpcs::Findings& findings);
rpcs::Remedy permit_file(const std::string& path);
void examine_disk(const Site& site, rpcs::Findings& findings);
void add_disk_findings(const std::vector<view::NodeFacts>& nodes, rpcs::Findings& findings);
// For a node that may have its log open, and would not notice that the files are gone. One that `is_up` must have a write-ahead log.
void examine_open_log(const Site& site, base::NodeId node, bool is_up, rpcs::Findings& findings);

}  // namespace indoubt::cluster
