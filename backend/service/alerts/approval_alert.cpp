// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/approval_alert.h"

#include <algorithm>
#include <utility>

#include "events/alert_names.h"

namespace indoubt::operators {

std::optional<events::Alert> ApprovalAlert::update(const std::vector<view::TransactionPtr>& changed, base::Clock::Time now) {
    for (const view::TransactionPtr& payment : changed) {
        if (payment->to_approve())
            m_waiting.insert_or_assign(payment->xid, payment);
        else
            m_waiting.erase(payment->xid);
    }
    const bool resumed = std::exchange(m_resumed, false);
    if (m_waiting.empty()) {
        if (m_since_ns == 0) return std::nullopt;
        m_not_before = {};
        return events::Alert{events::approval_alert_rule, std::exchange(m_since_ns, 0), false, msg("no request waits for approval"), {}};
    }
    const view::Transaction& newest =
        *std::ranges::max_element(m_waiting, {}, [](const auto& one) { return one.second->request->asked_hlc; })->second;
    const view::ForceRequest& request = *newest.request;
    if (!resumed && (request.asked_hlc <= m_since_ns || now < m_not_before)) return std::nullopt;
    m_since_ns = std::max(m_since_ns, request.asked_hlc);
    m_not_before = now + std::chrono::seconds(10);
    // Channels are outside the cluster's permissions, so the text names no customer and no reference.
    const std::string payment = newest.xid.short_text();
    const Text text = request.kind() == events::OrderKind::forget
                          ? msg("%1 asks for approval to forget a forced outcome of payment %2 (requests waiting: %3)", request.asked_by,
                                payment, m_waiting.size())
                          : msg("%1 asks for approval to force %2 of payment %3 (requests waiting: %4)", request.asked_by,
                                request.commit ? "COMMIT" : "ROLLBACK", payment, m_waiting.size());
    return events::Alert{events::approval_alert_rule, m_since_ns, true, text, "is:to-approve"};
}

}  // namespace indoubt::operators
