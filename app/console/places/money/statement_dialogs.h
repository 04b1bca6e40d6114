// SPDX-License-Identifier: GPL-3.0-or-later
// Exports the statement of an account, and reconciles a bank's statement with one.
#pragma once
#include "client/api/operator_client.h"
#include "client/books/statements.h"
#include "feed/actions/job_dialog.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::money {

class AccountField;
class PeriodField;

class StatementDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    StatementDialog(const feed::Context& context, client::Connection cluster, QWidget* parent);

  private:
    void chooseFile();
    void write(const QString& path);

    const client::Connection m_cluster;
    AccountField* m_account;
    PeriodField* m_period;
};

class ReconcileDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    ReconcileDialog(const feed::Context& context, client::Connection cluster, const QStringList& files, QWidget* parent);

  private:
    books::ReconcileRequest request() const;
    void proposeAccount();
    void discardPreview();
    void act();
    void showRun(const books::Reconciled& run, bool recorded);

    const client::Connection m_cluster;
    QStringList m_files;  // if several were opened together
    QLineEdit* m_file;
    AccountField* m_account;
    QLineEdit* m_bankAccount;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    enum class Stage : std::uint8_t { Input, Previewed, Recorded } m_stage = Stage::Input;
};

}  // namespace indoubt::console::money
