// SPDX-License-Identifier: GPL-3.0-or-later
// What an alert says to somebody who is not at a window, in the form of each way. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "events/notes.h"

namespace indoubt::channels {

struct Message {
    events::Alert alert;
    std::string cluster;  // its name
    bool test = false;    // somebody tries the way
};

std::string title(const Message& message);  // "many refusals rings", one line
std::string body(const Message& message);   // what it says, since when, which payments it counts

// One JSON object: kind ("alert"), test, rule, rings, text, filter, since (UTC, ISO 8601), since_ns, cluster.
std::string as_json(const Message& message);
// A whole mail. What people typed is encoded, so that no text of a rule or a payment can begin a header.
std::string as_mail(const Message& message, const std::vector<std::string>& to);
// The body of a desktop notification, which reads < and & as markup.
std::string as_markup(const Message& message);

}  // namespace indoubt::channels
