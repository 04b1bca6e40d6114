// SPDX-License-Identifier: GPL-3.0-or-later
// A database server that may hold prepared branches. The interface lists them, reports what each one blocks, and resolves them. There is
// one implementation for PostgreSQL (postgres_server.h), and one for MariaDB and MySQL (mariadb_server.h).
//
// Threads: one at a time. Every call blocks, up to the timeout that the server was opened with.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "xa/databases/maker.h"

namespace indoubt::databases {

using base::Result;

enum class Engine : std::uint8_t { postgresql, mariadb, mysql };
std::string_view name(Engine engine);  // "PostgreSQL"

enum class Resolution : std::uint8_t { commit, rollback };
std::string_view word(Resolution resolution);  // "COMMIT", "ROLLBACK"

// A branch as its server lists it.
struct Branch {
    std::string listed;  // PostgreSQL: the gid; MariaDB and MySQL: the XID as XA COMMIT takes it
    Maker maker;
    std::string database, owner;   // PostgreSQL only: branches of MariaDB and MySQL have neither
    std::int64_t prepared_ms = 0;  // since 1970, by the server's clock; 0: MariaDB and MySQL do not keep it
    // PostgreSQL: its transaction id, as 64 bits so that it never repeats; and the number of transactions begun since, whose dead rows
    // VACUUM has to keep.
    std::uint64_t transaction = 0, horizon_age = 0;
    // Without prepared_ms: the server shows that the branch existed at this time, by the server's clock (Look::now_ms). 0: no bound.
    std::int64_t prepared_by_ms = 0;
};

// The result of polling a server with one cheap query.
struct Look {
    bool replica = false;
    std::int64_t now_ms = 0;  // the server's clock
    std::vector<Branch> branches;
};

struct About {
    Engine engine = Engine::postgresql;
    std::string version;         // "15.18"
    std::string identity;        // independent of the address used; empty: not reported
    std::vector<Text> warnings;  // known bugs of this version, and missing settings and privileges
    std::string running = {};    // identifies this instance, whatever the address; its replicas have other values
    std::string tls = {};        // the protocol that encrypts the connection, such as "TLSv1.3"; empty: it is not encrypted
};

// What a branch has locked, and who waits for it.
struct Held {
    struct Table {
        std::string name, mode;
        std::optional<std::uint64_t> rows;  // existing rows that it has changed or locked; empty: unknown, and `missing` may say why
    };
    struct Waiter {
        std::string session, user, query;
        std::optional<std::int64_t> waits_ms;  // empty: no privilege to see it
        std::string behind = {};               // the waiting session that it is queued behind; empty: it waits for the branch itself
    };
    // Sessions of the branch's owner or, as MariaDB and MySQL do not know the owner, all other sessions. Its manager may be among them and
    // still be working on it.
    struct Session {
        std::string user, program, from;  // program: PostgreSQL only; from: empty if that may not be read
        std::uint64_t count = 0;
    };
    bool known = true;  // false: its locks and waiters cannot be determined
    std::vector<Table> tables;
    std::vector<Waiter> waiters;
    std::vector<Session> connected;
    std::vector<Text> missing;                       // what could not be determined, and the grant that would help
    std::vector<std::string> advisory_locks = {};    // PostgreSQL: their keys, as "42" or "1, 2"
    std::optional<std::uint64_t> changed_rows = {};  // MariaDB and MySQL: inserted, updated or deleted in all tables; empty: unknown
};

struct Settled {
    enum class End : std::uint8_t {
        done,     // verified: the server's outcome is `way`
        before,   // it was already resolved, as `way` if the server knows
        refused,  // it is still prepared
        hidden,   // MariaDB said OK and did nothing: its locks stay, and it is listed again only after the server's next restart
        unknown,  // the answer was lost and could not be read back
    } end = End::unknown;
    std::optional<Resolution> resolution = {};
    Text text = {};       // the server's evidence, or the reason for the failure
    bool in_use = false;  // for refused: its application still has it, and may resolve it
};

struct Order {
    Branch branch;
    Resolution resolution = Resolution::rollback;
};

class Server {
  public:
    virtual ~Server() = default;
    virtual const About& about() const = 0;
    virtual Result<Look> look() = 0;
    virtual Result<Held> held(const Branch& branch) = 0;
    // Why the server would not resolve that branch now: missing privileges, or a connection that still holds it. Empty if no obstacle is
    // known.
    virtual std::optional<Text> refuses(const Branch& branch) = 0;
    // Resolves the branch that was listed, and never a newer one with the same name. Then reads back the result.
    virtual Settled settle(const Branch& branch, Resolution resolution) = 0;
    // for a branch that is no longer listed: `before`, with the outcome if the server knows it
    virtual Settled ended(const Branch& branch) = 0;
    // the command that resolves it in the server's own client
    virtual std::string command(const Branch& branch, Resolution resolution) const = 0;

    // The same for many branches, with one result for each, in order. A single call reads the server's whole list, whereas these read it a
    // fixed number of times, so use them for more than a few branches. The timeout applies to each statement.
    virtual std::vector<std::optional<Text>> refuses_each(const std::vector<Branch>& branches);
    virtual std::vector<Settled> settle_each(const std::vector<Order>& orders);
    virtual std::vector<Settled> ended_each(const std::vector<Branch>& branches);
};

// Called when a server requires a password that no file holds. The password stays in memory as long as the server is attached.
using Password = std::function<std::optional<std::string>(const std::string& user_and_server)>;

struct Opening {
    std::string uri;         // postgresql://... as libpq has it; mariadb://... or mysql://..., see address.h. Without a password
    int timeout_ms = 5'000;  // of each call
    Password password = {};  // if unset, the password typed earlier for this address is used (typed_passwords.h)
    int connect_timeout_ms = timeout_ms;  // for each host
};
// INVALID_ARGUMENT: the URI; UNAUTHENTICATED, PERMISSION_DENIED, UNAVAILABLE: as the server says.
Result<std::unique_ptr<Server>> open(const Opening& opening);
// Whether it can be kept in a file: it names a server and holds no password. Only the server itself can tell MariaDB from
// MySQL (About::engine), so both schemes give Engine::mariadb here.
Result<Engine> check(const std::string& uri);

}  // namespace indoubt::databases
