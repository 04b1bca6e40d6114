// SPDX-License-Identifier: GPL-3.0-or-later
// MariaDB and MySQL: XA RECOVER lists the branches, and any account may resolve those that are detached from their connection.
//
// Both servers answer OK and do nothing if the connection that holds a branch was reset, as pools do it. The branch leaves the list and
// keeps its locks; it is listed again after a restart (MariaDB) or when that connection ends (MySQL). So a branch is resolved only if no
// connection can be holding it, and afterwards the transactions that have really ended are counted.
//
// mariadb_server.cpp connects and lists, mariadb_locks.cpp reports locks and waiters, and mariadb_resolve.cpp resolves.
#pragma once
#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "xa/databases/innodb_status.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/server.h"
#include "xa/databases/wait_queue.h"

namespace indoubt::databases {

class MariadbServer : public Server {
  public:
    static Result<std::unique_ptr<Server>> open(const Opening& opening);

    const About& about() const override { return m_about; }
    Result<Look> look() override;
    Result<Held> held(const Branch& branch) override;
    std::optional<Text> refuses(const Branch& branch) override { return refuses_each({branch}).front(); }
    Settled settle(const Branch& branch, Resolution resolution) override { return settle_each({{branch, resolution}}).front(); }
    Settled ended(const Branch& branch) override;
    std::string command(const Branch& branch, Resolution resolution) const override;
    std::vector<std::optional<Text>> refuses_each(const std::vector<Branch>& branches) override;
    std::vector<Settled> settle_each(const std::vector<Order>& orders) override;

  private:
    explicit MariadbServer(Opening opening) : m_opening(std::move(opening)) {}
    bool is_mysql() const { return m_about.engine == Engine::mysql; }
    Result<> connect();
    Result<> read_about();
    Result<Rows> ask(const std::string& query);
    Result<std::string> ask_value(const std::string& query, std::size_t column = 0);  // of the first row; empty: there is none
    Result<Rows> ask_innodb(const std::string& query);  // of information_schema's tables of transactions and locks
    Text needs_process() const;
    Text needs_replication_client() const;
    Result<bool> replicates();                   // PERMISSION_DENIED: the account may not ask
    Result<bool> looks_like_replica();           // without that privilege
    Result<std::vector<std::string>> recover();  // each branch as Branch::listed
    // If the result is `truncated`, it may include attached transactions that are not prepared, unless the detached ones account for all
    // `branches`.
    Result<InnodbStatus> transactions(std::size_t branches = std::numeric_limits<std::size_t>::max());
    Result<std::int64_t> clock_ms();
    Result<std::int64_t> least_age_ms(std::size_t branches);
    Result<Look> read_look();

    // What performance_schema knows about the connection that prepared a branch.
    struct Preparer {
        std::string global, branch;  // as it prints them
        std::uint64_t connection = 0, thread = 0, event = 0;
        bool prepared(const Branch& listed) const;
    };
    Result<std::vector<Preparer>> preparers();  // empty if performance_schema is off or may not be read
    struct Candidates {
        std::set<std::uint64_t> transactions;
        bool exact = false;  // they belong to the branch, and not possibly to other ones
    };
    Result<Candidates> transactions_of(const Branch& branch, const InnodbStatus& status, bool with_locks);
    Result<> add_mysql_locks(const Candidates& own, Held& held, std::vector<Wait>& waits);
    Result<> add_mariadb_locks(const Candidates& own, Held& held, std::vector<Wait>& waits);

    // A prepared transaction that stays attached to a connection.
    struct Holder {
        std::uint64_t transaction = 0, connection = 0;
        std::string user, host;
        std::int64_t began_after_ms = 0;
        std::optional<Preparer> preparer = {};
    };
    // The state of the server before branches are resolved.
    struct Before {
        std::set<std::string> listed;
        std::set<std::string> steady;  // listed both before and after `status` was read
        InnodbStatus status;
        std::vector<Holder> holders;
        bool never_reset = false;  // the server's counters show that none of the holders has been reset
        std::size_t detached = 0;  // transactions
        std::string identity;
    };
    Result<> check_writable_primary();
    Result<std::vector<Holder>> lasting_holders(InnodbStatus& status);
    Result<bool> nothing_was_reset(std::int64_t seconds);
    Result<Before> look_before();
    std::optional<Text> obstacle(const Branch& branch, const Before& before) const;
    // Corrects the results of the orders that the server answered with OK.
    void verify(const std::vector<Order>& orders, const std::vector<std::size_t>& accepted, const std::set<std::string>& discarded,
                const Before& before, std::vector<Settled>& results);
    std::optional<Text> not_durable();
    Settled read_back(const Branch& branch, const Text& lost, const std::string& session);

    Opening m_opening;
    std::string m_password;
    std::string m_account;  // the connected account, as a GRANT names it
    About m_about;
    std::optional<MariadbConnection> m_connection;
    bool m_may_monitor = true;  // replication
    bool m_may_flush = true;    // InnoDB's log
    std::uint64_t m_innodb_reads = 0;
    std::chrono::steady_clock::time_point m_innodb_read;
};

}  // namespace indoubt::databases
