// SPDX-License-Identifier: GPL-3.0-or-later
// That a rule begins to ring and that it is over are orders in a node's log, given by the rule itself. So an alert is told like everything
// that happens: after a restart, in the audit and at any past moment.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "events/record.h"

namespace indoubt::events {

struct Alert {
    std::string rule;           // its name
    std::int64_t since_ns = 0;  // hlc; with the name that is the alert's identity
    bool firing = true;         // false: it is over
    std::string text;           // "63 % of 412 payments were refused within 5 min"
    std::string filter;         // which payments it counts; empty: all
    friend bool operator==(const Alert&, const Alert&) = default;
};

OperatorNote note_of(const Alert& alert);
// Nothing: it is the order of a person.
std::optional<Alert> alert_of(const OperatorNote& note);

}  // namespace indoubt::events
