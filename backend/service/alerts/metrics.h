// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster in Prometheus' text format. Counters begin with the process and never go back. Any thread.
#pragma once
#include <string>

#include "service/alerts/alert_evaluator.h"

namespace indoubt::operators {

std::string metrics_text(Host& host, const rules::Totals& totals, const LagMonitor* lag = nullptr, AlertEvaluator* evaluator = nullptr);

}  // namespace indoubt::operators
