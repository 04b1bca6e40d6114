// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/subscription_store.h"

#include <algorithm>
#include <atomic>
#include <cctype>
#include <chrono>
#include <filesystem>
#include <utility>

#include "base/shell_command.h"
#include "base/utf8.h"
#include "events/application_key.h"
#include "messaging/delivery/webhook_sink.h"
#include "messaging/outbox/logs.h"
#include "messaging/outbox/webhook_options.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "service/host/act_parts.h"
#include "service/host/operator_notes.h"
#include "service/host/safeguard_logs.h"
#include "storage/disk/file_lock.h"

namespace indoubt::operators {
namespace {

using outbox::SubscriptionAction;

constexpr std::chrono::seconds reader_silence_max{30};
constexpr std::size_t event_id_bytes_max = 100, pending_skips_max = 1000;  // of all subscriptions, which share one file

base::Error subscription_missing(const std::string& name) {
    return base::not_found(msg("subscription \"%1\" does not exist; `indoubtctl subscription list` shows all subscriptions", name));
}

base::Error subscription_paused(const std::string& name) {
    return base::failed_precondition(msg("subscription \"%1\" was paused by an operator or by a restore; `%2` resumes it", name,
                                         base::command_text("indoubtctl subscription resume {}", name)));
}

base::Error reader_replaced(const std::string& name) {
    return base::unavailable(msg("subscription \"%1\" was rewound or reopened; read it again from its stored position", name));
}

bool sets_position(SubscriptionAction action) { return action == SubscriptionAction::add || action == SubscriptionAction::rewind; }

bool sets_webhook(SubscriptionAction action) { return action == SubscriptionAction::add || action == SubscriptionAction::set_webhook; }

// Operators paste an id into a shell, and a reader can report any text.
bool is_event_id(const std::string& id) {
    const auto allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '/' || c == ':' || c == '-'; };
    return !id.empty() && id.size() <= event_id_bytes_max && std::ranges::all_of(id, allowed);
}

std::string prefix_of(const subscriptions::Stored& stored) {
    return stored.application.empty() ? std::string() : events::application_prefix(stored.application);
}

// FAILED_PRECONDITION: an application's subscription waits for an operator. Its name can pass to another party, so the time is compared.
Result<> require_unblocked(const SubscriptionStore::FindApplication& find_application, const subscriptions::Stored& stored) {
    if (stored.application.empty()) return base::Ok{};
    if (stored.gone)
        return base::failed_precondition(msg("the receiver answered with HTTP status 410 (Gone); resume the subscription to try again"));
    const auto added_ns = find_application(stored.application);
    if (!added_ns && added_ns.error().code != base::ErrorCode::not_found) return added_ns.error();
    if (added_ns && *added_ns == stored.application_added_ns) return base::Ok{};
    return base::failed_precondition(
        msg("application %1 was removed; remove the subscription, or resume it for a new application of that name", stored.application));
}

// An option that the change omits keeps its value, so that replacing a secret changes nothing else.
outbox::Webhook changed_webhook(const subscriptions::Stored& before, outbox::Webhook webhook) {
    if (webhook.url.empty()) return {};
    const bool had_one = !before.webhook.url.empty();
    const std::uint32_t default_parallel = before.application.empty() ? 1 : outbox::application_parallel;
    if (webhook.parallel == 0) webhook.parallel = had_one ? before.webhook.parallel : default_parallel;
    if (webhook.content_type.empty()) webhook.content_type = had_one ? before.webhook.content_type : outbox::default_content_type;
    return webhook;
}

void forget_passed_skips(subscriptions::Stored& stored) {
    const auto passed = [&stored](const auto& record) {
        const auto known = stored.position.find(record.first);
        return known != stored.position.end() && known->second.lsn >= record.second.lsn;
    };
    std::erase_if(stored.skipped, [&](const auto& skip) { return std::ranges::all_of(skip.second, passed); });
}

Result<> check_subscription_change(const outbox::SubscriptionChange& change) {
    if (change.action == SubscriptionAction::unknown) return base::invalid_argument(msg("action: a known action is required"));
    if (change.action != SubscriptionAction::add && (change.full || change.partition_by_payment || !change.types.empty()))
        return base::invalid_argument(msg("types, full and partition_by_payment can be set only when a subscription is added"));
    if (!change.application.empty() && change.full)
        return base::invalid_argument(msg("an application's subscription cannot include the full data"));
    if (change.action == SubscriptionAction::skip ? !is_event_id(change.event_id) : !change.event_id.empty())
        return base::invalid_argument(msg("skipping requires the id of an event; other actions take none"));
    const int starts = (change.position.empty() ? 0 : 1) + (change.from_ns == 0 ? 0 : 1);
    if (starts != (sets_position(change.action) ? 1 : 0))
        return base::invalid_argument(msg("adding and rewinding require either position or from_ns; other actions take neither"));
    if (change.webhook != outbox::Webhook()) {
        if (!sets_webhook(change.action)) return base::invalid_argument(msg("this action takes no webhook"));
        if (auto valid = delivery::check_webhook(change.webhook); !valid) return valid;
    }
    return subscriptions::check_name(change.name);
}

// Names the previous position, so that a mistaken change can be undone.
Text subscription_audit_text(const outbox::SubscriptionChange& change, const outbox::Position& before, const subscriptions::Stored& after) {
    const std::string position = outbox::position_text(after.position);
    switch (change.action) {
        case SubscriptionAction::rewind:
            return msg("rewind subscription \"%1\" from %2 to %3", change.name, outbox::position_text(before), position);
        case SubscriptionAction::remove:
            return msg("remove subscription \"%1\" at %2", change.name, position);
        case SubscriptionAction::pause:
            return msg("pause subscription \"%1\"", change.name);
        case SubscriptionAction::resume:
            return msg("resume subscription \"%1\"", change.name);
        case SubscriptionAction::set_webhook:
            return after.webhook.url.empty() ? msg("remove the webhook of subscription \"%1\"", change.name)
                                             : msg("change subscription \"%1\"", change.name);
        case SubscriptionAction::skip:
            return msg("skip event %1 of subscription \"%2\"", change.event_id, change.name);
        default:
            if (!after.application.empty())
                return msg("add subscription \"%1\" for application %2 at %3", change.name, after.application, position);
            return after.full ? msg("add unmasked subscription \"%1\" at %2", change.name, position)
                              : msg("add subscription \"%1\" at %2", change.name, position);
    }
}

base::Incarnation highest_incarnation(Host& host) {
    base::Incarnation highest = 0;
    for (const NodeFacts& node : host.nodes()) highest = std::max(highest, node.incarnation);
    return highest;
}

// Gateways share the subscriptions, but not a directory.
std::uint64_t directory_identity(Host& host) { return host.hosts().empty() ? storage::FileLock::place_of(host.facts().data_directory) : 0; }

// A webhook needs no operator to start it, so a copy that is started for a rehearsal would report its payments to the real receiver.
Result<> require_original(Host& host, const subscriptions::Stored& stored) {
    if (stored.webhook.url.empty()) return base::Ok{};
    const bool restored = outbox::begins_copy(stored.webhook_incarnation, highest_incarnation(host));
    if (!restored && stored.webhook_directory == directory_identity(host)) return base::Ok{};
    return base::failed_precondition(
        msg("the cluster's files were copied, moved or restored, so the webhook is not called; if they replace the original, pause and "
            "resume the subscription"));
}

// The original may have run, and published, beside this copy. Its announcements would then be later than those of the copy's first start.
// While the cluster is marked as a copy, an earlier announcement may have been a rehearsal.
Result<> announce_takeover(Host& host, SubscriptionAction action) {
    const bool resumes = action == SubscriptionAction::resume;
    if (!keeps_safeguards(host) || (!resumes && action != SubscriptionAction::add)) return base::Ok{};
    const base::Incarnation highest = highest_incarnation(host);
    const auto earlier = newest_safeguard(host, events::Safeguard::Kind::takeover);
    const base::Incarnation resumed_in = earlier ? earlier->incarnation : 0;
    const bool resumes_first = resumes && outbox::begins_copy(resumed_in, highest);
    if (!resumes_first && !has_restored_file(host)) return base::Ok{};
    return write_everywhere(host, {.kind = events::Safeguard::Kind::takeover,
                                   .at_ns = std::max(host.now_ns(), earlier ? earlier->at_ns + 1 : 0),
                                   .incarnation = resumes ? highest : resumed_in});
}

}  // namespace

