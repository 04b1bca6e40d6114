// SPDX-License-Identifier: GPL-3.0-or-later
// One chart of the daily report, with its title and remarks. Opening a bar lists the payments behind it.
#pragma once
#include <QStringList>
#include <vector>

#include "client/report/day.h"
#include "feed/stream/place.h"
#include "ui/widgets/bar_chart.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

class DayTile : public widgets::Pane {
    Q_OBJECT
  public:
    // `id` is that of a section, "latency" or "causes".
    DayTile(const feed::Context& context, std::string id, QWidget* parent);
    // The bars are the amounts in `currency`, or without one the numbers of payments.
    void showReport(const report::DayReport& day, base::Currency currency);
    widgets::BarChart* chart() const { return m_chart; }

  private:
    struct Target {
        std::string filter;
        std::optional<summary::RiskSelection> risk = {};  // if set, it replaces the filter
    };
    using Bars = QList<widgets::BarChart::Bar>;
    static Target targetOf(const report::DayRow& row, base::Currency currency);
    void showSection(const report::DaySection& section, base::Currency currency);
    void showLatency(const report::DayReport& day);
    void showCauses(const report::DayReport& day);
    void setContent(const Text& title, const Bars& bars, const std::vector<Text>& remarks);
    void open(int bar);

    feed::Context m_context;
    view::Scope m_scope = view::Scope::attempts;  // of the filters of its bars
    std::string m_id;
    report::CalendarDay m_day;
    widgets::BarChart* m_chart;
    widgets::TextLabel* m_remarks;
    std::vector<Target> m_targets;  // of each bar
};

QString daySentences(const std::vector<Text>& sentences, QChar separator = u'\n');

}  // namespace indoubt::console::watch
