// SPDX-License-Identifier: GPL-3.0-or-later
// All payments that match a filter, as a table for spreadsheets: those of the list and, behind them, all that only the cluster's logs know.
#pragma once
#include "feed/actions/csv_file.h"
#include "places/watch/payments_model.h"

namespace indoubt::console::watch {

// `filter`: the same question for the logs. `logs`: false where whatever matches is in the list.
feed::CsvTable paymentsTable(const feed::Context& context, const Predicate& matches, const QString& filter, bool logs);

}  // namespace indoubt::console::watch