struct SubscriptionStore::Stream {
    base::Error why;  // written once, before `ended`
    std::atomic<bool> ended = false;
    base::Clock::Time last_heard;  // guarded by the store's mutex
};

std::string SubscriptionStore::Entry::application_prefix() const { return prefix_of(stored); }

Result<> SubscriptionStore::load() {
    if (m_table) return base::Ok{};
    const std::string path = m_host.data_file(subscriptions::file_name);
    Result<subscriptions::Table> table = subscriptions::Table();
    if (std::error_code code; !path.empty() && (std::filesystem::exists(path, code) || code)) {
        const auto text = security::read_private_file(path, subscriptions::file_bytes_max, security::Holds::settings);
        table = text ? subscriptions::parse_file(*text) : text.error();
    }
    if (!table)
        return base::Error{table.error().code,
                           msg("%1. No subscription can be used until %2 is repaired or removed", table.error().message, path),
                           table.error().reason};
    m_table = std::move(*table);
    return base::Ok{};
}

void SubscriptionStore::reload() {
    const std::lock_guard lock(m_mutex);
    if (!m_table) return;
    for (const auto& [name, stored] : *m_table) disconnect(name, reader_replaced(name));
    m_table.reset();
}

Result<subscriptions::Stored> SubscriptionStore::find(const std::string& name) {
    if (const auto valid = subscriptions::check_name(name); !valid) return valid.error();
    if (const auto loaded = load(); !loaded) return loaded.error();
    const auto found = m_table->find(name);
    if (found == m_table->end()) return subscription_missing(name);
    return found->second;
}

