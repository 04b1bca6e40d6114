// SPDX-License-Identifier: GPL-3.0-or-later
// The prepared transactions in the output of SHOW ENGINE INNODB STATUS. Unlike information_schema.innodb_trx, that output is always
// current and says which transactions are prepared. Neither of them shows a transaction's XID.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace indoubt::databases {

struct InnodbTransaction {
    std::uint64_t connection = 0;  // 0: it is detached
    std::int64_t seconds = 0;      // since it began, or since the server started; up to a second too many or too few
    std::uint64_t changed_rows = 0;
};

struct InnodbStatus {
    std::map<std::uint64_t, InnodbTransaction> prepared;  // by transaction id
    std::uint64_t row_locks = 0;                          // of all transactions
    bool truncated = false;                               // the server cuts the output at 1 MB, which is about 7,000 transactions
};

InnodbStatus parse_innodb_status(std::string_view output);

}  // namespace indoubt::databases
