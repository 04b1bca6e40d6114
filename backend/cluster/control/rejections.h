// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the payments that were rejected because the coordinator was down or suspended, because several managers had no leader, or because
// a disk was nearly full. There may be thousands per second, so the counts go to the hub once a second. A payment that is retried within a
// minute counts once. The payments themselves are passed on immediately, for alert rules with a filter and for the journal, from which
// searches find them.
#pragma once
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <tuple>
#include <vector>

#include "base/periodic_task.h"
#include "base/text.h"
#include "cluster/control/recent_keys.h"
#include "cluster/node/clock.h"
#include "service/hub/hub.h"

namespace indoubt::cluster {

struct Rejection {
    base::NodeId node = {};  // It should have accepted the payment.
    Text why = {};
    events::PaymentPtr payment = {};
    events::ProtocolChoice protocol = {};
    std::int64_t hlc = 0;
};

class Rejections {
  public:
    Rejections(operators::Hub& hub, const HostClock& clock);  // before the hub starts

    // Any thread; returns quickly. `protocol` is the one that the payment would have used.
    void add(base::NodeId node, const Text& why, events::PaymentPtr payment, const events::ProtocolChoice& protocol);
    // No log records a rejection, so a gateway shares its own with the other gateways, which count them too.
    void share_with(std::function<void(Rejection)> others) { m_share = std::move(others); }  // before any add()
    bool count(const Rejection& rejection);                                                  // false: it is a retry, and was counted before
    // This gateway's journal has the rejections up to this time. It asks the others for later ones.
    void set_earlier_run_hlc(std::int64_t hlc) { m_earlier_run_hlc = hlc; }  // before it connects to them
    std::int64_t earlier_run_hlc() const { return m_earlier_run_hlc; }
    void report();  // pushes the counts to the hub now
    void stop();    // reports the pending counts; call it before the hub stops

  private:
    // A sum that would overflow continues in another count.
    struct Count {
        std::uint64_t payments = 0;
        std::int64_t minor = 0;
    };
    using Time = std::chrono::steady_clock::time_point;

    operators::Hub& m_hub;
    operators::HubSource& m_source;
    const HostClock& m_clock;
    std::function<void(Rejection)> m_share;
    std::int64_t m_earlier_run_hlc = 0;
    std::mutex m_mutex;                                                                                   // guards the members below
    std::map<std::tuple<std::int64_t, base::NodeId, Text, base::Currency>, std::vector<Count>> m_counts;  // unreported, by their second
    RecentKeys m_keys;                                                                                    // of payments that were counted
    std::int64_t m_latest_hlc = 0;
    std::uint64_t m_reported = 0;
    std::int64_t m_kept_day = 0;
    std::uint64_t m_kept = 0;  // on that day
    base::PeriodicTask m_task{base::real_clock(), "rejections", base::PeriodicTask::on_request, [this] { report(); }};
};

}  // namespace indoubt::cluster
