// SPDX-License-Identifier: GPL-3.0-or-later
// Predicts the verdicts on the rows of a payment file. Each row is assessed after the rows before it, as in the import.
#pragma once
#include <span>
#include <vector>

#include "events/risk_forecast.h"
#include "payments/risk/rule_set.h"

namespace indoubt::risk {

// A row that is not `counted` is a suspected duplicate. `committed_ns` is set for the rows that are due at once.
std::vector<events::RiskForecast> forecast_file(const RuleSet& rules, const History& history, std::span<const Observation> rows);

}  // namespace indoubt::risk
