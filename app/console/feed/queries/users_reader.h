// SPDX-License-Identifier: GPL-3.0-or-later
// Reads permissions and limits from the cluster into the session every few seconds, so that the available buttons follow changes made while
// the console is open. GUI thread.
#pragma once
#include "feed/stream/place.h"

namespace indoubt::console::feed {

class UsersReader : public QObject {
    Q_OBJECT
  public:
    explicit UsersReader(const Context& context, QObject* parent = nullptr);
    void read();  // does nothing while a query is in progress

  private:
    Context m_context;
    int m_secondsSince = 0;
    bool m_underWay = false;
};

}  // namespace indoubt::console::feed
