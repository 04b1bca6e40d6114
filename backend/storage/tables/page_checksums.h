// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a database in which every page ends with a checksum, so that reading a changed page fails with SQLITE_CORRUPT. SQLite checks only
// the structure of a page, and a damaged index would otherwise omit rows without an error. The write-ahead log has SQLite's own checksums.
//
// The method is that of SQLite's cksumvfs extension, which Debian does not ship. A page that was written without it counts as damaged, so
// it suits only files that can be rebuilt. Any thread; internal to storage/.
#pragma once
#include <string>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

base::Result<Connection> open_with_checksums(const std::string& path, Connection::Mode mode);

}  // namespace indoubt::storage
