// SPDX-License-Identifier: GPL-3.0-or-later
// Injects a fault rule that is composed from choices or typed.
#pragma once
#include "feed/actions/job_dialog.h"

class QComboBox;

namespace indoubt::console::watch {

class FaultDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    FaultDialog(const feed::Context& context, QWidget* parent);

  private:
    void compose();
    void inject();

    QComboBox *m_kind, *m_message, *m_record, *m_at, *m_from, *m_to;
    QLineEdit* m_rule;
    widgets::TextLabel* m_hint;
    QStringList m_nodes;
};

}  // namespace indoubt::console::watch
