// SPDX-License-Identifier: GPL-3.0-or-later
// Caches the currencies that the cluster clears, because starting a payment needs an immediate answer. Thread-safe. Internal to operator.
#pragma once
#include <mutex>
#include <set>

#include "service/host/host.h"

namespace indoubt::operators {

class Cleared {
  public:
    explicit Cleared(Host& host) : m_host(host) {}
    // Adds a leg for each bank's position, if the currency is cleared (payments/clearing/payments.h).
    events::PaymentPtr with_positions(events::PaymentPtr payment);
    // Suspends refreshing while clearing accounts are being opened, so that no payment uses them before every bank has its own.
    void hold(bool on);

  private:
    std::set<base::Currency> now();
    Host& m_host;
    std::mutex m_mutex;
    std::set<base::Currency> m_currencies;  // guarded by m_mutex
    base::Clock::Time m_looked;             // guarded by m_mutex
    bool m_held = false;                    // guarded by m_mutex
};

}  // namespace indoubt::operators
