// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of a running cluster, which answer the RPC Examine. They block, and change nothing.
#pragma once
#include "cluster/examine/file_findings.h"
#include "cluster/node/members.h"
#include "cluster/repair/lost_records.h"

namespace indoubt::cluster {

void examine_one_process(operators::Host& host, const Members& members, const LostRecords& lost_records, rpcs::Findings& findings);
// The `database` of each node must be the path on its own host, and not that of its mirror, because the remedies replace those files.
void examine_at_gateway(operators::Host& host, const std::vector<view::NodeFacts>& nodes, rpcs::Findings& findings);

}  // namespace indoubt::cluster
