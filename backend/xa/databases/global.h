// SPDX-License-Identifier: GPL-3.0-or-later
// Groups the prepared branches of all servers into global transactions. Pure functions; any thread.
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
    std::string id;             // ten hexadecimal digits derived from its group; stable across polls
    std::vector<Place> places;  // by server; never empty
    std::int64_t since_ms = 0;  // When the first branch was prepared. With only MariaDB branches, the start time in its id. 0: unknown.
    const Maker& maker() const { return places.front().branch.maker; }
};

// A key that only the branches of one transaction share. An id that does not identify other branches is local to its server: the same plain
// name on another server is a different transaction.
std::string group_of(const std::string& server, const Branch& branch);

std::vector<Global> together(std::vector<Place> places);  // oldest first, then those of unknown age

}  // namespace indoubt::databases
