// SPDX-License-Identifier: GPL-3.0-or-later
// The bulk requests that await approval, one row each. An approver answers all payments of one together, and its requester can withdraw
// it. GUI thread.
#pragma once
#include <vector>

#include "client/batch/approval_batch.h"
#include "feed/actions/many_orders.h"
#include "places/desk/work_list.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::desk {

class BatchList : public WorkList {
    Q_OBJECT
  public:
    BatchList(const feed::Context& context, QWidget* parent);
    void refresh() override;

  private:
    const batch::ApprovalBatch* selected() const;  // null if there is none
    QString describe(const batch::ApprovalBatch& requests) const;
    void showButtons();
    void approve();
    void decline();
    void send(const batch::ApprovalBatch& requests, client::Action answer, const QString& reason, const QString& ticket);

    feed::Context m_context;
    feed::ManyOrders m_orders;
    std::vector<batch::ApprovalBatch> m_batches;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    widgets::TextLabel* m_result;
    QPushButton *m_show, *m_decline, *m_approve;
};

}  // namespace indoubt::console::desk
