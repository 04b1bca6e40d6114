// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the payments behind a risk total of the daily report, including those that never started and so are in no other list.
#pragma once
#include <vector>

#include "view/summary/source.h"

namespace indoubt::summary {

// The newest 500, newest first.
base::Result<std::vector<AssessedPayment>> list_assessed(Source& source, Span span, const RiskSelection& selection);

}  // namespace indoubt::summary
