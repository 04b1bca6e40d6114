// SPDX-License-Identifier: GPL-3.0-or-later
// The contents of the XA window: the environment band and the pages Transactions, Servers and History.
#pragma once
#include <QWidget>

#include "places/xa/fact_list.h"
#include "places/xa/monitor.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;

namespace indoubt::console::xa {

class Pages : public QWidget {
    Q_OBJECT
  public:
    Pages(Monitor& monitor, QWidget* parent);  // the monitor must outlive it
    widgets::EnvironmentBand* band() const { return m_band; }
    widgets::Notice* notice() const { return m_notice; }
    QString current() const;
    void open(const QString& page);                  // "transactions", "servers" or "history"
    void setServiceProblem(const QString& problem);  // stays at the foot of every page; empty: there is none
    static QList<Line> shortcuts();

  signals:
    void attachRequested();
    void transactionReportRequested(const indoubt::recovery::Transaction& transaction);
    void periodReportRequested(int hours);

  protected:
    bool focusNextPrevChild(bool next) override;

  private:
    void showStatus();

    Monitor& m_monitor;
    widgets::EnvironmentBand* m_band;
    widgets::Rail* m_rail;
    QStackedWidget* m_stack;
    QList<QWidget*> m_tables;  // the first of each page, which takes the focus
    FactList* m_serviceProblem;
    widgets::Notice* m_notice;
};

}  // namespace indoubt::console::xa
