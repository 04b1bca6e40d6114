// SPDX-License-Identifier: GPL-3.0-or-later
// Gives MariaDB's client library the TLS modes of MySQL's client, which it does not have itself.
#pragma once
#include "base/result.h"
#include "xa/databases/tls_options.h"

struct st_mysql;  // NOLINT(readability-identifier-naming): the client library's name

namespace indoubt::databases {

// Call it before connecting, and keep `tls` until the connection is made. INVALID_ARGUMENT: the options or their files.
base::Result<> use_tls(st_mysql* connection, TlsOptions& tls);

}  // namespace indoubt::databases
