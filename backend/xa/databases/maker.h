// SPDX-License-Identifier: GPL-3.0-or-later
// Identifies the transaction manager of a prepared branch from the format of its id. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "xa/databases/xa_id.h"

namespace indoubt::databases {

enum class Manager : std::uint8_t {
    unknown,
    narayana,
    atomikos,
    bitronix,
    seata,
    sqlalchemy,
    npgsql,
    citus,
    postgres_fdw_plus,
    subscription,
    websphere,
    msdtc,
    weblogic,
    pgdog,
    flink,
    seatunnel,
    indoubt,
    dtm
};
std::string_view name(Manager manager);  // "Narayana (WildFly, Quarkus)"; unknown: empty
std::string_view word(Manager manager);  // "narayana", for filters and JSON
// The name of a manager in a list of nodes.
std::string_view node_name(Manager manager);
Manager manager_of_node(std::string_view name);  // the inverse; unknown for any other name

struct Maker {
    Manager manager = Manager::unknown;
    std::string instance = {};  // as the manager names itself: a node name or an address; empty: not in the id
    // Equal for all branches of one global transaction, on any server. If their ids do not link them, it is unique to the branch.
    std::string group = {};
    bool alone = false;           // other branches of the transaction cannot be found by their ids
    std::int64_t made_ms = 0;     // when the global transaction began, by its manager's clock, ms since 1970; 0: the id does not say
    std::string global = {};      // the global transaction's id, for display
    std::string record = {};      // Narayana: the name of the file that holds its decision
    bool leave_alone = false;     // another system resolves it automatically, and fails if it is resolved externally
    std::string branch_uid = {};  // Narayana: this branch's Uid, like `record`; Flink, SeaTunnel: its id as their logs print it
};

// A branch as a PostgreSQL server lists it, and as a MariaDB server does.
Maker maker_of_gid(std::string_view gid);
Maker maker_of(const XaId& id);
// Recovers what Maker::global says about a transaction of Narayana or Atomikos.
Maker maker_of_name(Manager manager, const std::string& global);

// Whether `typed` is this transaction's global id, as Indoubt or its manager prints it. For Narayana, it may also be the Uid of this
// branch, or a pasted log line that contains either Uid.
bool is_named(const Maker& maker, std::string_view typed);
// Two different transactions are namesakes if this is the same for both and not empty, for example PostgreSQL's gid x and MySQL's 'x'.
// They may be parts of the same work, but their ids do not prove it.
std::string_view plain_name(const Maker& maker);

// Whether this manager never gives two transactions the same id. Citus, for example, restarts its numbers with the server.
bool has_unique_ids(Manager manager);

}  // namespace indoubt::databases
