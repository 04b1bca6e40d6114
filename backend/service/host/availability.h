// SPDX-License-Identifier: GPL-3.0-or-later
// Which nodes cannot take part in a new payment now.
#pragma once
#include <set>

#include "base/ids.h"

namespace indoubt::operators {

struct Availability {
    std::set<base::NodeId> draining = {};  // banks whose payments are held (view::Drain)
    std::set<base::NodeId> absent = {};    // other banks that are down, suspended or unreachable
    base::NodeId coordinator = {};         // It is draining, and no other can start payments. Empty: there is no such node.

    bool is_complete() const { return draining.empty() && absent.empty() && coordinator.empty(); }
    bool has(base::NodeId bank) const { return !draining.contains(bank) && !absent.contains(bank); }
};

}  // namespace indoubt::operators
