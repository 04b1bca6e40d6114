// SPDX-License-Identifier: GPL-3.0-or-later
// Payments, accounts and events as CSV rows, shared by the console's export and the command line's --csv. Dates, amounts and currencies
// have their own columns, ids and references are not shortened, and headers are the same in every language. Any thread.
#pragma once
#include <string>
#include <vector>

#include "base/csv_writer.h"
#include "events/event.h"
#include "view/fold/rows.h"
#include "view/fold/written_time.h"

namespace indoubt::view {

using base::CsvCells;

struct CsvLook {
    Zone zone = nullptr;                             // of its times; null: UTC
    bool masked = false;                             // account numbers
    std::string (*say)(const Text& text) = nullptr;  // translates sentences; null: English
};

// "2026-11-20T09:15:30.123+01:00"; empty for 0.
std::string iso_time(std::int64_t utc_ns, Zone zone);

CsvCells payment_heads();
CsvCells payment_cells(const Transaction& payment, const CsvLook& look);
// For a list of payments in every state. The columns of the leading row are followed by those of the whole payment.
CsvCells whole_payment_heads();
CsvCells whole_payment_cells(const Transaction& row, std::int64_t now_hlc, const CsvLook& look);
CsvCells account_heads();
CsvCells account_cells(const AccountRow& account, const CsvLook& look);
CsvCells event_heads();
CsvCells event_cells(const events::Event& event, const PaymentPtr& payment, const CsvLook& look);  // null: of no payment, or not known

}  // namespace indoubt::view
