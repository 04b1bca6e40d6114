// SPDX-License-Identifier: GPL-3.0-or-later
// The selected account as support staff need it: balance, controls, holds, waiting payments, loans and recent payments in every state.
// Each payment opens on the Desk. GUI thread.
#pragma once
#include <optional>
#include <vector>

#include "feed/queries/payment_pages.h"
#include "places/money/list_model.h"
#include "ui/widgets/pane_head.h"
#include "view/fold/accounts/account_identity.h"
#include "view/queries/loans.h"

namespace indoubt::console::money {

class AccountBar;

class CustomerPage : public QWidget {
    Q_OBJECT
  public:
    CustomerPage(const feed::Context& context, QWidget* parent);
    void refresh();
    QList<QWidget*> regions() const;

  protected:
    void hideEvent(QHideEvent* event) override;

  private:
    struct List {
        ListModel* model = nullptr;
        widgets::DataTable* table = nullptr;
        widgets::Pane* pane = nullptr;
        void show(std::vector<Line> lines, const QString& caveat) const;  // An empty list says "none", unless there is a caveat.
    };
    List makeList(const char* name, const QString& title, const QList<widgets::Column>& columns);
    void showBalance();
    void showHolds();
    void showPayments(const feed::PaymentPages& query, const List& list);
    void showLoans();
    void readLoans();
    bool isOwn(const events::Leg& leg) const { return view::identity_of(leg) == m_account; }

    feed::Context m_context;
    view::AccountId m_selected, m_account;  // The second is the one that is shown.
    feed::PaymentPages *m_recent, *m_waiting;
    feed::Poller m_loanPoller;
    std::optional<std::vector<view::Loan>> m_allLoans;  // absent while they are unknown
    bool m_loansComplete = false;
    widgets::EmptyState* m_nothing;
    QWidget* m_body;
    widgets::ElidedLabel *m_name, *m_balance;
    AccountBar* m_controls;
    List m_payments, m_holds, m_orders, m_loans;
};

}  // namespace indoubt::console::money
