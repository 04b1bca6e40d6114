// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/book.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/reason_code.h"
#include "base/shown_text.h"
#include "base/text.h"
#include "view/filter/filter.h"

namespace indoubt::rules {

namespace {

using Json = nlohmann::ordered_json;
constexpr const char* off_key = "ways_off";
constexpr const char* threshold_key = "failed_requests_percent";

base::Error damaged(const Text& why) { return base::data_loss(msg("cannot read %1: %2", book_file, why)); }

Json to_json(const Rule& rule) {
    Json notify_via = Json::array();
    for (const ChannelKind channel : rule.notify_via) notify_via.push_back(std::string(word(channel)));
    return {{"name", rule.name},         {"filter", rule.filter}, {"when", rule.when},
            {"within_s", rule.within_s}, {"ring", notify_via},    {"severity", word(rule.severity)}};
}

// Throws a Json::exception if a member is missing or has the wrong type.
Rule rule_of(const Json& json, int format) {
    Rule rule;
    rule.name = json.at("name").get<std::string>();
    rule.filter = json.value("filter", std::string());
    if (format == 1) rule.filter = view::migrated_filter(rule.filter);
    rule.when = json.at("when").get<std::string>();
    rule.within_s = json.value("within_s", rule.within_s);
    for (const auto& name : json.value("ring", Json::array())) rule.notify_via.push_back(channel_of(name.get<std::string>()).value());
    return rule;
}

base::Result<Book> book_of(const Json& json) {
    const int format = json.at("format").get<int>();
    if (format > book_format)
        return base::failed_precondition(
            msg("%1 was written by a newer version of Indoubt (format %2; this version reads format %3); use the newer version", book_file,
                format, book_format),
            base::ReasonCode::data_too_new);
    Book book;
    for (const auto& one : json.at("rules")) {
        for (const auto& name : one.value("ring", Json::array()))
            if (auto channel = channel_of(name.get<std::string>()); !channel) return damaged(channel.error().message);
        auto rule = valid(rule_of(one, format));
        if (!rule) return damaged(msg("rule \"%1\": %2", one.at("name").get<std::string>(), rule.error().message));
        const auto severity = severity_of(one.value("severity", std::string()));
        if (!severity) return damaged(severity.error().message);
        rule->severity = *severity;
        if (auto kept = set(book, std::move(rule).value()); !kept) return kept.error();
    }
    for (const auto& one : json.value("silences", Json::array()))
        book.silences.push_back({one.at("alert").get<std::string>(), one.at("since_ns").get<std::int64_t>(),
                                 one.at("until_ns").get<std::int64_t>(), one.at("actor").get<std::string>(),
                                 one.at("reason").get<std::string>()});
    for (const auto& one : json.value("acknowledgements", Json::array()))
        book.acknowledgements.push_back({one.at("cause").get<std::string>(), one.at("at_ns").get<std::int64_t>(),
                                         one.at("actor").get<std::string>(), one.at("reason").get<std::string>()});
    const auto percent = json.value(threshold_key, std::int64_t{default_failed_requests_percent});
    if (const auto allowed = check_failed_requests_percent(percent); !allowed) return damaged(allowed.error().message);
    book.failed_requests_percent = static_cast<std::uint32_t>(percent);
    book.channels.webhook = json.value("webhook", std::string());
    book.channels.mail = json.value("mail", std::vector<std::string>());
    book.channels.off = json.value(off_key, false);
    const auto webhook_format = webhook_format_of(json.value("webhook_format", std::string()));
    if (!webhook_format) return damaged(webhook_format.error().message);
    book.channels.webhook_format = *webhook_format;
    book.channels.smtp = json.value("smtp", std::string());
    book.channels.mail_from = json.value("mail_from", std::string());
    auto channels = valid(book.channels);
    if (!channels) return damaged(channels.error().message);
    book.channels = std::move(channels).value();
    return book;
}

}  // namespace

std::string written(const Book& book) {
    Json rules = Json::array();
    for (const Rule& rule : book.rules) rules.push_back(to_json(rule));
    Json all = {{"format", book_format}, {"rules", rules}, {"webhook", book.channels.webhook}, {"mail", book.channels.mail}};
    if (book.channels.webhook_format != WebhookFormat::json) all["webhook_format"] = word(book.channels.webhook_format);
    if (!book.channels.smtp.empty()) all["smtp"] = book.channels.smtp;
    if (!book.channels.mail_from.empty()) all["mail_from"] = book.channels.mail_from;
    if (book.channels.off) all[off_key] = true;
    if (book.failed_requests_percent != default_failed_requests_percent) all[threshold_key] = book.failed_requests_percent;
    for (const Silence& one : book.silences)
        all["silences"].push_back(
            {{"alert", one.alert}, {"since_ns", one.since_ns}, {"until_ns", one.until_ns}, {"actor", one.actor}, {"reason", one.reason}});
    for (const Acknowledgement& one : book.acknowledgements)
        all["acknowledgements"].push_back({{"cause", one.cause}, {"at_ns", one.at_ns}, {"actor", one.actor}, {"reason", one.reason}});
    return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string with_channels_off(const std::string& text) {
    Json all = Json::parse(text, nullptr, false);
    if (!all.is_object()) return text;
    all[off_key] = true;
    return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

base::Result<Book> read_book(std::string_view text) {
    try {
        return book_of(Json::parse(text));
    } catch (const Json::exception& error) {  // the JSON library reports errors only as exceptions
        // The message quotes the file, and the excerpt may end within a character.
        return damaged(base::verbatim(base::shown(error.what())));
    }
}

base::Result<> check_failed_requests_percent(std::int64_t percent) {
    if (percent >= 1 && percent <= 100) return base::Ok{};
    return base::invalid_argument(msg("the threshold for failed requests must be a whole percentage from 1 to 100"));
}

base::Result<> set(Book& book, Rule rule) {
    const auto place =
        std::lower_bound(book.rules.begin(), book.rules.end(), rule, [](const Rule& a, const Rule& b) { return a.name < b.name; });
    if (place != book.rules.end() && place->name == rule.name) {
        *place = std::move(rule);
        return base::Ok{};
    }
    if (book.rules.size() >= rules_max)
        return base::Error{base::ErrorCode::resource_exhausted, msg("the limit of %1 alert rules is reached; remove one first", rules_max)};
    book.rules.insert(place, std::move(rule));
    return base::Ok{};
}

}  // namespace indoubt::rules
