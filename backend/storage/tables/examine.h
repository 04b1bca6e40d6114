// SPDX-License-Identifier: GPL-3.0-or-later
// What a start finds out about a log before it changes a byte of it. SQLite folds a write-ahead log into whatever database it finds beside
// it, and both are spoilt where they do not belong together: an old copy was put back, and the newer file was left there. So the log is
// first read as it would be then, without a trace, and a refusal leaves every file as it was. Internal to storage/.
#pragma once
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/ports/ports.h"

namespace indoubt::storage {

struct Examined {
    bool read = false;    // false: it is new, or has to be migrated before its records can be read
    bool logged = false;  // a write-ahead log lies beside it: it was not closed
    ports::Recovered recovered;
    std::vector<std::string> remarks;
};
// `remembered`: the file beside the log knows that the database was made, and how far it went. Else, and where both are small, folding is
// tried on a copy.
base::Result<Examined> examine(const std::string& path, bool remembered);

// What the file beside a log remembers and the log does not show, in words; empty: nothing is wrong.
// A log that was made here and is gone or empty is no new node: its promises would be forgotten.
Text what_is_lost(const std::string& path, bool was_made);
Text what_is_older(const std::string& path, std::uint64_t last, std::uint64_t durable);
// Of a copy of running files: the file beside the log was copied after it, and knows more.
Text what_is_copied(const std::string& path, std::uint64_t last, std::uint64_t durable);

// What to do with files that are not whole; every message that speaks of them ends so.
Text put_back(const std::string& path);

}  // namespace indoubt::storage
