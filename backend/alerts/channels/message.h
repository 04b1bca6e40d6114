// SPDX-License-Identifier: GPL-3.0-or-later
// Formats an alert for each notification channel. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "alerts/rules/severity.h"
#include "events/notes.h"

namespace indoubt::channels {

struct Message {
    events::Alert alert;
    std::string cluster;  // the cluster's name
    bool test = false;    // a test of the channel
    rules::Severity severity = rules::Severity::warning;
    std::string cause = "rule";  // the kind of cause: "node-down", "node-unreachable", "damage" or "rule"
    std::string node = {};       // the node that a built-in alert is about
};

std::string title(const Message& message);  // one line, such as "Indoubt: many refusals"
std::string body(const Message& message);   // the text, the start time and the rule's filter

// One JSON object: "kind" ("alert"), "test", "rule", "rings", "text", "filter", "since" (UTC, ISO 8601), "since_ns", "cluster".
std::string as_json(const Message& message);
// A complete mail. User text is encoded, so that it cannot inject a header.
std::string as_mail(const Message& message, const std::vector<std::string>& to);
// The body of a desktop notification, which reads < and & as markup.
std::string as_markup(const Message& message);

}  // namespace indoubt::channels
