// SPDX-License-Identifier: GPL-3.0-or-later
// One connection to a MariaDB or MySQL server.
#pragma once
#include <map>
#include <memory>
#include <string>

#include "xa/databases/rows.h"
#include "xa/databases/server.h"

struct st_mysql;       // NOLINT(readability-identifier-naming): the client library's name
struct st_mysql_stmt;  // NOLINT(readability-identifier-naming)

namespace indoubt::databases {

class MariadbConnection {
  public:
    // `password` is filled in if the server wants one that no file holds.
    static Result<MariadbConnection> open(const Opening& opening, std::string& password);

    // UNAVAILABLE: the connection was lost or timed out, so it is unknown whether the statement ran.
    Result<Rows> ask(const std::string& query);
    // Binds the values to a prepared statement, which is kept for the next time. Returns the number of rows that it selected.
    Result<std::uint64_t> execute(const std::string& statement, std::vector<std::string> values);
    int socket() const;
    const std::string& state() const { return m_state; }  // the SQLSTATE of the last error
    bool reset();                                         // as pools do between two users of a connection
    unsigned error_number() const { return m_error; }     // of the last answer; 0: none
    void forget_error() { m_error = 0; }
    unsigned warnings() const;  // how many the last answer had
    std::string tls() const;    // "TLSv1.3"; empty: the connection is not encrypted

  private:
    struct End {
        void operator()(st_mysql* connection) const;
        void operator()(st_mysql_stmt* statement) const;
    };
    explicit MariadbConnection(st_mysql* connection) : m_connection(connection) {}
    base::Error error();

    std::map<std::string, std::unique_ptr<st_mysql_stmt, End>> m_statements;  // freed after the connection, which needs no I/O
    std::unique_ptr<st_mysql, End> m_connection;
    std::string m_state;
    unsigned m_error = 0;
};

}  // namespace indoubt::databases
