// SPDX-License-Identifier: GPL-3.0-or-later
// Parses one of the two journal files of Bitronix 2.1 and 3. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

namespace indoubt::databases {

struct BitronixRecord {
    // The values of javax.transaction.Status.
    enum class Status : std::uint8_t {
        active,
        marked_rollback,
        prepared,
        committed,
        rolled_back,
        unknown,
        no_transaction,
        preparing,
        committing,
        rolling_back
    };
    std::string_view global;  // the global transaction id; points into the parsed bytes
    Status status = Status::unknown;
    // It lies beyond the end that the header states, where Bitronix does not read: it is left over from before a rollover, or it was
    // being written, or the header is damaged.
    bool beyond_end = false;
};

struct BitronixJournal {
    std::vector<BitronixRecord> records;  // those that are whole and have the right checksum, also after a damaged one
    bool complete = false;                // the header is valid, and so is every record up to the end that it states
};

bool starts_like_bitronix_journal(std::string_view bytes);
BitronixJournal parse_bitronix_journal(std::string_view bytes);

}  // namespace indoubt::databases
