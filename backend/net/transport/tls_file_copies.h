// SPDX-License-Identifier: GPL-3.0-or-later
// gRPC's file watcher aborts the process when it reads an empty key or certificate, and trusts the system's CAs when it reads an empty CA
// file. A file is empty for a moment whenever `cp` or `scp` replaces it, so gRPC watches copies in memory that are never empty.
#pragma once
#include <string>

namespace indoubt::transport {

inline constexpr unsigned tls_reload_seconds = 1;

// Returns the path of a copy that follows the file until the process ends, or an empty path for an empty path. While the file is empty or
// unreadable, the copy holds a blank line, with which every handshake fails. Thread-safe.
std::string followed_copy(const std::string& path);

}  // namespace indoubt::transport