Result<subscriptions::Stored> SubscriptionStore::create(const outbox::SubscriptionChange& change) {
    if (const auto loaded = load(); !loaded) return loaded.error();
    if (m_table->contains(change.name))
        return base::Error{base::ErrorCode::already_exists, msg("subscription \"%1\" already exists", change.name)};
    if (m_table->size() >= subscriptions::count_max)
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("the limit of %1 subscriptions is reached; remove one first", subscriptions::count_max)};
    auto types = outbox::parse_types(change.types);
    if (!types) return types.error();
    const bool for_application = !change.application.empty();
    if (const auto allowed = for_application ? outbox::check_application_types(*types) : base::Ok{}; !allowed) return allowed.error();
    return subscriptions::Stored{.types = std::move(*types),
                                 .full = change.full,
                                 .partition_by_payment = change.partition_by_payment || for_application,
                                 .application = change.application};
}

Result<> SubscriptionStore::bind_application(subscriptions::Stored& stored) const {
    if (stored.application.empty()) return base::Ok{};
    const auto added_ns = m_find_application(stored.application);
    if (!added_ns) return added_ns.error();
    stored.application_added_ns = *added_ns;
    stored.gone = false;
    return base::Ok{};
}

// It reads the logs without the mutex. An id that does not wait is refused, because it is mistyped or from another subscription.
Result<outbox::Position> SubscriptionStore::records_to_skip(const outbox::SubscriptionChange& change) {
    std::unique_lock lock(m_mutex);
    const auto stored = find(change.name);
    if (!stored) return stored.error();
    std::size_t pending = 0;
    for (const auto& [name, other] : *m_table) pending += other.skipped.size();
    lock.unlock();
    if (pending >= pending_skips_max)
        return base::Error{base::ErrorCode::resource_exhausted,
                           msg("%1 skipped events still wait for their publishers; start these, or rewind the subscriptions", pending)};
    auto records = find_feed_event(m_host, stored->position, stored->types, prefix_of(*stored), change.event_id);
    if (!records || !records->empty()) return records;
    return base::not_found(msg("event %1 is not among the next undelivered events of subscription \"%2\"", change.event_id, change.name));
}

Result<> SubscriptionStore::save(const std::string& name, const std::optional<subscriptions::Stored>& stored, bool only_position) {
    subscriptions::Table table = *m_table;
    table.erase(name);
    if (stored) table.emplace(name, *stored);
    if (table == *m_table) return base::Ok{};
    const std::string text = subscriptions::file_text(table);
    auto saved = only_position ? m_host.save_progress(subscriptions::file_name, text) : m_host.save_setting(subscriptions::file_name, text);
    if (saved) m_table = std::move(table);
    return saved;
}

void SubscriptionStore::disconnect(const std::string& name, const base::Error& why) {
    if (const auto stream = m_readers[name].stream.lock()) {
        stream->why = why;
        stream->ended = true;
    }
    m_readers.erase(name);
}

