// SPDX-License-Identifier: GPL-3.0-or-later
// Differences are operator notes, so the logs make them durable, audited, mirrored and backed up. The read model indexes these notes.
// The functions block. Those that write must run one at a time.
#pragma once
#include "payments/statements/statement.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

Result<statements::DifferenceList> differences_page(Host& host, const statements::DifferenceQuery& query);
Result<statements::Recorded> record_findings(Host& host, const statements::Findings& findings, const Requester& by);
Result<> resolve_differences(Host& host, const std::vector<std::string>& ids, const Requester& by);

}  // namespace indoubt::operators
