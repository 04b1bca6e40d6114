// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/feed_reader.h"

#include "net/security/token.h"
#include "service/feed/host_logs.h"
#include "storage/disk/directory_files.h"
#include "view/fold/xa.h"

namespace indoubt::operators {
namespace {

constexpr int lag_search_records_max = 50'000;

Result<> require_feed(const Host& host) {
    if (!view::has_databases(host.facts().shape)) return base::Ok{};
    return base::failed_precondition(msg("the event feed describes payments, and is not available for XA transactions"));
}

}  // namespace

Result<outbox::Position> resolve_feed_position(Host& host, std::string_view text) {
    if (text == "now") return feed_position_at(host, INT64_MAX);
    if (const auto available = require_feed(host); !available) return available.error();
    auto position = outbox::parse_position(text);
    if (!position) return position;
    HostLogs logs(host);
    if (const auto checked = outbox::check_position(logs, *position); !checked) return checked.error();
    return position;
}

Result<outbox::Position> feed_position_at(Host& host, std::int64_t time_ns) {
    if (const auto available = require_feed(host); !available) return available.error();
    HostLogs logs(host);
    logs.synchronise();  // If this fails, the position is only earlier than necessary.
    return outbox::position_at(logs, time_ns);
}

Result<outbox::Encoding> feed_encoding(Host& host, bool full, bool partition_by_payment, const std::string& application_prefix) {
    const std::string path = host.data_file(storage::feed_key_file);
    auto key = path.empty() ? Result<std::string>(std::string()) : security::read_token_file(path);
    if (!key) return base::data_loss(msg("the feed cannot compute account ids: %1; restore this file from a backup", key.error().message));
    host.settings().reread(storage::feed_key_file);
    if (const auto valid = host.settings().check(storage::feed_key_file); !valid) return valid.error();
    // Only half of the digest is published, so it cannot be extended to the id of a longer name.
    auto account_id = [secret = std::move(*key)](NodeId node, const std::string& name) {
        return security::hash_of_token(secret + node.name() + "/" + name).substr(0, 32);
    };
    return outbox::Encoding{host.facts().shape.identity, std::move(account_id), full, partition_by_payment, application_prefix};
}

Result<FeedLag> measure_feed_lag(Host& host, const outbox::Position& position, const outbox::Types& types,
                                 const std::string& application_prefix) {
    HostLogs logs(host);
    outbox::Reader reader(logs, position, types, application_prefix);
    if (const auto refreshed = reader.refresh(); !refreshed) return refreshed.error();
    const auto* facts = reader.peek();
    for (int records = 0; facts && facts->empty() && records < lag_search_records_max; ++records) {
        reader.advance();
        facts = reader.peek();
    }
    if (const auto intact = reader.intact(); !intact) return intact.error();
    const std::int64_t oldest_ns = facts && !facts->empty() ? facts->front().time_ns : 0;
    return FeedLag{oldest_ns, reader.records_left(), reader.position(), logs.unread_nodes(reader)};
}

Result<outbox::Position> find_feed_event(Host& host, const outbox::Position& position, const outbox::Types& types,
                                         const std::string& application_prefix, const std::string& id) {
    constexpr std::size_t events_max = 4 * outbox::batch_events_max, records_max = 1'000'000;
    HostLogs logs(host);
    outbox::Reader reader(logs, position, types, application_prefix);
    if (const auto refreshed = reader.refresh(); !refreshed) return refreshed.error();
    outbox::Position found;
    for (std::size_t events = 0, records = 0; events < events_max && records < records_max; ++records) {
        const auto* facts = reader.peek();
        if (!facts) break;
        for (const outbox::Fact& fact : *facts)
            if (outbox::id_of(fact) == id) found[fact.node] = fact.place;
        events += facts->size();
        reader.advance();
    }
    return found;
}

}  // namespace indoubt::operators
