// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/webhook_publishers.h"

#include "messaging/delivery/publisher.h"
#include "messaging/delivery/webhook_sink.h"
#include "service/feed/feed_batches.h"

namespace indoubt::operators {

WebhookPublishers::WebhookPublishers(Host& host, SubscriptionStore& store)
    : m_host(host), m_store(store), m_task(host.clock(), "feed-webhooks", std::chrono::seconds(3), [this] { start_missing(); }) {
    m_task.wake();
}

void WebhookPublishers::stop() {
    m_stopping = 1;
    m_task.stop();
    m_worker.stop();
}

void WebhookPublishers::start_missing() {
    const auto entries = m_store.entries();
    if (!entries) return;  // An alert reports the unreadable file.
    for (const SubscriptionStore::Entry& entry : *entries) {
        if (const std::lock_guard lock(m_mutex); entry.stored.webhook.url.empty() || !m_running.insert(entry.name).second) continue;
        m_worker.run([this, entry] {
            publish(entry.name, entry.stored.webhook);
            const std::lock_guard lock(m_mutex);
            m_running.erase(entry.name);
        });
    }
}

// It returns when the webhook is changed or removed, or after an error that the publisher does not retry.
void WebhookPublishers::publish(const std::string& name, const outbox::Webhook& webhook) {
    const std::size_t batch_events = delivery::webhook_batch_events(webhook);
    const auto read = [&](const outbox::TakeBatch& take, const std::stop_token& stop) {
        const auto lease = m_store.open(name, "webhook", webhook);
        const auto cancelled = [&] { return stop.stop_requested() || m_stopping != 0; };
        Result<> ended =
            lease ? read_feed(m_host, *lease, {.follows = true, .limit = batch_events, .cancelled = cancelled}, take) : lease.error();
        // This publisher has no terminal, so the subscription shows its errors.
        if (!ended && !cancelled() && ended.error().code != base::ErrorCode::invalid_argument)
            static_cast<void>(
                m_store.acknowledge({.subscription = name, .reader = lease ? lease->reader : 0, .error = ended.error().message.english()}));
        return ended;
    };
    delivery::Publisher publisher({.subscription = name,
                                   .open_sink = [&] { return delivery::open_webhook_sink(webhook); },
                                   .log = [](const Text&) {},
                                   .read = read,
                                   .acknowledge = std::bind_front(&SubscriptionStore::acknowledge, &m_store),
                                   .batch_events = batch_events},
                                  m_stopping);
    static_cast<void>(publisher.run());
}

}  // namespace indoubt::operators
