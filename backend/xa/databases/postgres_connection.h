// SPDX-License-Identifier: GPL-3.0-or-later
// One connection to a PostgreSQL server. Queries run in read-only transactions and leave no settings behind, because a pool such as
// PgBouncer gives the same session to the next client.
#pragma once
#include <chrono>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "xa/databases/rows.h"
#include "xa/databases/server.h"

struct pg_conn;
struct pg_result;

namespace indoubt::databases {

class PostgresConnection {
  public:
    // `database` empty: the one that the URI names. `password` is filled in if the server wants one that no file holds.
    static Result<PostgresConnection> open(const Opening& opening, const std::string& database, std::string& password);
    // Connects to another database with this connection's password. It never prompts for another one, and does not remember a rejection.
    std::optional<PostgresConnection> sibling(const Opening& opening, const std::string& database) const;

    // UNAVAILABLE: the connection was lost or timed out. Any other error comes from the server, and the connection remains usable.
    Result<Rows> read(const std::string& query);
    // Runs outside a transaction and returns the command tag ("COMMIT PREPARED"). UNAVAILABLE: it is unknown whether the command ran.
    Result<std::string> command(const std::string& command);

    struct Statement {
        std::string text;                      // SQL, or the name given to define()
        std::vector<std::string> values = {};  // for $1, $2...; without NUL characters
        bool defined = false;
    };
    Result<> define(const std::string& name, const std::string& text);  // a prepared statement, which stays in the session
    // Runs the statements in one round trip and returns the rows of the last one. It stops at the first error.
    Result<Rows> pipeline(const std::vector<Statement>& statements);
    // These send a pipeline or a command without waiting. The next call of pipeline() or command(), which must have the same argument,
    // then only collects the answer, and does not block after receive() has reported success.
    void send_ahead(const std::vector<Statement>& statements);
    void send_ahead(const std::string& command);
    Arrival receive();                                     // It reads what the socket has, and does not block.
    std::size_t completed() const { return m_completed; }  // how many statements of the last pipeline succeeded
    // Whether the server has warned, since the last call, that it cancelled a wait for a synchronous standby. It then reports success.
    bool skipped_replication() { return std::exchange(*m_skipped_replication, false); }
    int socket() const;

    std::string quoted(const std::string& text) const;  // as a literal
    int version() const;                                // 150018
    std::string version_text() const;
    std::string tls() const;                       // "TLSv1.3"; empty: the connection is not encrypted
    int session() const;                           // the process id of its backend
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
    Result<Answer> ask(const std::string& query);                             // the last answer that has rows, or the last one
    Result<Answer> collect();                                                 // the same for what has been sent already
    Result<Answer> next_answer(std::chrono::steady_clock::time_point until);  // null: the end of a statement's answers
    base::Error lost() const;

    std::unique_ptr<bool> m_skipped_replication = std::make_unique<bool>(false);  // libpq keeps its address
    std::unique_ptr<pg_conn, End> m_connection;
    int m_timeout_ms;
    std::string m_state;
    std::size_t m_completed = 0;
    std::optional<bool> m_sent;  // whether sending ahead has succeeded
    std::deque<Answer> m_received;
};

}  // namespace indoubt::databases
