// SPDX-License-Identifier: GPL-3.0-or-later
// PostgreSQL: pg_prepared_xacts lists the branches of all its databases. Each is settled from its own database, by its owner or a
// superuser.
#pragma once
#include <optional>
#include <string>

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
    std::optional<Text> refuses(const Branch& branch) override;
    Settled settle(const Branch& branch, Resolution resolution) override;
    Settled ended(const Branch& branch) override { return read_back(branch, Resolution::commit, {}, 0); }
    std::string command(const Branch& branch, Resolution resolution) const override;

  private:
    explicit PostgresServer(Opening opening) : m_opening(std::move(opening)) {}
    // The connection to that database (empty: the URI's), opened again if it was lost.
    Result<PostgresConnection*> connection(const std::string& database);
    Result<> read_about(PostgresConnection& server);
    // Fails unless this connection leads to that database of the server whose branches are listed.
    Result<> verify(PostgresConnection& server, const std::string& database);
    struct Privileges {
        bool gone = false, takes_role = false;  // no longer prepared; the owner's role settles it
    };
    Result<Privileges> rights(const Branch& branch);  // to settle it; an error: why not
    Settled read_back(const Branch& branch, Resolution resolution, const Text& lost, int session);

    struct Open {
        std::string database;
        PostgresConnection connection;
    };
    Opening m_opening;
    std::string m_password;
    About m_about;
    std::string m_started, m_database;           // the start time of the server, and the real name of the URI's database
    std::optional<Open> m_watched, m_looked_at;  // the URI's database; that of the branch that is looked at or settled
};

}  // namespace indoubt::databases
