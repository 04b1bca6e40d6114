// SPDX-License-Identifier: GPL-3.0-or-later
// Lists all notifications of one user, read and unread, with their full remarks. Enter opens the payments of a row. GUI thread.
#pragma once
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::shell {

class NotificationList : public widgets::DialogFrame {
    Q_OBJECT
  public:
    NotificationList(const QStringList& lines, QWidget* parent);  // it deletes itself when it closes

  signals:
    void chosen(int row);  // it has closed by then
};

}  // namespace indoubt::console::shell
