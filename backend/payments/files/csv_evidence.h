// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises ignored columns and titles that change what a row means. No vocabulary is complete, so other columns are judged by
// their values (unknown_columns.h). Pure functions.
#pragma once
#include <string_view>

#include "payments/files/ignored_parts.h"

namespace indoubt::workload {

// An empty cell means "pay" under all of these but an approval.
enum class StatusKind : std::uint8_t {
    none,
    status,     // "Status", "Document type"
    approval,   // "Approved", "Pay?"
    signature,  // "Approved by", "Approval date"
    objection,  // "On hold", "Disputed"
};
StatusKind status_kind(std::string_view column);
// Whether this value shows that its column is a status, whatever the column's name is.
bool is_status_value(std::string_view cell);
bool is_approval(std::string_view cell);  // "Approved"
bool means_pay(StatusKind kind, std::string_view cell);

bool names_net_amount(std::string_view column);  // "Take home", "After discount"
bool names_vat(std::string_view column);
bool names_gross_amount(std::string_view column);  // "Gross pay", "Salary"

IgnoredPart::Doubt unit_in_title(std::string_view title);
bool is_unit(std::string_view cell);             // "cents"
bool names_other_unit(std::string_view column);  // "amount_cents", "Amount (GBp)"
inline Text other_unit_text(std::string_view written) { return msg("\"%1\" may mean another unit, such as cents or pence", written); }
bool says_yes_or_no(std::string_view cell);

}  // namespace indoubt::workload
