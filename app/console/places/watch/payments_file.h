// SPDX-License-Identifier: GPL-3.0-or-later
// All payments that match a filter, as a table for spreadsheets. The rows are streamed from the service as the file is written.
#pragma once
#include <QString>

#include "feed/actions/csv_file.h"
#include "view/filter/payment_query.h"

namespace indoubt::console::watch {

// Payments in `first` precede the others, in that order. The service cannot sort by cause.
feed::CsvTable paymentsTable(const feed::Context& context, const QString& filter, view::PaymentOrder order = {},
                             const std::vector<base::Xid>& first = {});

}  // namespace indoubt::console::watch
