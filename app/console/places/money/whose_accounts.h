// SPDX-License-Identifier: GPL-3.0-or-later
// "Customers 5 | Banks 38": which accounts Money lists. Settlement gives each bank many of its own, and customers would be lost among
// them. Both numbers follow the filter, and a list that is empty says what the other one has. It is there once a bank has such an account.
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
