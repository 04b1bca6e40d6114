// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/lag_monitor.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "messaging/delivery/webhook_sink.h"

namespace indoubt::operators {

LagMonitor::LagMonitor(Host& host, SubscriptionStore& store)
    : m_host(host), m_store(store), m_task(host.clock(), "feed-lag", std::chrono::seconds(1), [this] { run(); }) {
    m_task.wake();
}

void LagMonitor::run() {
    SubscriptionList list = measure();
    const std::lock_guard lock(m_mutex);
    if (list)
        std::erase_if(m_searches,
                      [&](const auto& entry) { return std::ranges::count(*list, entry.first, &outbox::Subscription::name) == 0; });
    m_latest = std::move(list);
}

std::optional<SubscriptionList> LagMonitor::latest() const {
    const std::lock_guard lock(m_mutex);
    return m_latest;
}

SubscriptionList LagMonitor::measure() {
    const auto entries = m_store.entries();
    if (!entries) return entries.error();
    std::vector<outbox::Subscription> list;
    for (const auto& entry : *entries) list.push_back(measure(entry));
    return list;
}

// Continues the previous search, so that a subscription to rare events does not read the same records every second.
Result<FeedLag> LagMonitor::search(const SubscriptionStore::Entry& entry) {
    const subscriptions::Stored& stored = entry.stored;
    std::unique_lock lock(m_mutex);
    const Search previous = m_searches[entry.name];
    lock.unlock();
    const bool continues = previous.from == stored.position && previous.types == stored.types && previous.application == stored.application;
    auto lag = measure_feed_lag(m_host, continues ? previous.to : stored.position, stored.types, entry.application_prefix());
    // A repaired log may have lost the searched records, and still contain the stored position.
    if (!lag && continues && lag.error().code == base::ErrorCode::out_of_range)
        lag = measure_feed_lag(m_host, stored.position, stored.types, entry.application_prefix());
    lock.lock();
    if (lag) m_searches[entry.name] = {stored.types, stored.application, stored.position, lag->searched};
    return lag;
}

outbox::Subscription LagMonitor::measure(const SubscriptionStore::Entry& entry) {
    using enum outbox::SubscriptionState;
    const subscriptions::Stored& stored = entry.stored;
    outbox::Subscription result;
    result.name = entry.name;
    result.types = outbox::short_names(stored.types);
    result.full = stored.full;
    result.partition_by_payment = stored.partition_by_payment;
    result.webhook = delivery::webhook_origin(stored.webhook.url);
    result.parallel = stored.webhook.parallel;
    result.content_type = stored.webhook.content_type;
    result.application = stored.application;
    result.blocking_event = stored.blocking_event;
    // An application's events omit the prefix, but operators know a payment by its stored key.
    if (std::string& key = result.blocking_event.subject; !key.empty()) key.insert(0, entry.application_prefix());
    result.position = outbox::position_text(stored.position);
    result.acknowledged_ns = stored.acknowledged_ns;
    result.last_error = base::verbatim(stored.last_error);
    result.state = entry.connected ? connected : disconnected;
    if (!stored.last_error.empty()) result.state = failing;

    const auto lag = search(entry);
    // Records without an event remain if the search has reached its limit.
    if (lag && (lag->oldest_ns != 0 || lag->records == 0)) {
        if (lag->oldest_ns != 0) result.lag_ns = std::max<std::int64_t>(m_host.now_ns() - lag->oldest_ns, 1);
        result.records_behind = lag->records;
        result.unread_nodes = lag->unread_nodes;
    } else {
        for (const NodeFacts& node : m_host.logs()) result.unread_nodes.push_back(node.node.name());
    }
    if (!lag && (lag.error().code == base::ErrorCode::out_of_range || lag.error().code == base::ErrorCode::data_loss)) {
        result.state = blocked;
        result.last_error = lag.error().message;
    }
    if (!entry.blocked.empty()) {
        result.state = blocked;
        result.last_error = entry.blocked;
        result.blocked_by = stored.gone ? outbox::BlockedBy::gone_receiver : outbox::BlockedBy::removed_application;
    }
    if (stored.paused) result.state = paused;
    return result;
}

}  // namespace indoubt::operators
