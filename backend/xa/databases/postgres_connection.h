// SPDX-License-Identifier: GPL-3.0-or-later
// One connection to a PostgreSQL server. Questions are asked in transactions that can only read, and leave no setting behind: behind a
// pool such as PgBouncer the next client gets the same session.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "xa/databases/rows.h"
#include "xa/databases/server.h"

struct pg_conn;
struct pg_result;

namespace indoubt::databases {

class PostgresConnection {
  public:
    // `database` empty: the one that the URI names. `password` is filled in if the server wants one that no file holds.
    static Result<PostgresConnection> open(const Opening& opening, const std::string& database, std::string& password);
    // Connects to another database with this connection's password. Nobody is asked for another one, and a refusal is not remembered.
    std::optional<PostgresConnection> sibling(const Opening& opening, const std::string& database) const;

    // UNAVAILABLE: the connection is lost, or no answer came in time. Whatever else is wrong, the server has said so and goes on.
    Result<Rows> read(const std::string& query);
    // Outside a transaction, with its answer's tag ("COMMIT PREPARED"). UNAVAILABLE: nobody knows whether it was done.
    Result<std::string> command(const std::string& command);

    struct Statement {
        std::string text;                      // SQL, or the name given to define()
        std::vector<std::string> values = {};  // for $1, $2...; without NUL characters
        bool defined = false;
    };
    Result<> define(const std::string& name, const std::string& text);  // a prepared statement, which stays in the session
    // Runs the statements in one round trip and returns the rows of the last one. It stops at the first error.
    Result<Rows> pipeline(const std::vector<Statement>& statements);
    std::size_t completed() const { return m_completed; }  // how many statements of the last pipeline succeeded
    int socket() const;

    std::string quoted(const std::string& text) const;  // as a literal
    int version() const;                                // 150018
    std::string version_text() const;
    std::string tls() const;                       // "TLSv1.3"; empty: the connection is not encrypted
    int session() const;                           // the server's process behind it
    std::string state() const { return m_state; }  // the SQLSTATE of the last error

  private:
    struct End {
        void operator()(pg_conn* connection) const;
    };
    struct Clear {
        void operator()(pg_result* result) const;
    };
    using Answer = std::unique_ptr<pg_result, Clear>;
    PostgresConnection(pg_conn* connection, int timeout_ms) : m_connection(connection), m_timeout_ms(timeout_ms) {}
    static PostgresConnection connect(const Opening& opening, const std::string& database, const std::string& password);  // may have failed
    Result<Answer> ask(const std::string& query);  // the last answer that has rows, or the last one
    Result<Answer> collect();                      // the same for what has been sent already
    base::Error lost() const;

    std::unique_ptr<pg_conn, End> m_connection;
    int m_timeout_ms;
    std::string m_state;
    std::size_t m_completed = 0;
};

}  // namespace indoubt::databases
