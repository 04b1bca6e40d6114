// SPDX-License-Identifier: GPL-3.0-or-later
// A request for a second person that is off, because a fact that it rested on has changed: as an order about its payment, which the service
// writes by itself. So it is off after a restart, too, when all may be as it was.
//
//   "request lapsed" by the cluster, "T came back"
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "events/record.h"

namespace indoubt::events {

struct Expiry {
    std::int64_t asked_hlc = 0;  // of the request that it ends: somebody may have asked anew meanwhile
    std::string changed;         // "T came back"
};
OperatorNote note_of(const Expiry& approval_expiry);
std::optional<Expiry> expiry_of(const OperatorNote& note);

}  // namespace indoubt::events
