// SPDX-License-Identifier: GPL-3.0-or-later
// "Customers 5 | Banks 38": selects the accounts that Money lists. Settlement creates many accounts for each bank, which would bury those
// of customers. Both counts follow the filter, and an empty list mentions the matches in the other. Shown only once a bank has such an
// account.
#pragma once
#include "ui/widgets/fwd.h"
#include "ui/widgets/segmented_control.h"

class QPushButton;

namespace indoubt::console::money {

class AccountsModel;

class WhoseAccounts : public widgets::SegmentedControl {
    Q_OBJECT
  public:
    WhoseAccounts(AccountsModel* accounts, widgets::DataTable* table, QWidget* parent);

  private:
    void count();
    AccountsModel* m_accounts;
    widgets::EmptyState* m_elsewhere;
    QPushButton* m_other;
};

}  // namespace indoubt::console::money
