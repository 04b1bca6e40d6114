// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/server.h"

#include "xa/databases/address.h"
#include "xa/databases/mariadb_server.h"
#include "xa/databases/postgres_server.h"

namespace indoubt::databases {

std::string_view name(Engine engine) {
    if (engine == Engine::postgresql) return "PostgreSQL";
    return engine == Engine::mariadb ? "MariaDB" : "MySQL";
}

std::string_view word(Resolution resolution) { return resolution == Resolution::commit ? "COMMIT" : "ROLLBACK"; }

std::vector<std::optional<Text>> Server::refuses_each(const std::vector<Branch>& branches) {
    std::vector<std::optional<Text>> reasons;
    reasons.reserve(branches.size());
    for (const Branch& branch : branches) reasons.push_back(refuses(branch));
    return reasons;
}

std::vector<Settled> Server::settle_each(const std::vector<Order>& orders) {
    std::vector<Settled> results;
    results.reserve(orders.size());
    for (const Order& order : orders) results.push_back(settle(order.branch, order.resolution));
    return results;
}

std::vector<Settled> Server::ended_each(const std::vector<Branch>& branches) {
    std::vector<Settled> results;
    results.reserve(branches.size());
    for (const Branch& branch : branches) results.push_back(ended(branch));
    return results;
}

Result<std::unique_ptr<Server>> open(const Opening& opening) {
    const auto engine = check(opening.uri);
    if (!engine) return engine.error();
    return *engine == Engine::postgresql ? PostgresServer::open(opening) : MariadbServer::open(opening);
}

}  // namespace indoubt::databases
