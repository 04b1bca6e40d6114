// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the bank of an account that was opened without one, from the banks that the payments in the log name for it. It uses the indexes of
// archive.h and works in steps, so that an account with a long history blocks no other query. Internal to storage/.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "storage/tables/index_file.h"

namespace indoubt::storage {

struct NamedBanks {
    std::vector<std::string> banks;  // each once (base::bank_code), in the order in which payments named them
    std::uint64_t last_lsn = 0;      // continue after this record
    bool complete = false;           // no records are left
};
// Searches at most `most` records after `after_lsn`, and ignores payments that were rolled back. `own` is the participant's own bank.
// Consoles use it as a default, so it counts only in payments that came from a file.
base::Result<NamedBanks> banks_named(IndexFile& index, Connection& log, std::string_view account, std::uint64_t after_lsn, std::size_t most,
                                     std::string_view own);

}  // namespace indoubt::storage
