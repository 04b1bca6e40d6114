// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/ask_again.h"

#include <algorithm>
#include <utility>

namespace indoubt::console::feed {

namespace {
constexpr int soon_s = 2, seldom_s = 60;
}

AskAgain::AskAgain(const Feed* feed, std::function<bool()> missing, std::function<void()> ask, QObject* parent)
    : QObject(parent), m_feed(feed), m_missing(std::move(missing)), m_ask(std::move(ask)) {
    connect(feed, &Feed::secondPassed, this, &AskAgain::look);
}

void AskAgain::look() {
    if (!m_missing() || m_feed->outOfTouch()) return;
    std::set<base::NodeId> away;
    for (const view::NodeRow& node : m_feed->newest().nodes())
        if (node.state == view::NodeState::down || node.state == view::NodeState::suspended || node.state == view::NodeState::unreachable)
            away.insert(node.node);
    const std::set<base::NodeId> before = std::exchange(m_away, away);
    if (!std::includes(away.begin(), away.end(), before.begin(), before.end())) m_wait = m_patience = 0;  // one of them is back
    if (--m_wait > 0) return;
    m_wait = m_patience = std::clamp(2 * m_patience, soon_s, seldom_s);
    m_ask();
}

}  // namespace indoubt::console::feed
