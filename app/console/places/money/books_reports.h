// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the trial balance, and exports the journal.
#pragma once
#include "client/books/period.h"
#include "feed/actions/job_dialog.h"
#include "feed/session/poller.h"
#include "ui/widgets/cells_model.h"

class QDateEdit;

namespace indoubt::console::money {

class PeriodField;

class TrialBalancePane : public QWidget {
    Q_OBJECT
  public:
    TrialBalancePane(const feed::Context& context, QWidget* parent);

  protected:
    void showEvent(QShowEvent*) override { m_reader.replace(); }

  private:
    void read();
    void showBalance(const books::TrialBalance& trial);

    const feed::Context m_context;
    feed::Poller m_reader;  // It reads every posting, so only on request.
    QDateEdit* m_day;
    widgets::CellsModel* m_rows;
    widgets::TextLabel* m_result;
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

}  // namespace indoubt::console::money
