// SPDX-License-Identifier: GPL-3.0-or-later
// In which currencies the cluster clears, for whoever begins a payment: that needs an answer at once. Any thread. Internal to operator.
#pragma once
#include <mutex>
#include <set>

#include "service/host/host.h"

namespace indoubt::operators {

class Cleared {
  public:
    explicit Cleared(Host& host) : m_host(host) {}
    // The payment with a leg for each bank's position, where that is counted (payments/clearing/payments.h).
    events::PaymentPtr with_positions(events::PaymentPtr payment);
    // While accounts are being opened some banks have theirs already: no payment names them before all do.
    void hold(bool on);

  private:
    std::set<base::Currency> now();
    Host& m_host;
    std::mutex m_mutex;
    std::set<base::Currency> m_currencies;  // m_mutex
    base::Clock::Time m_looked;             // m_mutex
    bool m_held = false;                    // m_mutex
};

}  // namespace indoubt::operators
