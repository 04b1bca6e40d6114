// SPDX-License-Identifier: GPL-3.0-or-later
// An alert rule: a filter that selects payments, and a threshold above which the alert fires. Plain values; any thread.
//
//   refused>20%          more than this share of the payments that ended within the span were rejected (at least 20 payments)
//   took>2s              the p99 latency of the committed payments is higher (at least 20 payments)
//   age>10m              a payment has been open for longer
//   amount>100000 EUR    the total amount of the payments that ended within the span is higher
//   count>1000           more payments ended within the span
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "alerts/rules/severity.h"
#include "base/money.h"
#include "base/result.h"

namespace indoubt::rules {

enum class Measure : std::uint8_t { refused, took, age, amount, count };
enum class ChannelKind : std::uint8_t { window, desktop, webhook, mail };  // the window shows every alert
std::string_view word(Measure measure);
std::string_view word(ChannelKind channel);
base::Result<ChannelKind> channel_of(std::string_view word);
base::Result<Severity> severity_of(std::string_view word);  // An empty word means warning.

struct Limit {
    Measure measure = Measure::count;
    std::int64_t more_than = 0;  // refused: hundredths of a percent; took, age: ns; amount: minor units; count: payments
    base::Currency currency;     // only for an amount
    std::string text() const;    // read_limit() parses this back to the same value
    friend bool operator==(const Limit&, const Limit&) = default;
};
// Errors name what is wrong: "when: ...".
base::Result<Limit> read_limit(std::string_view text);

struct Rule {
    std::string name;
    std::string filter;                   // empty: all payments
    std::string when;                     // the threshold, as parsed by read_limit()
    std::int64_t within_s = 300;          // the span: payments that ended within this many seconds count; unused for an age
    std::vector<ChannelKind> notify_via;  // in addition to the console
    Severity severity = Severity::warning;
    friend bool operator==(const Rule&, const Rule&) = default;
};
// Returns the rule in its stored form, with each field in canonical spelling. INVALID_ARGUMENT names the invalid field and what it expects.
base::Result<Rule> valid(Rule rule);

// A filter for the payments that a valid rule counts when it fires at that time; for a share, the refused or slow ones. The filter names
// the time range, so it always finds the same payments, except that for an age it finds those that are open then. Payments that were
// rejected before they began are in no list.
std::string counted(const Rule& rule, std::int64_t since_ns);

enum class WebhookFormat : std::uint8_t { json, slack, alertmanager };
std::string_view word(WebhookFormat format);
base::Result<WebhookFormat> webhook_format_of(std::string_view word);  // An empty word means json.

struct ChannelSettings {
    std::string webhook;            // an http or https address; empty: none
    std::vector<std::string> mail;  // addresses
    bool off = false;               // no notifications are sent: this is a restored copy whose channels are not enabled yet
    WebhookFormat webhook_format = WebhookFormat::json;
    std::string smtp = {};       // the URL of an SMTP server (smtp_server.h); empty: use sendmail
    std::string mail_from = {};  // empty: the default sender
    friend bool operator==(const ChannelSettings&, const ChannelSettings&) = default;
};
// A partial update of the channel settings. Fields that are not set keep their current values.
struct ChannelsChange {
    std::optional<std::string> webhook = {};
    std::optional<std::vector<std::string>> mail = {};
    std::optional<bool> off = {};
    std::optional<WebhookFormat> webhook_format = {};
    std::optional<std::string> smtp = {};
    std::optional<std::string> mail_from = {};
    friend bool operator==(const ChannelsChange&, const ChannelsChange&) = default;
};
void change(ChannelSettings& channels, const ChannelsChange& change);
// A built-in alert has no rule that names its channels, so it uses those that are configured.
std::vector<ChannelKind> configured_channels(const ChannelSettings& settings);
std::vector<std::string> webhook_urls(const ChannelSettings& settings);  // Only Alertmanager can have several.
// Shortens a URL to "https://hooks.example.org/...". The user name, password and path are omitted because they may be secret.
std::string server_of(const std::string& address);
base::Result<ChannelSettings> valid(ChannelSettings channels);

inline constexpr std::size_t rules_max = 100;
inline constexpr std::size_t name_bytes_max = 60, filter_bytes_max = 500;
inline constexpr std::int64_t within_s_least = 10, within_s_most = 24 * 3600;
inline constexpr std::uint64_t payments_least = 20;  // the minimum sample size for a rate

}  // namespace indoubt::rules
