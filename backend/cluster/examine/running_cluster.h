// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of a running cluster, which answer the RPC Examine. They block, and change nothing.
#pragma once
#include "cluster/examine/file_findings.h"
#include "cluster/node/members.h"
#include "cluster/repair/lost_records.h"

namespace indoubt::cluster {

void examine_one_process(operators::Host& host, const Members& members, const LostRecords& lost_records, rpcs::Findings& findings);
void examine_at_gateway(operators::Host& host, rpcs::Findings& findings);

}  // namespace indoubt::cluster