bool SubscriptionStore::connected(const std::string& name) const {
    const auto found = m_readers.find(name);
    return found != m_readers.end() && !found->second.stream.expired();
}

SubscriptionStore::Entry SubscriptionStore::entry(const std::string& name, const subscriptions::Stored& stored) const {
    const auto unblocked = require_unblocked(m_find_application, stored);
    const bool blocked = !unblocked && unblocked.error().code == base::ErrorCode::failed_precondition;
    return {name, stored, connected(name), blocked ? unblocked.error().message : Text()};
}

Result<std::vector<SubscriptionStore::Entry>> SubscriptionStore::entries() {
    const std::lock_guard lock(m_mutex);
    if (const auto loaded = load(); !loaded) return loaded.error();
    std::vector<Entry> all;
    for (const auto& [name, stored] : *m_table) all.push_back(entry(name, stored));
    return all;
}

Result<SubscriptionStore::Entry> SubscriptionStore::change(const outbox::SubscriptionChange& change, events::OperatorNote by) {
    if (const auto valid = check_subscription_change(change); !valid) return valid.error();
    const std::string& name = change.name;
    const SubscriptionAction action = change.action;
    Result<outbox::Position> start = outbox::Position();
    if (sets_position(action))
        start = change.from_ns != 0 ? feed_position_at(m_host, change.from_ns) : resolve_feed_position(m_host, change.position);
    if (!start) return start.error();
    const auto skipped = action == SubscriptionAction::skip ? records_to_skip(change) : outbox::Position();
    if (!skipped) return skipped.error();

    const std::lock_guard lock(m_mutex);
    const auto before = action == SubscriptionAction::add ? create(change) : find(name);
    if (!before) return before.error();
    subscriptions::Stored after = *before;
    after.last_error.clear();
    after.blocking_event = {};
    if (sets_position(action)) {
        after.position = *start;
        after.skipped.clear();
    }
    if (action == SubscriptionAction::skip) after.skipped[change.event_id] = *skipped;
    forget_passed_skips(after);
    if (sets_webhook(action)) after.webhook = changed_webhook(*before, change.webhook);
    if (action == SubscriptionAction::add || action == SubscriptionAction::resume)
        if (const auto bound = bind_application(after); !bound) return bound.error();
    if (before->webhook.url.empty() || action == SubscriptionAction::resume) {
        after.webhook_incarnation = highest_incarnation(m_host);
        after.webhook_directory = directory_identity(m_host);
    }
    if (action == SubscriptionAction::pause || action == SubscriptionAction::resume) after.paused = action == SubscriptionAction::pause;

    if (const auto possible = m_host.check_settings(); !possible) return possible.error();
    by.action = subscription_audit_text(change, before->position, after);
    if (!change.webhook.url.empty())
        by.action = msg("%1, with a webhook at %2", by.action,
                        base::beginning(delivery::webhook_origin(change.webhook.url), base::limits::text_bytes_max));
    if (const auto logged = write_down(m_host, {}, nullptr, std::move(by)); !logged) return logged.error();
    if (const auto announced = announce_takeover(m_host, action); !announced) return announced.error();
    if (const auto saved = save(name, action == SubscriptionAction::remove ? std::nullopt : std::optional(after)); !saved)
        return saved.error();

    if (action == SubscriptionAction::rewind || action == SubscriptionAction::set_webhook || action == SubscriptionAction::skip)
        disconnect(name, reader_replaced(name));
    if (action == SubscriptionAction::remove) disconnect(name, subscription_missing(name));
    if (action == SubscriptionAction::pause) disconnect(name, subscription_paused(name));
    return entry(name, after);
}

