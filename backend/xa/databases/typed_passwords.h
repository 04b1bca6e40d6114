// SPDX-License-Identifier: GPL-3.0-or-later
// Passwords that users type for servers whose password is in no file. They are kept only in the memory of this process.
//
// The code that polls the servers once a second finds the passwords here, and the user interface learns here which one to prompt for. After
// a server rejects a password, it is not retried for a minute or until another password is typed, because failed logins lock accounts. Any
// thread.
#pragma once
#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "base/text.h"
#include "xa/databases/server.h"

namespace indoubt::databases {

class TypedPasswords {
  public:
    static TypedPasswords& here();

    struct Wanted {
        std::string uri, whose;  // "ana at db1"
        Text refused;            // the server's answer to the password that was sent; empty: none was known
    };
    std::vector<Wanted> wanted() const;
    void give(const std::string& uri, const std::string& password);
    void try_again(const std::string& uri);  // immediately, with the known password
    void forget(const std::string& uri);     // the server is no longer attached

    // One connection attempt.
    struct Try {
        std::string whose;
        bool sent = false;  // a password, typed or from a file
    };
    // Connects with `known`, and with another password if the server wants one. `known` stays with the caller for the next time.
    template <class Connection, class Connect>
    Result<Connection> connect(const Opening& opening, std::string& known, const Connect& attempt) {
        if (!opening.password)
            if (const auto before = waits(opening.uri)) return *before;
        if (known.empty()) known = of(opening.uri);
        Try last;
        Result<Connection> connection = attempt(known, last);
        const auto denied = [&] { return !connection && connection.error().code == base::ErrorCode::unauthenticated; };
        if (denied() && opening.password)
            if (const auto given = opening.password(last.whose)) {
                known = *given;
                connection = attempt(known, last);
            }
        if (connection) accepted(opening.uri, known);
        if (!denied()) return connection;
        known.clear();
        return refused(opening.uri, last, connection.error());
    }

  private:
    struct Server {
        std::string password;
        Wanted wanted;  // empty uri: no password is wanted
        base::Error why;
        std::chrono::steady_clock::time_point again;
    };
    std::optional<base::Error> waits(const std::string& uri) const;
    std::string of(const std::string& uri) const;
    void accepted(const std::string& uri, const std::string& password);
    base::Error refused(const std::string& uri, const Try& last, const base::Error& said);

    mutable std::mutex m_mutex;
    std::map<std::string, Server> m_servers;  // by URI
};

}  // namespace indoubt::databases
