// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/rule.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <optional>

#include "alerts/rules/smtp_server.h"
#include "base/duration_text.h"
#include "base/limits.h"
#include "base/money.h"
#include "base/strings.h"
#include "base/text.h"
#include "base/time_text.h"
#include "base/utf8.h"
#include "view/filter/filter.h"
#include "view/filter/written_limit.h"

namespace indoubt::rules {

namespace {

constexpr std::string_view measures[] = {"refused", "took", "age", "amount", "count"};
constexpr std::string_view channels[] = {"window", "desktop", "webhook", "mail"};
constexpr std::string_view webhook_formats[] = {"json", "slack", "alertmanager"};
constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t percent = 100;  // one percent in the unit of Limit::more_than

std::string_view trimmed(std::string_view text) { return base::trimmed(text, " "); }

bool one_line(std::string_view text) {
    return base::valid_utf8(text) &&
           std::none_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; });
}

// Parses "20", "20.5" or "0.25" into hundredths. Returns nothing for invalid text or too many digits.
std::optional<std::int64_t> read_hundredths(std::string_view text) {
    const auto point = text.find('.');
    const std::string_view whole = text.substr(0, point), part = point == text.npos ? "0" : text.substr(point + 1);
    if (whole.empty() || whole.size() > 9 || part.empty() || part.size() > 2) return std::nullopt;
    if (!std::all_of(text.begin(), text.end(), [](char c) { return (c >= '0' && c <= '9') || c == '.'; }) || part.find('.') != part.npos)
        return std::nullopt;
    std::int64_t value = std::stoll(std::string(whole)) * 100;
    return value + std::stoll(std::string(part)) * (part.size() == 1 ? 10 : 1);
}

std::string hundredths_text(std::int64_t value) {
    std::string text = base::decimal_text(value, 2);
    if (text.ends_with('0')) text.resize(text.size() - (text.ends_with(".00") ? 3 : 1));
    return text;
}

base::Error wrong_limit(std::string_view text, const Text& why) { return base::invalid_argument(msg("when: \"%1\" %2", text, why)); }

bool is_letter_or_digit(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); }

bool may_stand_in_address(char c) {
    return is_letter_or_digit(c) || std::string_view("!#$%&'*+-/=?^_`{|}~.").find(c) != std::string_view::npos;
}

bool is_mail_address(std::string_view text) {
    const auto at = text.find('@');
    if (at == 0 || at == text.npos || at + 1 == text.size() || text.size() > base::limits::text_bytes_max) return false;
    const std::string_view name = text.substr(0, at), host = text.substr(at + 1);
    return name.front() != '-' && std::all_of(name.begin(), name.end(), may_stand_in_address) &&
           std::all_of(host.begin(), host.end(), [](char c) { return c == '-' || c == '.' || is_letter_or_digit(c); });
}

}  // namespace

std::string_view word(Measure measure) { return measures[static_cast<std::size_t>(measure)]; }
std::string_view word(ChannelKind channel) { return channels[static_cast<std::size_t>(channel)]; }

base::Result<ChannelKind> channel_of(std::string_view text) {
    const auto* found = std::find(std::begin(channels), std::end(channels), trimmed(text));
    if (found == std::end(channels))
        return base::invalid_argument(msg("unknown notification channel \"%1\"; use window, desktop, webhook or mail", text));
    return static_cast<ChannelKind>(found - std::begin(channels));
}

base::Result<Severity> severity_of(std::string_view text) {
    if (text.empty()) return Severity::warning;
    for (const Severity severity : {Severity::info, Severity::warning, Severity::critical})
        if (word(severity) == text) return severity;
    return base::invalid_argument(msg("unknown severity \"%1\"; use info, warning or critical", text));
}

std::string Limit::text() const {
    std::string start = std::string(word(measure)) + ">";
    switch (measure) {
        case Measure::refused:
            return start + hundredths_text(more_than) + "%";
        case Measure::took:
        case Measure::age:
            return start + base::duration_literal(more_than);
        case Measure::amount:
            return start + base::text({more_than, currency});
        case Measure::count:
            return start + std::to_string(more_than);
    }
    return start;
}

