// SPDX-License-Identifier: GPL-3.0-or-later
// `indoubtctl report day --list`: the payments behind a row on risk.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "client/report/day.h"

namespace indoubt::cli {

void list_day_row(Context& context, client::OperatorClient& client, const report::DayReport& day, const std::string& key);

}  // namespace indoubt::cli
