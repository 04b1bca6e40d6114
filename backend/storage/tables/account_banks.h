// SPDX-License-Identifier: GPL-3.0-or-later
// Whose an account is that was opened without a bank: the bank that the payments in the log name for it. Through the indexes of
// archive.h, in steps, so that an account with a long history holds up nobody. Internal to storage/.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

struct NamedBanks {
    std::vector<std::string> banks;  // each once (base::bank_code), in the order in which payments named them
    std::uint64_t last_lsn = 0;      // go on behind it
    bool complete = false;           // that was all
};
// In at most `most` records behind `after_lsn`. Payments that were undone name nobody. `own`: the participant's own bank; consoles write
// it for want of a better one, so it counts only in payments that came in a file.
base::Result<NamedBanks> banks_named(Connection& connection, std::string_view account, std::uint64_t after_lsn, std::size_t most,
                                     std::string_view own);

}  // namespace indoubt::storage
