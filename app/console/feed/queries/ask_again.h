// SPDX-License-Identifier: GPL-3.0-or-later
// An answer that lacks what a node's log would have contributed says so: "T is not up". It is asked for again when a node is back, or it
// would go on saying that for as long as nobody asks anything else. While something is still missing it is asked less and less often: a
// node stays away, an index is being made, or a log is damaged. GUI thread.
#pragma once
#include <QObject>
#include <functional>
#include <set>

#include "feed/stream/feed.h"

namespace indoubt::console::feed {

class AskAgain : public QObject {
    Q_OBJECT
  public:
    // `missing`: the last answer lacked something, and no other question is under way.
    AskAgain(const Feed* feed, std::function<bool()> missing, std::function<void()> ask, QObject* parent);

  private:
    void look();
    const Feed* m_feed;
    std::function<bool()> m_missing;
    std::function<void()> m_ask;
    std::set<base::NodeId> m_away;   // at the last look
    int m_wait = 0, m_patience = 0;  // seconds
};

}  // namespace indoubt::console::feed
