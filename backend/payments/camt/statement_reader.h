// SPDX-License-Identifier: GPL-3.0-or-later
// Reads camt.053 in any version. resources/docs/reference/statement-files.md lists the variants that it accepts.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "payments/statements/statement.h"

namespace indoubt::camt {

struct BankStatement {
    statements::Statement statement;
    std::size_t unbooked = 0;  // entries that were left out, because they are pending or only for information
};

struct StatementFile {
    std::string name, bytes;
};

// Joins the files' statements in that currency whose account is `wanted`. They must add up, and follow each other without a gap.
// NOT_FOUND names the accounts that the files have instead. An error in one file names it and the line.
base::Result<BankStatement> read_statement(const std::vector<StatementFile>& files, base::Currency currency,
                                           const std::function<bool(const std::string&)>& wanted);

}  // namespace indoubt::camt
