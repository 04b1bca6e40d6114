// SPDX-License-Identifier: GPL-3.0-or-later
#include "messaging/subscriptions/file.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "base/reason_code.h"
#include "base/text.h"
#include "messaging/outbox/webhook_options.h"

namespace indoubt::subscriptions {
namespace {

using Json = nlohmann::ordered_json;
constexpr int file_format = 3;  // Earlier formats lack some optional members.

base::Error damaged(const Text& why) { return base::data_loss(msg("cannot read %1: %2", file_name, why)); }

base::Result<> read_optional_members(const Json& entry, Stored& stored) {
    if (entry.contains("application")) {
        const Json& application = entry.at("application");
        stored.application = application.at("name").get<std::string>();
        stored.application_added_ns = application.at("added_ns").get<std::int64_t>();
        stored.gone = application.at("gone").get<bool>();
        if (stored.application.empty() || stored.full) return damaged(msg("an application's subscription is masked, and needs its name"));
    }
    if (entry.contains("blocking_event")) {
        const Json& event = entry.at("blocking_event");
        stored.blocking_event = {event.at("id").get<std::string>(), event.at("subject").get<std::string>(),
                                 event.at("http_status").get<std::uint32_t>(), event.at("attempts").get<std::uint32_t>()};
    }
    if (!entry.contains("skipped")) return base::Ok{};
    for (const auto& [id, text] : entry.at("skipped").get_ref<const Json::object_t&>()) {
        auto records = outbox::parse_position(text.get<std::string>());
        if (!records) return damaged(records.error().message);
        stored.skipped[id] = std::move(*records);
    }
    return base::Ok{};
}

bool has_own_content_type(const outbox::Webhook& webhook) {
    return !webhook.content_type.empty() && webhook.content_type != outbox::default_content_type;
}

void write_optional_members(const Stored& stored, Json& entry) {
    if (const outbox::BlockingEvent& event = stored.blocking_event; !event.id.empty())
        entry["blocking_event"] = {
            {"id", event.id}, {"subject", event.subject}, {"http_status", event.http_status}, {"attempts", event.attempts}};
    if (!stored.application.empty())
        entry["application"] = {{"name", stored.application}, {"added_ns", stored.application_added_ns}, {"gone", stored.gone}};
    for (const auto& [id, records] : stored.skipped) entry["skipped"][id] = outbox::position_text(records);
    const outbox::Webhook& webhook = stored.webhook;
    if (webhook.url.empty()) return;

    entry["webhook"] = {{"url", webhook.url},
                        {"secret", webhook.secret},
                        {"incarnation", stored.webhook_incarnation},
                        {"directory", stored.webhook_directory}};
    if (webhook.parallel > 1) entry["webhook"]["parallel"] = webhook.parallel;
    if (has_own_content_type(webhook)) entry["webhook"]["content_type"] = webhook.content_type;
}

// Throws if a member is missing or has another type.
base::Result<Table> table_of(const Json& json) {
    if (const int format = json.at("format").get<int>(); format > file_format)
        return base::failed_precondition(
            msg("%1 was written by a newer version of Indoubt (format %2; this version reads format %3); use the newer version", file_name,
                format, file_format),
            base::ReasonCode::data_too_new);
    Table table;
    for (const auto& [name, entry] : json.at("subscriptions").get_ref<const Json::object_t&>()) {
        if (const auto valid = check_name(name); !valid) return damaged(valid.error().message);
        auto types = outbox::parse_types(entry.at("types").get<std::vector<std::string>>());
        if (!types) return damaged(types.error().message);
        auto position = outbox::parse_position(entry.at("position").get<std::string>());
        if (!position) return damaged(position.error().message);
        table[name] = {.types = std::move(*types),
                       .full = entry.at("full").get<bool>(),
                       .paused = entry.at("paused").get<bool>(),
                       .position = std::move(*position),
                       .acknowledged_ns = entry.at("acknowledged_ns").get<std::int64_t>(),
                       .last_error = entry.at("last_error").get<std::string>(),
                       .partition_by_payment = entry.value("partition_by_payment", false)};
        if (const auto read = read_optional_members(entry, table[name]); !read) return read.error();
        if (!entry.contains("webhook")) continue;
        const Json& webhook = entry.at("webhook");
        table[name].webhook = {webhook.at("url").get<std::string>(), webhook.at("secret").get<std::string>(), webhook.value("parallel", 1U),
                               webhook.value("content_type", std::string(outbox::default_content_type))};
        table[name].webhook_incarnation = webhook.at("incarnation").get<base::Incarnation>();
        table[name].webhook_directory = webhook.at("directory").get<std::uint64_t>();
    }
    return table;
}

}  // namespace

base::Result<> check_name(std::string_view name) {
    const auto alphanumeric = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
    const auto allowed = [&](char c) { return alphanumeric(c) || c == '-' || c == '_' || c == '.'; };
    if (!name.empty() && name.size() <= name_bytes_max && alphanumeric(name.front()) && std::ranges::all_of(name, allowed))
        return base::Ok{};
    return base::invalid_argument(
        msg("a subscription name has 1 to %1 ASCII letters, digits, dots, hyphens or underscores, and begins with a letter or digit",
            name_bytes_max));
}

static std::string table_text(const Table& table, int format) {
    Json entries = Json::object();
    for (const auto& [name, stored] : table) {
        entries[name] = {{"types", outbox::short_names(stored.types)},
                         {"full", stored.full},
                         {"paused", stored.paused},
                         {"position", outbox::position_text(stored.position)},
                         {"acknowledged_ns", stored.acknowledged_ns},
                         {"last_error", stored.last_error},
                         {"partition_by_payment", stored.partition_by_payment}};
        write_optional_members(stored, entries[name]);
    }
    return Json{{"format", format}, {"subscriptions", entries}}.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string file_text(const Table& table) { return table_text(table, file_format); }

std::string digested_text(Table table) {
    int format = 1;  // The digests in stored logs cover the lowest format that could express the table.
    for (auto& [name, stored] : table) {
        stored = {.types = stored.types,
                  .full = stored.full,
                  .partition_by_payment = stored.partition_by_payment,
                  .webhook = stored.webhook,
                  .application = stored.application};
        if (!stored.webhook.url.empty())
            format = std::max(format, stored.webhook.parallel > 1 || has_own_content_type(stored.webhook) ? 3 : 2);
        if (!stored.application.empty()) format = 3;
    }
    return table_text(table, format);
}

base::Result<Table> parse_file(std::string_view text) {
    try {
        return table_of(Json::parse(text));
    } catch (const Json::parse_error& error) {
        // The library's message quotes the input, which may not be UTF-8.
        return damaged(msg("invalid JSON at byte %1", error.byte));
    } catch (const Json::exception& error) {
        return damaged(base::verbatim(error.what()));
    }
}

std::string with_all_paused(const std::string& text) {
    auto table = parse_file(text);
    if (!table) return text;
    for (auto& [name, stored] : *table) stored.paused = true;
    return file_text(*table);
}

}  // namespace indoubt::subscriptions
