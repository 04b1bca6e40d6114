// SPDX-License-Identifier: GPL-3.0-or-later
// Where a database server is, as people write it. It never holds a password: those stay in the databases' own files.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "xa/databases/server.h"
#include "xa/databases/tls_options.h"

namespace indoubt::databases {

// mariadb://[USER@][HOST[:PORT]][/DATABASE][?socket=PATH&defaults-file=PATH&group=NAME&ssl-mode=MODE...], or the same with mysql://. What
// is left out comes from the option files (option_files.h).
struct MariadbAddress {
    std::string user, host, database, socket, option_file, group;
    unsigned port = 0;
    TlsOptions tls;
};
Result<MariadbAddress> mariadb_address(const std::string& uri);

// The same for those who have named their servers elsewhere: a service of pg_service.conf; an option file of MariaDB, and its group.
std::string uri_of_service(const std::string& name);
std::string uri_of_option_file(const std::string& file, const std::string& group);
std::vector<std::string> known_services();  // as libpq finds them

std::string escaped(const std::string& text);  // for a part of a URI; slashes stay as they are
std::string unescaped(std::string_view text);  // a part of a URI: "%2F" is a slash

}  // namespace indoubt::databases
