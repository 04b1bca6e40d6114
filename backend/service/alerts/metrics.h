// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's metrics in Prometheus' text format. Counters start with the process and never decrease. Thread-safe.
#pragma once
#include <string>

#include "service/alerts/alert_evaluator.h"

namespace indoubt::operators {

std::string metrics_text(Host& host, const rules::Totals& totals, const LagMonitor* lag = nullptr, AlertEvaluator* evaluator = nullptr);

}  // namespace indoubt::operators
