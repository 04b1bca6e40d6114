// SPDX-License-Identifier: GPL-3.0-or-later
// The Money view's page of scheduled payments, with totals by execution date. A payment can be cancelled here before it is paid.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::money {

class ScheduledRows;

class ScheduledPage : public feed::Page {
    Q_OBJECT
  public:
    ScheduledPage(const feed::Context& context, QWidget* parent);
    void activate() override;
    bool focusFilter() override;
    QList<QWidget*> regions() const override;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void setUpTable();
    void showList();
    void showActions();
    QString whyNotWithdraw() const;
    void withdraw();
    feed::Context m_context;
    ScheduledRows* m_rows;
    widgets::PaneHead* m_head;
    widgets::FilterField* m_field;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    QPushButton *m_withdraw, *m_pay;  // m_pay is for an empty list
    std::string m_chosen;             // the selected row's key, which survives a rebuild of the list
    bool m_reading = false;           // the history was still loading when the list was shown
};

}  // namespace indoubt::console::money
