// SPDX-License-Identifier: GPL-3.0-or-later
// Rights and limits change while the console is open: reads them from the cluster every few seconds into the session, so that nobody keeps
// a button, or lacks one, that was right when the window was opened. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::feed {

class UsersReader : public QObject {
    Q_OBJECT
  public:
    explicit UsersReader(const Context& context, QObject* parent = nullptr);
    void read();  // now; nothing while an answer is still to come

  private:
    Context m_context;
    int m_secondsSince = 0;
    bool m_underWay = false;
};

}  // namespace indoubt::console::feed
