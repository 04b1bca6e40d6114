// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/approval_expirer.h"

#include "events/notes.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {

bool ApprovalExpirer::is_news(const view::Transaction& payment) const {
    const auto& request = payment.request;
    return request && request->end == view::ForceRequest::End::none && !request->changed.empty() && request->ended_hlc == 0 &&
           request->changed_hlc >= m_since_ns;
}

void ApprovalExpirer::look(const std::vector<view::TransactionPtr>& changed, std::int64_t watermark) {
    constexpr auto again_after = std::chrono::seconds(10);  // the node may have crashed before it was on disk
    for (const auto& payment : changed)
        if (is_news(*payment)) m_expired.try_emplace(payment->xid);
    if (m_expired.empty()) return;
    const auto now = m_host.clock().now();
    for (auto one = m_expired.begin(); one != m_expired.end();) {
        const auto payment = m_host.hub().find(one->first);
        if (!payment || !is_news(*payment)) {
            one = m_expired.erase(one);
            continue;
        }
        base::Clock::Time& given = one->second;
        const bool due = given == base::Clock::Time{} || now - given >= again_after;
        if (due && payment->request->changed_hlc <= watermark && write(*payment)) given = now;
        ++one;
    }
}

bool ApprovalExpirer::write(const view::Transaction& payment) {
    const auto node = writer_of(m_host, &payment);
    if (!node) return false;
    events::NoteFacts facts{.kind = events::NoteKind::expiry, .expiry = {payment.request->asked_hlc, payment.request->changed}};
    facts.evidence = m_host.hub().with_view([&](const view::View& view) { return view::evidence_of(payment, view.nodes()); });
    auto note = events::with_facts({}, std::move(facts));
    return m_host.remark(*node, payment.xid, std::make_shared<events::OperatorNote>(std::move(note)), [](const runtime::OutAnswer&) {})
        .ok();
}

}  // namespace indoubt::operators
