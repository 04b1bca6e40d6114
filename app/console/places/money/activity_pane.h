// SPDX-License-Identifier: GPL-3.0-or-later
// The activity of an account, newest first: its postings with the running balance, the payments that posted nothing, and the changes to
// its settings. Scrolling loads older postings from the logs. GUI thread.
#pragma once
#include "feed/queries/payment_pages.h"
#include "places/money/list_model.h"
#include "view/fold/accounts/account_identity.h"

namespace indoubt::console::money {

class AccountChanges;
class Bookings;

class ActivityPane : public QWidget {
    Q_OBJECT
  public:
    ActivityPane(const feed::Context& context, QWidget* parent);
    void refresh(const view::AccountId& account);
    QList<QWidget*> regions() const;

  protected:
    void hideEvent(QHideEvent* event) override;

  private:
    void showRows();
    void showCount(bool hasPostings);
    void setLines(std::vector<Line> lines);
    void spanChanges();
    void loadAhead();

    feed::Context m_context;
    view::AccountId m_account;
    feed::PaymentPages* m_payments;
    Bookings* m_bookings;
    AccountChanges* m_changes;
    ListModel* m_model;
    widgets::PaneHead* m_head;
    widgets::DataTable* m_table;
    std::size_t m_postingsShown = 0;  // It grows as the user scrolls.
};

}  // namespace indoubt::console::money
