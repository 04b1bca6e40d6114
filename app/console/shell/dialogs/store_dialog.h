// SPDX-License-Identifier: GPL-3.0-or-later
// Compares the store of a participant's external accounts with its log, and books lost payments again. GUI thread.
#pragma once
#include "client/api/store_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::shell {

class StoreDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    StoreDialog(const feed::Context& context, base::NodeId node, QWidget* parent);

  private:
    void compare(const QString& problem = {});
    void showReport();
    QString adviceText() const;
    void toggleSkipped();
    void repair();

    feed::Context m_context;
    client::StoreRepair m_repair;
    widgets::CellsModel* m_entries;
    widgets::DataTable* m_table;
    widgets::TextLabel* m_words;
    QPushButton *m_skip, *m_skipAll;
    QLineEdit* m_reason;
    QString m_problem;  // why the last repair has stopped
};

}  // namespace indoubt::console::shell
