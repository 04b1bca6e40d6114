// SPDX-License-Identifier: GPL-3.0-or-later
// Adds a directory with transaction managers' logs, or a copy of one together with the time at which it was copied.
#pragma once
#include "places/xa/monitor.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::xa {

class LogDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    LogDialog(Monitor& monitor, QWidget* parent);  // deletes itself

  private:
    void add();

    Monitor& m_monitor;
    QLineEdit *m_directory, *m_copied;
};

}  // namespace indoubt::console::xa
