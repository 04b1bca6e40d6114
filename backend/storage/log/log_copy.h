// SPDX-License-Identifier: GPL-3.0-or-later
// A node's log up to a moment, as a new file, and back. It is read while the node goes on writing, record by record, so neither the node
// nor memory feels how long it is. Blocks; any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <string>

#include "base/ids.h"
#include "base/result.h"

namespace indoubt::storage {

struct LogCopy {
    std::uint64_t last_lsn = 0;  // 0: the log had no record then, or none that can be read
    std::uint64_t snapshot_lsn = 0;
    base::Incarnation last_life = 0;  // that had begun by then
    std::string damage;               // why records are missing; empty: none is
    std::uint64_t written_lsn = 0;    // where some are: a record that the node had written
};
// Records later than `until_hlc` are left out; every other one is checked on its way. Of a damaged log the copy holds what can be read from
// its beginning on. `to` is new, for its owner only, and on disk when this returns. Errors: it cannot be written.
base::Result<LogCopy> copy_log(const std::string& from, std::int64_t until_hlc, const std::string& to,
                               const std::function<void(std::uint64_t records)>& progress);

// Of a copy that lives on beside its original: a number that the original's lives do not come to, so that no payment of both bears one XID.
// An XID has room for 2^24 lives; each copy of a copy takes at most a sixteenth of what is left.
base::Incarnation copied_life(base::Incarnation last_life, std::uint64_t random);

// Makes a file that copy_log wrote the log of a node: from now on its start knows how far it went, and begins lives after `last_life`.
// Where records are missing, that start finds it out: `last_lsn` is then one that the node had written, and the file may not be there at
// all.
base::Result<> adopt_log(const std::string& database, std::uint64_t last_lsn, base::Incarnation last_life);

}  // namespace indoubt::storage
