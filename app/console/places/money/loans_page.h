// SPDX-License-Identifier: GPL-3.0-or-later
// The loans beside the schedule of the selected one, which can be paid off or cancelled. It always shows the present. GUI thread.
#pragma once
#include <optional>
#include <vector>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "rpcs/closing.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/list_page.h"
#include "view/queries/loans.h"

namespace indoubt::console::money {

class LoansPage : public feed::Page {
    Q_OBJECT
  public:
    LoansPage(const feed::Context& context, QWidget* parent);
    void activate() override;
    bool focusFilter() override;
    QList<QWidget*> regions() const override { return {m_list->table(), m_schedule->body()}; }
    void showLoan(const QString& name);

  private:
    void addActions();
    const view::Loan* chosen() const;
    QString whyNotChange() const;
    void readLoans();
    void showLoans();
    void choose(const QString& name);
    void showSchedule();
    void showActions();
    void quotePayoff();
    void confirmPayoff(const std::string& name, const rpcs::Payoff& quote);

    const feed::Context m_context;
    feed::Poller m_poller;
    std::vector<view::Loan> m_loans;
    QString m_chosen, m_caveat;           // The second says why loans may be missing.
    std::optional<std::uint32_t> m_paid;  // the number of paid instalments of the chosen loan
    widgets::CellsModel *m_loanRows, *m_scheduleRows;
    widgets::PaneHead* m_head;
    widgets::ListPage* m_list;
    widgets::Pane* m_schedule;
    QPushButton *m_first = nullptr, *m_payOff = nullptr, *m_cancel = nullptr;
};

}  // namespace indoubt::console::money
