// SPDX-License-Identifier: GPL-3.0-or-later
// The current and past incidents. The selected one is shown with its causes, its impact, a chart, the actions taken and its payments.
#pragma once
#include "places/watch/incident_reader.h"
#include "places/watch/table_pane.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::plots {
class TimeSeriesPlot;
}

namespace indoubt::console::watch {

class ImpactRows;

class IncidentsPage : public feed::Page {
    Q_OBJECT
  public:
    IncidentsPage(const feed::Context& context, QWidget* parent);
    void activate() override { m_reader.read(); }
    QList<QWidget*> regions() const override;

  private:
    QWidget* makeDetail();
    QString moment(std::int64_t hlc) const;
    void showReading();
    void showChart(const report::Figures& figures);
    void showTables(const report::Figures& figures);

    feed::Context m_context;
    IncidentReader m_reader;
    TablePane *m_list = nullptr, *m_actions = nullptr, *m_payments = nullptr;
    QWidget* m_detail = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    widgets::PaneHead* m_head = nullptr;
    widgets::TextLabel* m_causes = nullptr;
    QPushButton* m_report = nullptr;
    ImpactRows* m_impact = nullptr;
    plots::TimeSeriesPlot* m_chart = nullptr;
};

}  // namespace indoubt::console::watch
