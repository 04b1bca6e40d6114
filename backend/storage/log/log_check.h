// SPDX-License-Identifier: GPL-3.0-or-later
// What a start checks in a node's files before it changes them. `indoubtctl doctor` runs the same checks. No process may have the log open.
#pragma once
#include <optional>
#include <string>

#include "storage/log/sqlite_log.h"

namespace indoubt::storage {

class FileLock;
struct Examined;

// Fills `remembered`, `copied`, `relocated` and `missing` of `found`. A write-ahead log is tried on a copy, whose path is `trial`.
// Errors: DATA_LOSS if the files are damaged, or if they lack records and the loss is not accepted; those of SqliteLog::open.
base::Result<Examined> check_log(const std::string& path, const FileLock& lock, bool accept_loss, const std::string& trial,
                                 OpenedLog& found);
// Passes if `what` is empty. An accepted loss is noted in `found`, and any other is an error.
base::Result<> check_no_loss(const Text& what, const std::string& path, const FileLock& lock, bool accept_loss, OpenedLog& found);

// What opening the log would find, with a null `log`. Nothing if it must be migrated before it can be read. It takes no lock, and
// neither changes nor creates a file in the log's directory.
base::Result<std::optional<OpenedLog>> inspect_log(const std::string& path);

}  // namespace indoubt::storage
