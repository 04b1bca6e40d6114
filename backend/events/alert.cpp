// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/alert.h"

#include <charconv>
#include <string_view>

namespace indoubt::events {

namespace {

// translated: the audit shows them as what was done
constexpr std::string_view begins = "alert", ends = "alert is over";
constexpr std::string_view given_by = "rule ";
constexpr std::string_view counts = "; it counts\u00a0";  // with a space that no line breaks at

}  // namespace

OperatorNote note_of(const Alert& alert) {
    OperatorNote note;
    note.actor = std::string(given_by) + alert.rule;
    note.action = alert.firing ? begins : ends;
    note.reason = alert.text + (alert.filter.empty() ? "" : std::string(counts) + alert.filter);
    note.idempotency_key = std::to_string(alert.since_ns);
    return note;
}

std::optional<Alert> alert_of(const OperatorNote& note) {
    if ((note.action != begins && note.action != ends) || !note.actor.starts_with(given_by)) return std::nullopt;
    Alert alert;
    alert.rule = note.actor.substr(given_by.size());
    alert.firing = note.action == begins;
    const char* end = note.idempotency_key.data() + note.idempotency_key.size();
    if (const auto read = std::from_chars(note.idempotency_key.data(), end, alert.since_ns); read.ec != std::errc() || read.ptr != end)
        return std::nullopt;
    const auto filter = note.reason.find(counts);
    alert.text = note.reason.substr(0, filter);
    if (filter != std::string::npos) alert.filter = note.reason.substr(filter + counts.size());
    return alert;
}

}  // namespace indoubt::events
