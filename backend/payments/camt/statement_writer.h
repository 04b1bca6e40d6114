// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the statement of one day as camt.053 or CSV.
#pragma once
#include <string>
#include <string_view>

#include "base/csv_writer.h"
#include "payments/statements/statement.h"

namespace indoubt::camt {

// An XID is too long for the reference elements, so it follows this prefix in AddtlTxInf.
inline constexpr std::string_view xid_prefix = "XID ";

// `version` is 2, 4 or 8. Texts are cut to the lengths of the schema. It fails only if an amount has more digits than the schema allows.
base::Result<std::string> statement_xml(const statements::LedgerStatement& statement, int version, std::int64_t now_ns);
std::string statement_csv(const statements::Statement& statement, const base::CsvStyle& style);

// The account number as statement_xml() writes it.
std::string written_account(std::string_view name);

}  // namespace indoubt::camt
