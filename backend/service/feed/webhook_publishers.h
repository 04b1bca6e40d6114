// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a publisher for each subscription that has a webhook. Thread-safe.
#pragma once
#include <atomic>
#include <mutex>
#include <set>
#include <string>

#include "base/periodic_task.h"
#include "service/feed/subscription_store.h"
#include "service/host/worker.h"

namespace indoubt::operators {

class WebhookPublishers {
  public:
    WebhookPublishers(Host& host, SubscriptionStore& store);
    ~WebhookPublishers() { stop(); }
    void wake() { m_task.wake(); }  // after a subscription has changed
    void stop();

  private:
    void start_missing();
    void publish(const std::string& name, const outbox::Webhook& webhook);

    Host& m_host;
    SubscriptionStore& m_store;
    std::atomic<int> m_stopping = 0;
    std::mutex m_mutex;
    std::set<std::string> m_running;
    Worker m_worker{"feed-webhook", subscriptions::count_max};
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
