// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps Selection::story() current. It asks the cluster when another payment is selected, and when a related one changes. GUI thread.
#pragma once
#include <QObject>
#include <cstdint>

#include "feed/session/poller.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

class StoryReader : public QObject {
    Q_OBJECT
  public:
    StoryReader(const Context& context, QObject* parent);

  private:
    void restart();
    void look(const FeedDelta& delta);
    void ask();
    void take(const base::Result<view::PaymentStory>& answer);
    bool hasCluster() const;

    Context m_context;
    static constexpr qint64 pauseMs = 300, retryMs = 2000;
    Poller m_poller{pauseMs, [this] { ask(); }};
    std::uint64_t m_scheduledVersion = 0;
};

// The selected attempt from the view, or the selected request from the story. Null: there is none, or it is not known yet.
view::TransactionPtr selectedRow(const Context& context);

}  // namespace indoubt::console::feed
