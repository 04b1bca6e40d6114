// SPDX-License-Identifier: GPL-3.0-or-later
// Previews a rollback, commit or closing of many payments, and asks for one reason and the number of payments. The list is fixed when the
// dialog opens. The receiver of confirmed() executes the plan. GUI thread.
#pragma once
#include <memory>
#include <stop_token>

#include "client/batch/resolution_plan.h"
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::desk {

class BulkDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    BulkDialog(const feed::Context& context, std::vector<base::Xid> payments, batch::Resolution resolution, QWidget* parent);
    // For the approver of a bulk request. `about` says who asks for what, and why.
    BulkDialog(const feed::Context& context, const batch::ResolutionPlan& requested, const QString& about, QWidget* parent);
    ~BulkDialog() override { m_planning.request_stop(); }
    static QString actionName(batch::Resolution resolution);  // "Close as paid"

  signals:
    void confirmed(const batch::ResolutionPlan& plan, const QString& reason, const QString& ticket, events::AfterRollback after);

  private:
    BulkDialog(const feed::Context& context, const QString& title, bool approves, QWidget* parent);
    void addTables();
    void showPlan(const batch::ResolutionPlan& plan);
    void showRows(const batch::ResolutionPlan& plan);

    const feed::Context m_context;
    const bool m_approves;
    std::stop_source m_planning;
    widgets::CellsModel *m_groups = nullptr, *m_payments = nullptr;
    widgets::TextLabel *m_summary, *m_stake, *m_approval;
    QLineEdit *m_reason = nullptr, *m_ticket = nullptr;
};

}  // namespace indoubt::console::desk
