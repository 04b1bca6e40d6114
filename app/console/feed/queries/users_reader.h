// SPDX-License-Identifier: GPL-3.0-or-later
// Reads permissions and limits from the cluster into the session every few seconds, so that the available buttons follow changes made while
// the console is open. GUI thread.
#pragma once
#include "feed/session/poller.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

class UsersReader : public QObject {
    Q_OBJECT
  public:
    explicit UsersReader(const Context& context, QObject* parent = nullptr);
    void read();  // at once

  private:
    void ask();

    Context m_context;
    Poller m_poller{Poller::pauseMostMs, [this] { ask(); }};
};

}  // namespace indoubt::console::feed