base::Result<Limit> read_limit(std::string_view text) {
    const auto sign = text.find('>');
    const std::string_view name = trimmed(text.substr(0, sign));
    const auto* measure = std::find(std::begin(measures), std::end(measures), name);
    if (sign == text.npos || measure == std::end(measures))
        return wrong_limit(text, msg("is not a valid condition; examples: refused>20%, took>2s, age>10m, amount>100000 EUR, count>1000"));
    const std::string_view value = trimmed(text.substr(sign + 1));
    Limit limit{static_cast<Measure>(measure - std::begin(measures)), 0, {}};
    switch (limit.measure) {
        case Measure::refused: {
            const auto share = value.ends_with('%') ? read_hundredths(trimmed(value.substr(0, value.size() - 1))) : std::nullopt;
            if (!share || *share >= 100 * percent) return wrong_limit(text, msg("requires a percentage below 100, such as refused>20%"));
            limit.more_than = *share;
            return limit;
        }
        case Measure::took:
        case Measure::age: {
            const auto ns = view::written_duration_ns(value);
            if (!ns || *ns < 1'000'000) return wrong_limit(text, msg("requires a duration with a unit, such as 500ms, 2s, 10m or 1h"));
            limit.more_than = *ns / 1'000'000 * 1'000'000;
            return limit;
        }
        case Measure::amount: {
            const auto amount = view::written_money(value);
            if (!amount) return wrong_limit(text, msg("requires an amount: %1", amount.error().message));
            limit.more_than = amount->minor;
            limit.currency = amount->currency;
            return limit;
        }
        case Measure::count:
            break;
    }
    const auto read = std::from_chars(value.data(), value.data() + value.size(), limit.more_than);
    if (read.ec != std::errc() || read.ptr != value.data() + value.size() || limit.more_than < 0)
        return wrong_limit(text, msg("requires an integer, such as count>1000"));
    return limit;
}

base::Result<Rule> valid(Rule rule) {
    rule.name = trimmed(rule.name);
    if (rule.name.empty()) return base::invalid_argument(msg("name: a name is required, such as \"High abort rate\""));
    if (rule.name.size() > name_bytes_max)
        return base::invalid_argument(msg("name: too long (%1 bytes, maximum %2)", rule.name.size(), name_bytes_max));
    if (!one_line(rule.name)) return base::invalid_argument(msg("name: must be a single line"));
    view::Filter filter;
    view::FilterError error;
    if (!view::Filter::parse(rule.filter, filter, error)) return base::invalid_argument(msg("filter: %1", error.message));
    if (filter.needs_events()) return base::invalid_argument(msg("filter: an alert rule matches payments, so event terms are not allowed"));
    if (const std::string term = view::passing_term(filter); !term.empty())
        return base::invalid_argument(
            msg("filter: \"%1\" depends on the current time or user; to alert on a duration, use a condition such as age>10m", term));
    rule.filter = filter.to_text();
    if (rule.filter.size() > filter_bytes_max) return base::invalid_argument(msg("filter: too long (maximum %1 bytes)", filter_bytes_max));
    if (!one_line(rule.filter)) return base::invalid_argument(msg("filter: must be a single line"));
    auto limit = read_limit(rule.when);
    if (!limit) return limit.error();
    rule.when = limit->text();
    if (rule.within_s == 0) rule.within_s = Rule{}.within_s;
    if (rule.within_s < within_s_least || rule.within_s > within_s_most)
        return base::invalid_argument(msg("within: must be between 10 seconds and 24 hours"));
    std::sort(rule.notify_via.begin(), rule.notify_via.end());
    rule.notify_via.erase(std::unique(rule.notify_via.begin(), rule.notify_via.end()), rule.notify_via.end());
    std::erase(rule.notify_via, ChannelKind::window);
    return rule;
}

std::string counted(const Rule& rule, std::int64_t since_ns) {
    const Limit limit = read_limit(rule.when).value();
    std::string terms = "(state:committed or is:refused or is:heuristic)";  // duplicates of another payment are not counted
    if (limit.measure == Measure::refused) terms = "is:refused";
    if (limit.measure == Measure::took) terms = "-is:refused " + limit.text();
    if (limit.measure == Measure::age) terms = "is:open " + limit.text();
    if (limit.measure == Measure::amount) terms += " currency:" + std::string(limit.currency.code());
    if (limit.measure != Measure::age) {
        const auto second = [](std::int64_t ns) { return base::utc_text(ns, base::iso_second); };
        terms += " ended:" + second(since_ns - rule.within_s * second_ns) + ".." + second(since_ns - 1);
    }
    return view::Filter::parse(rule.filter).value().with(view::Filter::parse(terms).value()).to_text();
}

