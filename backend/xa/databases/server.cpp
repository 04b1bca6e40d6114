// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/server.h"

#include "xa/databases/address.h"
#include "xa/databases/mariadb_server.h"
#include "xa/databases/postgres_server.h"

namespace indoubt::databases {

std::string_view name(Engine engine) { return engine == Engine::postgresql ? "PostgreSQL" : "MariaDB"; }
std::string_view word(Resolution resolution) { return resolution == Resolution::commit ? "COMMIT" : "ROLLBACK"; }

Result<std::unique_ptr<Server>> open(const Opening& opening) {
    const auto engine = check(opening.uri);
    if (!engine) return engine.error();
    return *engine == Engine::postgresql ? PostgresServer::open(opening) : MariadbServer::open(opening);
}

}  // namespace indoubt::databases
