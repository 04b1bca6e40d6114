// SPDX-License-Identifier: GPL-3.0-or-later
// All news of one person, read or not, each with its whole remark. Enter opens the payments that a line is about. GUI thread.
#pragma once
#include <QDialog>

namespace indoubt::console::shell {

class NotificationList : public QDialog {
    Q_OBJECT
  public:
    NotificationList(const QStringList& lines, QWidget* parent);  // it deletes itself when it closes

  signals:
    void chosen(int row);  // it has closed by then
};

}  // namespace indoubt::console::shell
