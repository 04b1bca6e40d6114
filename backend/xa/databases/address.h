// SPDX-License-Identifier: GPL-3.0-or-later
// The address of a database server, as users write it. It never holds a password: passwords stay in the databases' own files.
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

// URIs for servers that are configured elsewhere: a service in pg_service.conf, or a MariaDB option file and its group.
std::string uri_of_service(const std::string& name);
std::string uri_of_option_file(const std::string& file, const std::string& group);
std::vector<std::string> known_services();  // as libpq finds them

// Splits a PostgreSQL URI by its lists of hosts, addresses and ports, wherever they stand. An invalid URI is returned as it is.
std::vector<std::string> postgres_hosts(const std::string& uri);
// One address for each host that the address itself lists.
std::vector<std::string> split_hosts(const std::string& address);
// Appends a parameter, which overrides the earlier parts of a PostgreSQL URI.
std::string with_parameter(const std::string& uri, const std::string& name, const std::string& value);

std::string escaped(const std::string& text);  // for a part of a URI; slashes stay as they are

}  // namespace indoubt::databases
