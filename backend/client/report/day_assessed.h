// SPDX-License-Identifier: GPL-3.0-or-later
// The payments behind a row of the daily report's sections on risk.
#pragma once
#include <cstdint>
#include <stop_token>
#include <vector>

#include "client/report/day.h"

namespace indoubt::report {

struct AssessedList {
    std::vector<summary::AssessedPayment> payments;  // the newest, newest first
    std::uint64_t matched = 0;
    view::CompleteUntil complete_until = {};
};

// It blocks, so it is not for a GUI's thread.
base::Result<AssessedList> read_assessed(client::OperatorClient& client, const CalendarDay& day, const summary::RiskSelection& selection,
                                         const std::stop_token& stop = {});

std::vector<Text> rule_texts(const events::Assessment& assessment);  // "large-amount +60"

}  // namespace indoubt::report
