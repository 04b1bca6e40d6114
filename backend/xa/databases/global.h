// SPDX-License-Identifier: GPL-3.0-or-later
// Prepared branches of all servers, put together into the global transactions that they belong to. Pure functions; any thread.
#pragma once
#include <string>
#include <vector>

#include "xa/databases/server.h"

namespace indoubt::databases {

struct Place {
    std::string server;  // as it was attached
    Engine engine = Engine::postgresql;
    Branch branch;
};

struct Global {
    std::string id;             // ten hexadecimal digits of what its branches have in common; the same at every look
    std::vector<Place> places;  // by server; never empty
    std::int64_t since_ms = 0;  // when the first of them was prepared; MariaDB alone: when it began, as its id tells; 0: nobody tells
    const Maker& maker() const { return places.front().branch.maker; }
};

// What the branches of one transaction have in common, and no others. An id that says nothing of others is one server's own: the same plain
// name elsewhere is another transaction.
std::string group_of(const std::string& server, const Branch& branch);

std::vector<Global> together(std::vector<Place> places);  // the longest prepared first, then those whose age nobody tells

}  // namespace indoubt::databases
