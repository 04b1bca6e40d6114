// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the lag of subscriptions in the logs, so that a dead or hung publisher is noticed. Thread-safe.
#pragma once
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "base/periodic_task.h"
#include "service/feed/subscription_store.h"

namespace indoubt::operators {

using SubscriptionList = Result<std::vector<outbox::Subscription>>;

class LagMonitor {
  public:
    LagMonitor(Host& host, SubscriptionStore& store);
    void stop() { m_task.stop(); }

    // These read the logs, so call them on a worker.
    SubscriptionList measure();
    outbox::Subscription measure(const SubscriptionStore::Entry& entry);
    // The result of the last periodic measurement, if there was one. It does not block.
    std::optional<SubscriptionList> latest() const;

  private:
    // No event of these types and this application lies between the two positions.
    struct Search {
        outbox::Types types;
        std::string application;
        outbox::Position from, to;
    };
    void run();
    Result<FeedLag> search(const SubscriptionStore::Entry& entry);

    Host& m_host;
    SubscriptionStore& m_store;
    mutable std::mutex m_mutex;
    std::map<std::string, Search> m_searches;
    std::optional<SubscriptionList> m_latest;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
