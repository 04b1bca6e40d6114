// SPDX-License-Identifier: GPL-3.0-or-later
// One connection to a MariaDB or MySQL server.
#pragma once
#include <memory>
#include <string>

#include "xa/databases/rows.h"
#include "xa/databases/server.h"

struct st_mysql;  // NOLINT(readability-identifier-naming): the client library's name

namespace indoubt::databases {

class MariadbConnection {
  public:
    // `password` is filled in if the server wants one that no file holds.
    static Result<MariadbConnection> open(const Opening& opening, std::string& password);

    // UNAVAILABLE: the connection is lost, or no answer came in time; nobody knows whether it was done.
    Result<Rows> ask(const std::string& query);
    bool reset();                                      // as pools do between two users of a connection
    unsigned error_number() const { return m_error; }  // of the last answer; 0: none
    std::string tls() const;                           // "TLSv1.3"; empty: the connection is not encrypted

  private:
    struct End {
        void operator()(st_mysql* connection) const;
    };
    explicit MariadbConnection(st_mysql* connection) : m_connection(connection) {}
    base::Error error();

    std::unique_ptr<st_mysql, End> m_connection;
    unsigned m_error = 0;
};

}  // namespace indoubt::databases
