// SPDX-License-Identifier: GPL-3.0-or-later
// Every key on one sheet.
#pragma once
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::shell {

class KeysSheet : public widgets::DialogFrame {
    Q_OBJECT
  public:
    explicit KeysSheet(QWidget* parent);
};

}  // namespace indoubt::console::shell
