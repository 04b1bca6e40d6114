// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the trial balance, and exports the journal.
#pragma once
#include "client/books/period.h"
#include "feed/actions/job_dialog.h"

class QDateEdit;

namespace indoubt::console::widgets {
class CellsModel;
}

namespace indoubt::console::shell {

class PeriodField;

class TrialBalanceDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    TrialBalanceDialog(const feed::Context& context, client::Connection cluster, QWidget* parent);

  private:
    void clear();
    void read();
    void showBalance(const books::TrialBalance& trial);
    void save(const QString& path);

    const client::Connection m_cluster;
    QDateEdit* m_day;
    widgets::CellsModel* m_rows;
    QPushButton* m_save;
    std::string m_csv;
};

class JournalDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    JournalDialog(const feed::Context& context, client::Connection cluster, QWidget* parent);

  private:
    void write(const QString& path);

    const client::Connection m_cluster;
    PeriodField* m_period;
};

}  // namespace indoubt::console::shell
