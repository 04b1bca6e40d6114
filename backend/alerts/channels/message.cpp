// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/channels/message.h"

#include <algorithm>
#include <ctime>
#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/time_text.h"
#include "view/summary/incident_text.h"

namespace indoubt::channels {  // untranslated: this text goes into emails and to other programs

namespace {

std::string utc(std::int64_t ns) { return base::utc_text(ns, base::iso_second); }

bool continues(char c) { return (static_cast<unsigned char>(c) & 0xc0) == 0x80; }

// Encodes RFC 2047 words of at most 75 characters, without splitting a UTF-8 sequence.
std::string header(std::string_view text) {
    constexpr std::size_t bytes_most = 45;
    std::string words;
    while (!text.empty()) {
        std::size_t size = std::min(bytes_most, text.size());
        while (size < text.size() && size > 1 && continues(text[size])) --size;
        words += (words.empty() ? "" : "\r\n ") + ("=?UTF-8?B?" + base::base64(text.substr(0, size)) + "?=");
        text.remove_prefix(size);
    }
    return words;
}

using Payload = nlohmann::ordered_json;

std::string serialized(const Payload& json) { return json.dump(-1, ' ', false, Payload::error_handler_t::replace); }

std::string without_markup(const std::string& text) {
    std::string escaped;
    for (const char c : text) escaped += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
    return escaped;
}

// The impact comes first, because a reader may see only the beginning.
std::string with_impact(const Message& message) {
    const std::string& text = message.alert.text.english();
    const Text impact = message.impact ? summary::impact_text(*message.impact, message.impact_exact) : Text();
    const char* lead = message.alert.firing ? "" : message.incident_continues ? "so far " : "in total ";
    return impact.empty() ? text : lead + impact.english() + "; " + text;
}

Payload impact_payload(const Message& message) {
    if (!message.impact) return {};
    const auto figure = [](const summary::Figure& one) {
        Payload amounts = Payload::object();
        for (const summary::Sum& sum : one.money) amounts[sum.currency.code()] = summary::plain_decimal(sum);
        return Payload{{"payments", one.count}, {"amounts", amounts}};
    };
    const summary::RequestTotals& requests = message.impact->requests;
    const Payload counted{{"answered", requests.answered},
                          {"failed", requests.failed},
                          {"connections_refused", requests.connections_refused},
                          {"complete", requests.complete}};
    return {{"stuck", figure(message.impact->stuck)},
            {"aborted", figure(message.impact->aborted)},
            {"rejected", figure(message.impact->rejected)},
            {"delayed", figure(message.impact->delayed)},
            {"requests", counted},
            {"complete", message.impact_exact}};
}

// One line that is enough for a receiver that shows nothing else.
std::string headline(const Message& message) {
    const events::Alert& alert = message.alert;
    const char* ended = message.traffic_stopped ? "[NO TRAFFIC] " : "[RESOLVED] ";
    const char* state = message.reminder ? "[STILL FIRING] " : alert.firing ? "[FIRING] " : ended;
    return (message.test ? "[TEST] Indoubt" : state + alert.rule) + " on " + message.cluster + ": " + with_impact(message);
}

std::string details(const Message& message) {
    const events::Alert& alert = message.alert;
    std::string text = (alert.firing ? "Since: " : "Started: ") + utc(alert.since_ns) + "\n";
    if (!alert.filter.empty()) text += "Payments: " + alert.filter + "\n";
    return text + "Severity: " + std::string(word(message.severity)) + "\n";
}

Payload alertmanager_labels(const Message& message) {
    Payload labels = {{"alertname", message.test ? "Indoubt test" : message.alert.rule},
                      {"cluster", message.cluster},
                      {"service", "indoubt"},
                      {"severity", word(message.severity)}};
    if (!message.node.empty()) labels["node"] = message.node;
    return labels;
}

Payload alertmanager_alert(const Message& message, const Payload& labels, bool firing, std::int64_t now_ns) {
    Payload annotations = {{"summary", with_impact(message)}, {"cause", message.cause}};
    if (!message.alert.filter.empty()) annotations["filter"] = message.alert.filter;
    return {{"labels", labels},
            {"annotations", annotations},
            {"startsAt", utc(std::min(message.alert.since_ns, now_ns))},  // A start after the end would be rejected.
            {"endsAt", utc(firing ? now_ns + std::chrono::nanoseconds(alertmanager_lifetime).count() : now_ns)}};
}

}  // namespace

std::string title(const Message& message) {
    if (message.test) return "Indoubt: test notification";
    const char* ended = message.traffic_stopped ? " (no traffic)" : " (resolved)";
    return "Indoubt: " + message.alert.rule + (message.reminder ? " (still firing)" : message.alert.firing ? "" : ended);
}

std::string body(const Message& message) {
    if (message.test) return message.alert.text.english() + "\nCluster: " + message.cluster + "\n";
    return with_impact(message) + "\n" + details(message) + "Cluster: " + message.cluster + "\n";
}

std::string as_json(const Message& message) {
    const Payload json = {{"kind", "alert"},
                          {"test", message.test},
                          {"rule", message.alert.rule},
                          {"rings", message.alert.firing},
                          {"status", message.alert.firing ? "firing" : "resolved"},
                          {"severity", word(message.severity)},
                          {"text", headline(message)},
                          {"detail", message.alert.text.english()},
                          {"cause", message.cause},
                          {"node", message.node},
                          {"filter", message.alert.filter},
                          {"since", utc(message.alert.since_ns)},
                          {"since_ns", message.alert.since_ns},
                          {"cluster", message.cluster},
                          {"impact", impact_payload(message)},
                          {"reminder", message.reminder},
                          {"traffic_stopped", message.traffic_stopped}};
    return serialized(json);
}

std::string as_slack(const Message& message) {
    const std::string text = headline(message) + (message.test ? "" : "\n" + details(message));
    return serialized(
        {{"text", without_markup(text)}, {"mrkdwn", false}, {"parse", "none"}, {"unfurl_links", false}, {"unfurl_media", false}});
}

std::string as_alertmanager(const Message& message, const std::optional<Message>& previous, std::int64_t now_ns) {
    Payload alerts = Payload::array();
    const Payload labels = alertmanager_labels(message);
    const bool relabelled = previous && alertmanager_labels(*previous) != labels;
    if (relabelled) alerts.push_back(alertmanager_alert(message, alertmanager_labels(*previous), false, now_ns));
    if (!relabelled || message.alert.firing) alerts.push_back(alertmanager_alert(message, labels, message.alert.firing, now_ns));
    return serialized(alerts);
}

std::string origin_headers(std::time_t now, unsigned random, const std::string& host) {
    return "Date: " + base::header_date_text(now) + " +0000\r\nMessage-ID: <" + std::to_string(now) + '.' + std::to_string(random) + '@' +
           host + ">\r\n";
}

std::string as_mail(const Message& message, const std::vector<std::string>& to, const std::string& from) {
    std::string mail = (from.empty() ? "" : "From: " + from + "\r\n") + "To: " + base::join(to, ",\r\n ");
    mail += "\r\nSubject: " + header(title(message)) +
            "\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; "
            "charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n";
    const std::string text = base::base64(body(message));
    constexpr std::size_t line = 76;
    for (std::size_t at = 0; at < text.size(); at += line) mail += text.substr(at, line) + "\r\n";
    return mail;
}

std::string as_markup(const Message& message) { return without_markup(body(message)); }

}  // namespace indoubt::channels
