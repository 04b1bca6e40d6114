// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs that open several accounts at once.
#pragma once
#include <vector>

#include "client/import/account_list.h"
#include "places/money/previewed_dialog.h"

class QComboBox;

namespace indoubt::console::money {

// Opens the payer and the payee of a first payment. Only their names have to be typed.
class FirstAccountsDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    FirstAccountsDialog(const feed::Context& context, QWidget* parent);

  private:
    struct Row {
        QLineEdit *holder, *number;
        QComboBox* bank;
    };
    void addAccount(const char* name, const QString& label);
    void openAccounts();

    std::vector<Row> m_rows;
    QLineEdit* m_currency = nullptr;
};

class ImportAccountsDialog : public PreviewedDialog {
    Q_OBJECT
  public:
    ImportAccountsDialog(const feed::Context& context, QWidget* parent);

  private:
    void preview() override;
    void carryOut() override;

    workload::AccountPlan m_plan;
};

}  // namespace indoubt::console::money
