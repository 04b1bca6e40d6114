// SPDX-License-Identifier: GPL-3.0-or-later
// Formats an alert for each notification channel. Pure functions.
#pragma once
#include <chrono>
#include <ctime>
#include <optional>
#include <string>
#include <vector>

#include "alerts/rules/severity.h"
#include "events/notes.h"
#include "view/summary/range_summary.h"

namespace indoubt::channels {

struct Message {
    events::Alert alert;
    std::string cluster;  // the cluster's name
    bool test = false;    // a test of the channel
    rules::Severity severity = rules::Severity::warning;
    std::string cause = "rule";                  // the kind of cause: "node-down", "node-unreachable", "damage" or "rule"
    std::string node = {};                       // the node that a built-in alert is about
    std::optional<summary::Impact> impact = {};  // of the alert's incident so far; absent if it has none, or if that is unknown
    bool impact_exact = true;
    bool incident_continues = false;  // this alert has resolved, but another one that affects payments has not
    bool reminder = false;            // it repeats a critical alert that nobody has acknowledged
    bool traffic_stopped = false;     // it has ended without evidence that its problem is resolved
};

std::string title(const Message& message);  // one line, such as "Indoubt: many refusals"
std::string body(const Message& message);   // the text, the start time and the rule's filter

// The webhook formats, which resources/docs/guides/alerts.md describes.
std::string as_json(const Message& message);
std::string as_slack(const Message& message);
// Alertmanager identifies an alert by its labels, so this also resolves `previous`, the rule's last delivered message, if its labels
// differ.
std::string as_alertmanager(const Message& message, const std::optional<Message>& previous, std::int64_t now_ns);
// Alertmanager resolves a firing alert that is not sent again within its lifetime.
inline constexpr std::chrono::minutes alertmanager_lifetime{5}, alertmanager_refresh{1};

// A mail for sendmail. User text is encoded, so that it cannot inject a header. `from` may be empty.
std::string as_mail(const Message& message, const std::vector<std::string>& to, const std::string& from);
// The Date and Message-ID headers, which sendmail adds but an SMTP server need not.
std::string origin_headers(std::time_t now, unsigned random, const std::string& host);
// The body of a desktop notification, which reads < and & as markup.
std::string as_markup(const Message& message);

}  // namespace indoubt::channels
