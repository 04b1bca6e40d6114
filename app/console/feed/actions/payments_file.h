// SPDX-License-Identifier: GPL-3.0-or-later
// All payments that match a filter, as a table for spreadsheets. The rows are streamed from the service as the file is written.
#pragma once
#include <QPushButton>
#include <QString>

#include "feed/actions/csv_file.h"
#include "view/filter/payment_query.h"

namespace indoubt::console::feed {

// Payments in `first` precede the others, in that order. The service cannot sort by cause.
CsvTable paymentsTable(const Context& context, const QString& filter, view::PaymentOrder order = {},
                       const std::vector<base::Xid>& first = {}, view::Scope scope = view::Scope::payments);
void askToExportPayments(const Context& context, QWidget* parent, const std::function<CsvTable()>& table);

// The command with this id presses the button of the list that is shown, so it cannot export a hidden one.
inline constexpr const char* export_payments_id = "payments.export";
QPushButton* exportPaymentsButton(const Context& context, QWidget* parent, const std::function<CsvTable()>& table);

}  // namespace indoubt::console::feed
