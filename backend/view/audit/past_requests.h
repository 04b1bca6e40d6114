// SPDX-License-Identifier: GPL-3.0-or-later
// All forced outcomes of a payment that somebody asked a second person for, each with its own answer. The payment itself knows its last
// one.
#pragma once
#include <vector>

#include "events/event.h"
#include "view/fold/force_request.h"

namespace indoubt::view {

// `events`: of one payment, in any order. The first request comes first. Whether one has lapsed is not recorded here: it has, where another
// one follows and nobody has answered it.
std::vector<ForceRequest> requests_in(std::vector<events::Event> events);
// Whoever had asked has ended it: then nobody has declined it.
bool is_withdrawn(const ForceRequest& request);

}  // namespace indoubt::view
