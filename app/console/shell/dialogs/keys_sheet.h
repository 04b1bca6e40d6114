// SPDX-License-Identifier: GPL-3.0-or-later
// Every key on one sheet.
#pragma once
#include <QDialog>

namespace indoubt::console::shell {

class KeysSheet : public QDialog {
    Q_OBJECT
  public:
    explicit KeysSheet(QWidget* parent);
};

}  // namespace indoubt::console::shell
