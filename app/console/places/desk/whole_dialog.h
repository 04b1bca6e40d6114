// SPDX-License-Identifier: GPL-3.0-or-later
// Commits or rolls back all branches of a payment, or closes a forced one as paid or unpaid: one preview, one reason, and then the result
// at each bank. GUI thread.
#pragma once
#include "client/api/payment_calls.h"
#include "places/desk/force_dialog.h"
#include "ui/widgets/cells_model.h"
#include "view/advice/whole_outcome.h"

namespace indoubt::console::desk {

class WholeDialog : public CaseDialog {
    Q_OBJECT
  public:
    // The payment must be in the view.
    WholeDialog(const feed::Context& context, const base::Xid& xid, events::Outcome outcome, QWidget* parent, bool closes = false);

  private:
    static QString title(events::Outcome outcome, bool closes);
    view::WholeOutcome plan(const view::Transaction& payment) const;
    bool isAbortedAtCoordinator() const;
    void addRisk();
    void addFields();
    void showBanks(const view::WholeOutcome& report, bool preview);
    QString effectAt(base::NodeId bank) const;
    void askForApproval();
    void review();
    void carryOut();
    QString cancellationText() const;
    void showResult(const view::WholeOutcome& result);
    client::WholeRequest request(bool preview) const;

    const events::Outcome m_outcome;
    const bool m_closes;
    const view::WholeOutcome m_shown;  // the preview
    widgets::CellsModel* m_banks;
    widgets::TextLabel* m_remark = nullptr;
    QLineEdit* m_informed = nullptr;
    bool m_asks = false, m_sent = false;
};

}  // namespace indoubt::console::desk
