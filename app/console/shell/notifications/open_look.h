// SPDX-License-Identifier: GPL-3.0-or-later
// Scans all open payments once a second on behalf of all notifiers. The scan is shared because there may be many thousands of payments and
// it blocks the window. GUI thread.
#pragma once
#include <QObject>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

class OpenLook : public QObject {
    Q_OBJECT
  public:
    static OpenLook* of(feed::Feed* feed);  // each feed has one

  signals:
    // Emitted while the feed is connected and has read the whole state. `toApprove`: the payments with a pending request.
    void looked(const std::vector<indoubt::view::TransactionPtr>& claimed, const std::vector<indoubt::view::TransactionPtr>& toApprove);

  private:
    explicit OpenLook(feed::Feed* feed);
    void look();
    feed::Feed* m_feed;
};

}  // namespace indoubt::console::shell
