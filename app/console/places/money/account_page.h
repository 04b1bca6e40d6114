// SPDX-License-Identifier: GPL-3.0-or-later
// The selected account: its balance and controls, what it has committed to, and its activity. Hidden if none is selected. GUI thread.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::console::money {

class AccountBar;
class ActivityPane;
class CommitmentsPane;

class AccountPage : public widgets::Surface {
    Q_OBJECT
  public:
    AccountPage(const feed::Context& context, QWidget* parent);
    const view::AccountId& account() const { return m_account; }  // its name is empty if none is selected
    const AccountBar* controls() const { return m_controls; }
    void refresh();
    QList<QWidget*> regions() const;

  signals:
    void accountChanged();
    void loanActivated(const QString& name);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void select();
    void showBalance();

    feed::Context m_context;
    view::AccountId m_account;
    widgets::ElidedLabel *m_name, *m_number, *m_balance, *m_reserved;
    AccountBar* m_controls;
    CommitmentsPane* m_commitments;
    ActivityPane* m_activity;
};

}  // namespace indoubt::console::money
