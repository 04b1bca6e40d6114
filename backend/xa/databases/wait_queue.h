// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the sessions that a branch holds up, directly or through other waiting sessions.
#pragma once
#include <string>
#include <vector>

#include "xa/databases/server.h"

namespace indoubt::databases {

struct Wait {
    Held::Waiter waiter;
    bool for_branch = false;                 // it waits for a lock of the branch
    std::vector<std::string> blockers = {};  // the sessions that it waits for
};

// Returns each session once: first those that wait for the branch, then those behind them. A session may have several entries in `waits`.
std::vector<Held::Waiter> held_up(const std::vector<Wait>& waits);

}  // namespace indoubt::databases
