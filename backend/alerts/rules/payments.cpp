// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/rules/payments.h"

#include <algorithm>

namespace indoubt::rules {

bool PaymentEnds::knows(const view::Transaction& payment) const {
    return !payment.open() && !m_open.contains(payment.xid) && (m_over.contains(payment.xid) || payment.ended_hlc < m_forgotten_ns);
}

PaymentEnds::News PaymentEnds::look(const view::Transaction& payment) {
    if (payment.open()) {
        const bool seen_over =
            m_over.contains(payment.xid) || (m_first_ns != 0 && payment.begun_hlc >= m_first_ns && payment.begun_hlc < m_forgotten_ns);
        if (m_open.insert(payment.xid).second && seen_over) m_reopened.insert(payment.xid);
        return News::open;
    }
    if (knows(payment)) return News::known;
    m_open.erase(payment.xid);
    const bool again = m_reopened.erase(payment.xid) != 0;
    if (m_over.insert(payment.xid).second) m_ended.emplace_back(payment.ended_hlc, payment.xid);
    return again ? News::again : News::over;
}

void PaymentEnds::advance(std::int64_t watermark_ns) {
    if (m_first_ns == 0) m_first_ns = watermark_ns;
    m_forgotten_ns = std::max(m_forgotten_ns, watermark_ns - remembered_ns);
    for (; !m_ended.empty() && m_ended.front().first < m_forgotten_ns; m_ended.pop_front()) m_over.erase(m_ended.front().second);
}

void tell(Gauge& gauge, PaymentEnds::News news, const view::Transaction& payment) {
    switch (news) {
        case PaymentEnds::News::open:
            return gauge.open(payment);
        case PaymentEnds::News::over:
            return gauge.over(payment);
        case PaymentEnds::News::again:
            gauge.over_again(payment);
            [[fallthrough]];
        case PaymentEnds::News::known:
            return gauge.over_if_resolved(payment);
    }
}

}  // namespace indoubt::rules
