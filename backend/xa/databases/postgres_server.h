// SPDX-License-Identifier: GPL-3.0-or-later
// PostgreSQL: pg_prepared_xacts lists the branches of all its databases. Each is resolved from its own database, by its owner or a
// superuser.
//
// A session blocks DROP DATABASE of its database. So between calls, at most one connection stays open, to the maintenance database
// "postgres". An account that may not use that database reconnects for each call.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/postgres_connection.h"
#include "xa/databases/server.h"

namespace indoubt::databases {

class PostgresServer : public Server {
  public:
    static Result<std::unique_ptr<Server>> open(const Opening& opening);

    const About& about() const override { return m_about; }
    Result<Look> look() override;
    Result<Held> held(const Branch& branch) override;
    std::optional<Text> refuses(const Branch& branch) override { return refuses_each({branch}).front(); }
    Settled settle(const Branch& branch, Resolution resolution) override { return settle_each({{branch, resolution}}).front(); }
    Settled ended(const Branch& branch) override { return ended_each({branch}).front(); }
    std::string command(const Branch& branch, Resolution resolution) const override;
    std::vector<std::optional<Text>> refuses_each(const std::vector<Branch>& branches) override;
    std::vector<Settled> settle_each(const std::vector<Order>& orders) override;
    std::vector<Settled> ended_each(const std::vector<Branch>& branches) override;

  private:
    explicit PostgresServer(Opening opening) : m_opening(std::move(opening)) {}
    // The connection to that database (empty: the URI's), opened again if it was lost.
    Result<PostgresConnection*> connection(const std::string& database);
    Result<> read_about(PostgresConnection& server);
    // Fails unless this connection leads to that database of the server whose branches are listed.
    Result<> verify(PostgresConnection& server, const std::string& database);
    void move_to_maintenance_database();
    // Closes the connections that could block DROP DATABASE when a public call returns.
    struct Leave {
        PostgresServer& server;
        ~Leave();
    };
    Result<> add_tables(PostgresConnection& server, const Branch& branch, Held& held);

    struct Privileges {
        bool gone = false, takes_role = false;  // no longer prepared; resolving it needs the owner's role
        std::optional<Text> refusal = {};
    };
    std::vector<Privileges> rights(const std::vector<const Branch*>& branches);  // all of one database; it stays connected to that
    // A branch whose state has to be read back.
    struct Attempt {
        const Branch* branch = nullptr;
        Settled* result = nullptr;
        Resolution resolution = Resolution::rollback;
        int session = 0;            // that was asked to resolve it; 0: none was
        Text lost = {};             // why no answer came; empty: one came
        bool unreplicated = false;  // The wait for the synchronous standby may have ended early.
    };
    std::vector<Attempt> send(const std::vector<Attempt>& wanted);  // all of one database; returns those to read back
    void read_back(const std::vector<Attempt>& attempts);           // all of one database

    struct Open {
        std::string database;
        PostgresConnection connection;
    };
    Opening m_opening;
    std::string m_password;
    About m_about;
    std::string m_started, m_database;  // the start time of the server, and the real name of the URI's database
    bool m_may_move = true;             // the maintenance database has not refused this account
    // The connection to the maintenance database or the URI's, and the one to the database of the branch being inspected or resolved.
    std::optional<Open> m_watched, m_looked_at;
};

}  // namespace indoubt::databases
