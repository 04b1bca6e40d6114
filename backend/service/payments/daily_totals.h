// SPDX-License-Identifier: GPL-3.0-or-later
// The step of payment admission that keeps each application within its daily total. The total is read from the history at an application's
// first payment of the day, which includes the first one after a restart or a failover. On several hosts, a stored bound stands for the
// authorisations that an outage hides (service/host/authorisation_bounds.h).
//
// A payment is counted under its key before it is submitted, so concurrent payments cannot exceed the total and a retry adds nothing. It
// stops counting only when it is known to be unpaid. Thread-safe.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "service/access/users.h"
#include "service/host/host.h"
#include "service/host/worker.h"

namespace indoubt::operators {

class DailyTotals {
  public:
    // Continues the admission, with the contract of Host::submit. A payment with a refusal is not counted, and must not start.
    using Next = std::function<Result<>(std::optional<base::Error> refusal, ProgressCallback)>;

    explicit DailyTotals(Host& host) : m_host(host) {}
    void stop();

    // For an original payment within the grant. If the history is needed, it continues on a worker that only this application uses.
    Result<> count(const ApplicationPtr& application, const events::PaymentPtr& payment, ProgressCallback progress, Next next);

  private:
    class Total;

    Host& m_host;
    std::mutex m_mutex;
    bool m_stopped = false;
    std::map<std::string, std::shared_ptr<Total>> m_totals;  // by application
    std::map<std::string, Worker> m_workers;                 // likewise, and never erased
};

}  // namespace indoubt::operators