Result<FeedLease> SubscriptionStore::open(const std::string& name, const std::string& user, const outbox::Webhook& webhook) {
    const std::lock_guard lock(m_mutex);
    const auto stored = find(name);
    if (!stored) return stored.error();
    if (stored->paused) return subscription_paused(name);
    if (stored->webhook != webhook)
        return base::invalid_argument(msg("the cluster itself posts subscription \"%1\" to a webhook; add another subscription", name));
    if (const auto unblocked = require_unblocked(m_find_application, *stored); !unblocked) return unblocked.error();
    // An older file may have a URL or a secret that was withdrawn.
    if (const auto current = webhook.url.empty() ? base::Ok{} : m_host.settings().check(std::string(subscriptions::file_name)); !current)
        return current.error();
    // A frozen reader keeps its connection, so it is detected by its missing acknowledgements.
    if (const auto stream = m_readers[name].stream.lock(); stream && m_host.clock().now() - stream->last_heard > reader_silence_max)
        disconnect(name, reader_replaced(name));
    if (connected(name))
        return base::Error{base::ErrorCode::already_exists,
                           msg("subscription \"%1\" already has a reader; stop that one, or add another subscription", name)};
    // A reader that cannot acknowledge would deliver its first batch again and again.
    if (const auto possible = m_host.check_settings(); !possible)
        return base::unavailable(msg("the position of subscription \"%1\" cannot be stored now: %2", name, possible.error().message));
    // A random id cannot be mistaken for one from before a restart or failover.
    const auto id = security::make_identity();
    if (!id) return id.error();
    Reader& reader = m_readers[name];
    if (stored->full && !reader.unmasked_for.contains(user)) {
        const auto note = note_of(Requester{user}, msg("read unmasked subscription \"%1\"", name));
        if (!note) return note.error();
        if (const auto logged = write_down(m_host, {}, nullptr, *note); !logged) return logged.error();
        reader.unmasked_for.insert(user);
    }
    const auto stream = std::make_shared<Stream>();
    stream->last_heard = m_host.clock().now();
    reader.id = *id;
    reader.stream = stream;
    reader.blocking_before = stored->blocking_event;
    const auto check = [stream, &host = m_host, find_application = m_find_application, opened = *stored]() -> Result<> {
        if (stream->ended) return stream->why;
        const auto unblocked = require_unblocked(find_application, opened);
        return unblocked ? require_original(host, opened) : unblocked;
    };
    FeedLease lease{stored->position, stored->types, stored->full, stored->partition_by_payment, *id, check, prefix_of(*stored)};
    for (const auto& [event_id, records] : stored->skipped) lease.skipped.insert(event_id);
    return lease;
}

Result<> SubscriptionStore::acknowledge(const outbox::Acknowledgement& acknowledgement) {
    const auto& [name, reader, position_text, error, blocking] = acknowledgement;
    if (blocking != outbox::BlockingEvent() && (error.empty() || reader == 0 || !is_event_id(blocking.id)))
        return base::invalid_argument(msg("blocking_event: it requires an error, the reader and the id of an event"));
    Result<outbox::Position> position = outbox::Position();
    if (!position_text.empty()) {
        if (reader == 0) return base::invalid_argument(msg("reader: the value from ReadFeed is required with a position"));
        position = outbox::parse_position(position_text);
        if (!position) return position.error();
        // A log that cannot be read now must not hold back the others. The next reader checks the position again.
        if (const auto known = resolve_feed_position(m_host, position_text); !known && known.error().code == base::ErrorCode::out_of_range)
            return known.error();
    }

    const std::lock_guard lock(m_mutex);
    auto stored = find(name);
    if (!stored) return stored.error();
    if (stored->paused) return subscription_paused(name);
    if (auto unblocked = require_unblocked(m_find_application, *stored); !unblocked) return unblocked;
    if (reader != 0 && reader != m_readers[name].id) return reader_replaced(name);
    if (const auto stream = m_readers[name].stream.lock(); stream && reader != 0) stream->last_heard = m_host.clock().now();
    // A delayed acknowledgement does not move the position back.
    for (const auto& [node, record] : *position)
        if (const auto known = stored->position.find(node); known == stored->position.end() || known->second.lsn < record.lsn) {
            stored->position[node] = record;
            stored->acknowledged_ns = m_host.now_ns();
        }
    stored->last_error = base::beginning(error, subscriptions::error_bytes_max);
    forget_passed_skips(*stored);
    stored->blocking_event = blocking;
    stored->blocking_event.subject = base::beginning(blocking.subject, base::limits::text_bytes_max);
    if (const outbox::BlockingEvent& before = m_readers[name].blocking_before; before.id == blocking.id)
        stored->blocking_event.attempts += before.attempts;
    stored->gone = !stored->application.empty() && blocking.http_status == delivery::http_gone;
    if (auto saved = save(name, *stored, true); !saved) return saved;
    auto unblocked = stored->gone ? require_unblocked(m_find_application, *stored) : base::Ok{};
    if (!unblocked) disconnect(name, unblocked.error());
    return unblocked;
}

}  // namespace indoubt::operators
