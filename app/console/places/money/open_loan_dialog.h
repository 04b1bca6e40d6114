// SPDX-License-Identifier: GPL-3.0-or-later
// Previews the schedule of a new loan, and then pays the loan out.
#pragma once
#include <optional>

#include "client/books/loans.h"
#include "places/money/securities_dialogs.h"

namespace indoubt::console::money {

widgets::CellsModel* makeScheduleModel(QObject* parent);
QList<widgets::CellRow> scheduleRows(const view::Loan& loan, std::optional<std::uint32_t> paid);  // `paid` is empty if it is unknown

class OpenLoanDialog : public PreviewedDialog {
    Q_OBJECT
  public:
    OpenLoanDialog(const feed::Context& context, QWidget* parent);

  signals:
    void opened(const QString& name);

  private:
    void preview() override;
    void carryOut() override;

    std::function<books::LoanOrder()> m_order;  // reads the form
    events::PaymentPtr m_payout;                // as previewed
};

}  // namespace indoubt::console::money
