// SPDX-License-Identifier: GPL-3.0-or-later
// One look a second over all payments that are open, for whoever tells news of them: there may be many thousands, and the window waits for
// it. GUI thread.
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
    // While there is contact, and all of the state has been read. `toApprove`: whose request stands.
    void looked(const std::vector<indoubt::view::TransactionPtr>& claimed, const std::vector<indoubt::view::TransactionPtr>& toApprove);

  private:
    explicit OpenLook(feed::Feed* feed);
    void look();
    feed::Feed* m_feed;
};

}  // namespace indoubt::console::shell
