// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/verified_tls.h"

#include <libpq-fe.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <memory>

#include "base/strings.h"
#include "net/security/host_port.h"
#include "xa/databases/address.h"
#include "xa/databases/option_files.h"

namespace indoubt::databases {
namespace {

bool names_postgres(const std::string& address) { return address.starts_with("postgresql://") || address.starts_with("postgres://"); }

// libpq takes a name that begins with a slash or an at sign for a socket.
bool is_another_machine(std::string_view host) {
    return !host.empty() && !host.starts_with('/') && !host.starts_with('@') && !security::is_loopback(std::string(host));
}

// libpq merges the address with its service file and the environment only when it connects. An invalid option ends that before any I/O.
bool postgres_lacks_tls_mode(const std::string& address) {
    const char* const names[] = {"dbname", "channel_binding", nullptr};
    const char* const values[] = {address.c_str(), "invalid", nullptr};
    const std::unique_ptr<PGconn, decltype(&PQfinish)> connection(PQconnectStartParams(names, values, 1), PQfinish);
    const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> options(PQconninfo(connection.get()), PQconninfoFree);
    std::map<std::string, std::string> merged;
    for (const PQconninfoOption* option = options.get(); option && option->keyword; ++option)
        if (option->val) merged[option->keyword] = option->val;
    const bool is_stated = merged["sslmode"] != "prefer" || address.contains("sslmode=") || std::getenv("PGSSLMODE");
    return !is_stated &&
           std::ranges::any_of(base::split_at(merged[merged["hostaddr"].empty() ? "host" : "hostaddr"], ','), is_another_machine);
}

bool mariadb_lacks_tls_mode(const std::string& uri) {
    auto address = mariadb_address(uri);
    if (!address) return false;
    const auto options = read_option_files(address->option_file, address->group.empty() ? "indoubt" : address->group);
    if (!options) return false;
    address->tls.fill_from(options->tls);
    return !address->tls.mode && !address->tls.has_ca() && is_another_machine(address->host.empty() ? options->host : address->host);
}

}  // namespace

bool lacks_tls_mode(const std::string& address) {
    if (names_postgres(address)) return postgres_lacks_tls_mode(address);
    return (address.starts_with("mysql://") || address.starts_with("mariadb://")) &&
           std::ranges::any_of(split_hosts(address), mariadb_lacks_tls_mode);
}

std::string with_verified_tls(const std::string& address, const std::string& present) {
    if (address == present || !lacks_tls_mode(address)) return address;
    for (const char* mode : {"sslmode", "ssl-mode"})
        if (const std::string begin = with_parameter(address, mode, "");
            present.starts_with(begin) && !present.substr(begin.size()).contains('&'))
            return present;
    return names_postgres(address) ? with_parameter(address, "sslmode", "verify-full")
                                   : with_parameter(address, "ssl-mode", "VERIFY_IDENTITY");
}

}  // namespace indoubt::databases
