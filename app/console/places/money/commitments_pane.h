// SPDX-License-Identifier: GPL-3.0-or-later
// What an account has committed to: its holds and card reservations, its scheduled payments and its loans. GUI thread.
#pragma once
#include <array>
#include <optional>
#include <vector>

#include "feed/queries/payment_pages.h"
#include "places/money/list_model.h"
#include "view/fold/accounts/account_identity.h"
#include "view/queries/loans.h"

namespace indoubt::console::money {

class CommitmentsPane : public QWidget {
    Q_OBJECT
  public:
    enum Tab { Holds, Scheduled, Loans };

    CommitmentsPane(const feed::Context& context, QWidget* parent);
    void refresh(const view::AccountId& account);
    base::Amount reserved() const { return m_reserved; }  // the sum of the listed reservations
    QList<QWidget*> regions() const;

  signals:
    void reservedChanged();
    void loanActivated(const QString& name);

  protected:
    void hideEvent(QHideEvent* event) override;

  private:
    struct List {
        QString title, none;
        ListModel* model = nullptr;
        widgets::DataTable* table = nullptr;
        widgets::EmptyState* empty = nullptr;
        QString caveat = {};  // why lines may be missing
    };
    List makeList(const char* name, const QString& title, const QString& none, const QList<widgets::Column>& columns);
    void showList(Tab tab, std::vector<Line> lines, const QString& caveat);
    const List& current() const;
    void showHolds();
    void showScheduled();
    void showLoans();
    void readLoans();

    feed::Context m_context;
    view::AccountId m_account;
    feed::PaymentPages *m_authorised, *m_waiting;
    feed::Poller m_loanPoller;
    std::optional<std::vector<view::Loan>> m_allLoans;  // absent while they are unknown
    bool m_loansComplete = false;
    base::Amount m_reserved;
    widgets::PaneHead* m_head;
    widgets::SegmentedControl* m_tabs = nullptr;
    std::array<List, 3> m_lists;  // by Tab
};

}  // namespace indoubt::console::money
