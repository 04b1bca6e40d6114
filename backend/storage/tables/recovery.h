// SPDX-License-Identifier: GPL-3.0-or-later
// What a start reads: the last snapshot and every record after it, each checked. Nothing is half-loaded: a record that is
// missing, out of place or damaged ends it with DATA_LOSS, which names the last one that could be read. Internal to storage/.
#pragma once
#include <string>
#include <vector>

#include "engine/ports/ports.h"
#include "storage/tables/log_reader.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// For whoever only looks. Errors as of LogReader::open.
base::Result<Connection> open_log(const std::string& path, Connection::Mode mode);

base::Result<ports::Recovered> recover(Connection& connection, std::vector<std::string>& remarks);

// Records from..from+most-1 of one connection, checked alike.
base::Result<std::vector<events::Event>> read_records(Connection& connection, std::uint64_t from_lsn, std::size_t most);
// Every record from there on, undecoded, until `take` says false.
base::Result<> read_stored(Connection& connection, std::uint64_t from_lsn, const std::function<bool(const StoredRecord&)>& take);
base::Result<StoredSnapshot> read_snapshot(Connection& connection);

}  // namespace indoubt::storage
