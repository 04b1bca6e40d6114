// SPDX-License-Identifier: GPL-3.0-or-later
// Repeats a query whose answer was incomplete because a log could not be read: when a node is back, and with backoff while a node is down,
// an index is being built or a log is damaged. GUI thread only.
#pragma once
#include <QObject>
#include <functional>
#include <set>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

class AskAgain : public QObject {
    Q_OBJECT
  public:
    // `missing` returns true if the last answer was incomplete and no other query is in progress.
    AskAgain(const Feed* feed, std::function<bool()> missing, std::function<void()> ask, QObject* parent);

  private:
    void look();
    const Feed* m_feed;
    std::function<bool()> m_missing;
    std::function<void()> m_ask;
    std::set<base::NodeId> m_away;   // at the last check
    int m_wait = 0, m_patience = 0;  // seconds
};

}  // namespace indoubt::console::feed
