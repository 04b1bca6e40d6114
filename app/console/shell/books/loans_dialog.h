// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the loans, shows the schedule of the selected one, and pays it off or cancels it.
#pragma once
#include <vector>

#include "client/api/operator_client.h"
#include "feed/actions/job_dialog.h"
#include "rpcs/closing.h"
#include "view/queries/loans.h"

namespace indoubt::console::widgets {
class CellsModel;
class DataTable;
}  // namespace indoubt::console::widgets

namespace indoubt::console::shell {

class LoansDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    LoansDialog(const feed::Context& context, client::Connection cluster, QWidget* parent);

  private:
    void quotePayoff();
    void cancelLoan();
    void confirmPayoff(const std::string& name, const rpcs::Payoff& quote);
    void readLoans();
    void showLoans();
    void readSchedule();
    void showSchedule(const view::Loan& loan, std::optional<std::uint32_t> paid);

    const client::Connection m_cluster;
    std::vector<view::Loan> m_loans;
    widgets::CellsModel *m_loanRows, *m_scheduleRows;
    widgets::DataTable* m_loanTable;
};

}  // namespace indoubt::console::shell
