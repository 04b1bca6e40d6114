// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the payments that were turned away because the coordinator was down or suspended, or because several managers had no leader.
// Thousands may come in a second, so it tells the hub once a second how many there were. A payment that is
// retried within a minute counts once. The payments themselves it hands on at once, for rules that count only some of them.
#pragma once
#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <utility>

#include "base/periodic_task.h"
#include "base/text.h"
#include "cluster/control/recent_keys.h"
#include "cluster/node/clock.h"
#include "service/hub/hub.h"

namespace indoubt::cluster {

class Rejections {
  public:
    Rejections(operators::Hub& hub, const HostClock& clock);  // before the hub starts

    // Any thread, quick. `protocol`: what the payment would have been made by.
    void add(base::NodeId node, const Text& why, events::PaymentPtr payment, const events::ProtocolChoice& protocol);
    void report();  // pushes the counts to the hub now
    void stop();    // tells what it has; before the hub stops

  private:
    using Time = std::chrono::steady_clock::time_point;

    operators::Hub& m_hub;
    operators::HubSource& m_source;
    const HostClock& m_clock;
    std::mutex m_mutex;                                               // what follows
    std::map<std::pair<base::NodeId, Text>, std::uint64_t> m_counts;  // not reported yet, by node and reason
    RecentKeys m_keys;                                                // of payments that were counted
    std::int64_t m_latest_hlc = 0;
    std::uint64_t m_reported = 0;
    base::PeriodicTask m_task{base::real_clock(), "rejections", base::PeriodicTask::on_request, [this] { report(); }};
};

}  // namespace indoubt::cluster
