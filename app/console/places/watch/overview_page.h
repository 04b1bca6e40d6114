// SPDX-License-Identifier: GPL-3.0-or-later
// The first tab of Watch: the cluster map, a running timeline, the problems and the live list of payments.
#pragma once
#include "feed/queries/request_reader.h"

class QSplitter;

namespace indoubt::console::watch {

class CausesPane;
class ClusterPane;
class LiveTimeline;
class PaymentsPane;

class OverviewPage : public feed::Page {
  public:
    OverviewPage(const feed::Context& context, const feed::RequestReader& requests, QWidget* parent);
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;
    PaymentsPane* payments() const { return m_payments; }
    void setAlerted(const QString& key);  // of the cause that the banner names
    void toggleTimeline();
    void showFaultMenu();

  protected:
    void resizeEvent(QResizeEvent*) override;

  private:
    void fitCauses();

    QSplitter* m_split;
    QWidget *m_top, *m_bottom;
    ClusterPane* m_cluster;
    LiveTimeline* m_timeline;
    CausesPane* m_causes;
    PaymentsPane* m_payments;
};

}  // namespace indoubt::console::watch
