// SPDX-License-Identifier: GPL-3.0-or-later
// The part of payment admission that keeps each application within its daily total. The total is read from the history at an application's
// first payment of the day, which includes the first one after a restart or a failover. On several hosts, a stored bound stands for the
// authorisations that an outage hides (service/host/authorisation_bounds.h).
//
// A payment is counted under its key before it is submitted, so concurrent payments cannot exceed the total and a retry adds nothing. It
// stops counting only when it is known to be unpaid. Thread-safe.
#pragma once
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "service/payments/waiting.h"

namespace indoubt::operators {

class DailyTotals {
  public:
    explicit DailyTotals(Host& host) : m_host(host) {}
    void stop();

    // For an original payment within its application's grant. If the history is needed, it waits in a queue of that application.
    StageResult reserve(Submission& submission);

  private:
    class Total;
    std::shared_ptr<Total> total_of(const rpcs::Application& application);  // null: it has no daily total
    StageResult read_total(const Submission& submission);

    Host& m_host;
    std::mutex m_mutex;
    bool m_stopped = false;
    std::map<std::string, std::shared_ptr<Total>> m_totals;  // by application
    std::map<std::string, FetchQueue> m_queues;              // likewise, and never erased
};

}  // namespace indoubt::operators
