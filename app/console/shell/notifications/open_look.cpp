// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/open_look.h"

namespace indoubt::console::shell {

OpenLook* OpenLook::of(feed::Feed* feed) {
    auto* known = feed->findChild<OpenLook*>(QString(), Qt::FindDirectChildrenOnly);
    return known ? known : new OpenLook(feed);
}

OpenLook::OpenLook(feed::Feed* feed) : QObject(feed), m_feed(feed) { connect(feed, &feed::Feed::secondPassed, this, &OpenLook::look); }

void OpenLook::look() {
    if (!m_feed->connected() || m_feed->reading()) return;
    const view::View& now = m_feed->newest();
    if (!now.shape()) return;
    std::vector<view::TransactionPtr> claimed, toApprove;
    for (const auto& xid : now.open_transactions()) {
        const auto payment = now.find(xid);
        if (!payment) continue;
        if (!payment->claimed_by.empty()) claimed.push_back(payment);
        if (payment->to_approve()) toApprove.push_back(payment);
    }
    emit looked(claimed, toApprove);
}

}  // namespace indoubt::console::shell
