// SPDX-License-Identifier: GPL-3.0-or-later
// Lists what cannot be proved after a loss, a restore or a dismissal, and accepts one item at a time. GUI thread.
#pragma once
#include "feed/stream/place.h"
#include "rpcs/recovery.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

class QComboBox;

namespace indoubt::console::shell {

class RecoveryDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    RecoveryDialog(const feed::Context& context, QWidget* parent);

  private:
    void load(const QString& result = {});
    void showItems();
    void showSelected();
    void showCorrection();
    events::Outcome settleAs() const;
    void acceptSelected();
    const rpcs::RecoveryItem* selected() const;

    feed::Context m_context;
    rpcs::Recovery m_recovery;
    widgets::CellsModel *m_items, *m_payments, *m_postings;
    widgets::DataTable *m_itemTable, *m_paymentTable, *m_postingTable;
    QComboBox* m_settleAs;
    widgets::TextLabel *m_summary, *m_details = nullptr;
    QLineEdit* m_reason = nullptr;
};

}  // namespace indoubt::console::shell
