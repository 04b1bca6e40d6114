// SPDX-License-Identifier: GPL-3.0-or-later
// The menu under the user's name in the band, and the commands that change the user. The owner of a sandbox can act under another name to
// practise four-eyes approval.
#pragma once
#include <QMenu>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

class UserMenu : public QMenu {
    Q_OBJECT
  public:
    // The menu lists other commands as well, which must be registered already.
    UserMenu(const feed::Context& context, QWidget* window);

  private:
    void askForName();
    void addCommandEntries(std::initializer_list<const char*> ids);

    feed::Context m_context;
};

}  // namespace indoubt::console::shell
