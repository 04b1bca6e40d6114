// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the option files (my.cnf) of MariaDB and MySQL clients. The client library could read them itself, but it ignores ssl-mode, reads
// a bare ssl-verify-server-cert as "off", and lets a file override the options of the URI.
#pragma once
#include <string>

#include "base/result.h"
#include "xa/databases/tls_options.h"

namespace indoubt::databases {

struct ClientOptions {
    TlsOptions tls;
    std::string host;
    std::string others;  // the remaining lines of the groups that apply, for the client library; they can hold a password
};

// `file` empty: the standard files. The groups are [client], [client-server], [client-mariadb] and `group`. A missing file is skipped.
base::Result<ClientOptions> read_option_files(const std::string& file, const std::string& group);

}  // namespace indoubt::databases
