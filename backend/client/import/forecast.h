// SPDX-License-Identifier: GPL-3.0-or-later
// Predicts how the participants will vote on the rows of an import plan, taken in the order of the file. The votes come from the
// participants' own ledger code, applied to a copy of the accounts. A balance that depends on an undecided payment is kept as a range, and
// a row that passes at only one end of the range is unknown.
//
// The preview shows the forecast. The import uses it to keep the file's order where that changes the result. Blocking; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"
#include "client/api/replies.h"
#include "client/import/import_plan.h"

namespace indoubt::workload {

struct Forecast {
    enum class Result : std::uint8_t { paid, rejected, unknown, held };
    Result result = Result::paid;
    events::Refusal refusal = events::Refusal::none;  // rejected: the cause; unknown: the possible cause
    Text reason;
    bool ordered = false;  // it uses an account whose funds or limits do not cover all rows in every order
    bool waits = false;    // it must not begin before the earlier ordered rows have finished
    // Rejected, and not to be submitted: until the abort arrives, its other bank would reserve funds or limits that later rows need.
    bool skipped = false;
};

// One entry for each row of the file. Rows that are not submitted keep the default. To those that are scheduled after `today`, only
// the risk rules apply.
std::vector<Forecast> forecast_rows(client::OperatorClient& client, const Plan& plan, const std::string& today);

}  // namespace indoubt::workload
