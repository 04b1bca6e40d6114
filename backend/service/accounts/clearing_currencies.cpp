// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/accounts/clearing_currencies.h"

#include "payments/clearing/payments.h"
#include "payments/clearing/standing.h"

namespace indoubt::operators {

static constexpr auto looks_every = std::chrono::seconds(1);  // a node that was down may have reported its accounts since

std::set<base::Currency> Cleared::now() {
    std::lock_guard lock(m_mutex);
    const auto time = m_host.clock().now();
    if (m_held || (m_looked.time_since_epoch().count() != 0 && time - m_looked < looks_every)) return m_currencies;
    if (m_looked.time_since_epoch().count() == 0) m_host.hub().refresh();
    m_looked = time;
    // a currency is never removed
    m_currencies.merge(m_host.hub().with_view([](const view::View& view) { return clearing::cleared(view); }));
    return m_currencies;
}

events::PaymentPtr Cleared::with_positions(events::PaymentPtr payment) { return clearing::with_positions(std::move(payment), now()); }

void Cleared::hold(bool on) {
    std::lock_guard lock(m_mutex);
    m_held = on;
    m_looked = {};
}

}  // namespace indoubt::operators