std::string_view word(WebhookFormat format) { return webhook_formats[static_cast<std::size_t>(format)]; }

base::Result<WebhookFormat> webhook_format_of(std::string_view text) {
    if (text.empty()) return WebhookFormat::json;
    const auto* found = std::ranges::find(webhook_formats, text);
    if (found == std::end(webhook_formats))
        return base::invalid_argument(msg("webhook format: \"%1\" is not one of json, slack and alertmanager", text));
    return static_cast<WebhookFormat>(found - std::begin(webhook_formats));
}

base::Result<ChannelSettings> valid(ChannelSettings settings) {
    settings.webhook = trimmed(settings.webhook);
    const bool http = settings.webhook.starts_with("http://") || settings.webhook.starts_with("https://");
    const bool clean = std::all_of(settings.webhook.begin(), settings.webhook.end(), [](char c) { return c > 0x20 && c < 0x7f; });
    if (settings.webhook.size() > 2000) return base::invalid_argument(msg("webhook: the URL is longer than 2000 bytes"));
    if (!settings.webhook.empty() && (!http || !clean))
        return base::invalid_argument(msg("webhook: the URL must start with http:// or https:// and contain no spaces"));
    for (std::string& address : settings.mail) {
        address = trimmed(address);
        if (!is_mail_address(address))
            return base::invalid_argument(msg("mail: \"%1\" is not a valid address; example: ops@example.org", address));
    }
    if (settings.mail.size() > 20)
        return base::invalid_argument(msg("mail: at most 20 recipients are allowed; use a mailing list for more"));
    settings.mail_from = trimmed(settings.mail_from);
    if (!settings.mail_from.empty() && !is_mail_address(settings.mail_from))
        return base::invalid_argument(msg("sender: \"%1\" is not a valid address; example: indoubt@example.org", settings.mail_from));
    settings.smtp = trimmed(settings.smtp);
    if (!settings.smtp.empty())
        if (const auto server = read_smtp_url(settings.smtp); !server) return server.error();
    return settings;
}

void change(ChannelSettings& channels, const ChannelsChange& change) {
    if (change.webhook) channels.webhook = *change.webhook;
    if (change.mail) channels.mail = *change.mail;
    if (change.off) channels.off = *change.off;
    if (change.webhook_format) channels.webhook_format = *change.webhook_format;
    if (change.smtp) channels.smtp = *change.smtp;
    if (change.mail_from) channels.mail_from = *change.mail_from;
}

std::vector<ChannelKind> configured_channels(const ChannelSettings& settings) {
    std::vector<ChannelKind> configured;
    if (!settings.webhook.empty()) configured.push_back(ChannelKind::webhook);
    if (!settings.mail.empty()) configured.push_back(ChannelKind::mail);
    return configured;
}

std::vector<std::string> webhook_urls(const ChannelSettings& settings) {
    std::vector<std::string> urls{settings.webhook};
    while (settings.webhook_format == WebhookFormat::alertmanager) {
        const std::string rest = urls.back();
        const auto comma = std::min(rest.find(",http://"), rest.find(",https://"));
        if (comma == std::string::npos) break;
        urls.back().resize(comma);
        urls.push_back(rest.substr(comma + 1));
    }
    return urls;
}

std::string server_of(const std::string& address) {
    const auto scheme = address.find("://");
    if (scheme == std::string::npos) return {};
    if (const auto comma = std::min(address.find(",http://"), address.find(",https://")); comma != std::string::npos)
        return server_of(address.substr(0, comma)) + ", " + server_of(address.substr(comma + 1));
    const std::string rest = address.substr(scheme + 3), server = rest.substr(0, rest.find_first_of("/?#"));
    return address.substr(0, scheme + 3) + server.substr(server.rfind('@') + 1) + "/...";
}

}  // namespace indoubt::rules
