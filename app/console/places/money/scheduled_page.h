// SPDX-License-Identifier: GPL-3.0-or-later
// Money, page *Parked*: payments that wait for their day, sums by day, and the way to stop one before it is paid.
#pragma once
#include <QWidget>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::money {

class ScheduledRows;

class ScheduledPage : public QWidget {
    Q_OBJECT
  public:
    ScheduledPage(const feed::Context& context, QWidget* parent);
    ~ScheduledPage() override;
    void refresh();
    void focusFilter();
    QList<QWidget*> regions() const;

  signals:
    void counted(std::size_t waiting);  // whatever the filter

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeFilterRow();
    void makeTable();
    void showList();
    void showActions();
    QString whyNotWithdraw() const;
    void withdraw();
    void order(const std::string& key, const QString& reason, const QString& ticket);
    feed::Context m_context;
    ScheduledRows* m_rows;
    widgets::PaneHead* m_head;
    widgets::FilterField* m_field;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    QPushButton *m_withdraw, *m_pay;  // the second where nothing waits
    std::string m_chosen;             // its key: the list is made anew under it
    bool m_reading = false;           // the cluster's past, when the list was shown
};

}  // namespace indoubt::console::money
