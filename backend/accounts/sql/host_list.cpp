// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/host_list.h"

#include <algorithm>

#include "xa/databases/address.h"

namespace indoubt::sql {

Result<std::unique_ptr<Session>> connect_to_primary(const adapter::Settings& settings, databases::Engine engine, bool install,
                                                    std::size_t& host) {
    constexpr int silent_host_ms = 2000;  // libpq's minimum
    const auto addresses = databases::split_hosts(settings.address);
    databases::Opening opening{{}, static_cast<int>(settings.call_timeout_ms)};
    if (addresses.size() > 1 || settings.address.find(',') != std::string::npos)
        opening.connect_timeout_ms = std::min(opening.timeout_ms, silent_host_ms);
    std::vector<Text> failures(addresses.size());
    for (std::size_t tried = 0; tried < addresses.size(); ++tried, ++host) {
        host %= addresses.size();
        opening.uri = addresses[host];
        auto session = (engine == databases::Engine::postgresql ? connect_postgres : connect_mysql)(opening, settings, install);
        if (session && !(*session)->is_read_only()) return session;
        if (engine == databases::Engine::postgresql && (session || session.error().code == base::ErrorCode::failed_precondition)) {
            // A service file or PGHOST may list further hosts, which only libpq knows.
            opening.uri = databases::with_parameter(opening.uri, "target_session_attrs", "read-write");
            if (auto primary = connect_postgres(opening, settings, install)) return primary;
        }
        if (addresses.size() == 1) return session;
        const Text why = session ? msg("the database is read-only; connect to the primary or turn off %1", "default_transaction_read_only")
                                 : session.error().message;
        failures[host] = msg("host %1: %2", host + 1, why);
    }
    return base::unavailable(base::join(failures));
}

}  // namespace indoubt::sql
