// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/session/selection.h"

namespace indoubt::console::feed {

void Selection::selectPayment(const base::Xid& xid) {
    if (xid == m_xid && m_event.empty()) return;
    const bool payment = xid != m_xid, event = !m_event.empty();
    m_xid = xid;
    m_event = {};
    if (payment) emit paymentChanged();
    if (event) emit eventChanged();
    emit changed();
}

void Selection::selectNode(base::NodeId node) {
    if (node == m_node) return;
    m_node = node;
    emit nodeChanged();
    emit changed();
}

void Selection::selectAccount(base::NodeId node, const QString& account) {
    if (account == m_account && node == m_node) return;
    const bool other = node != m_node;
    m_node = node;
    m_account = account;
    if (other) emit nodeChanged();
    emit accountChanged();
    emit changed();
}

void Selection::selectEvent(const events::EventRef& event, const base::Xid& xid) {
    if (event == m_event && (xid.empty() || xid == m_xid)) return;
    const bool payment = !xid.empty() && xid != m_xid;
    if (payment) m_xid = xid;
    m_event = event;
    if (payment) emit paymentChanged();
    emit eventChanged();
    emit changed();
}

void Selection::setStory(std::shared_ptr<const view::PaymentStory> story, bool unknown) {
    if (story == m_story && unknown == m_storyUnknown) return;
    m_story = std::move(story);
    m_storyUnknown = unknown;
    emit storyChanged();
}

}  // namespace indoubt::console::feed
