// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated life that breaks an invariant, as a console would be told it. Without Qt, whose keywords the driver's header does not bear.
#pragma once
#include <string>
#include <vector>

#include "events/event.h"

namespace indoubt::tests {

struct BrokenLife {
    std::vector<events::Event> trace;  // in causal order
    std::string invariant;             // by the checkers' name, the first of their list
    base::Xid xid;                     // whose event broke it
    events::EventRef event;
};
// The shortest way that the explorer finds for this protocol, one of the counter-examples, to break something.
BrokenLife broken_life(const std::string& protocol);

}  // namespace indoubt::tests
