// SPDX-License-Identifier: GPL-3.0-or-later
// Opens reports from the palette ("report.payment", "report.incident", "report.list" and "report.shift"), from the Report buttons, and from
// a time range on the time bar. All reports share one window.
#pragma once
#include <QObject>
#include <QPointer>
#include <functional>

#include "shell/reports/report_window.h"

namespace indoubt::console::shell {

class TimeBarLink;

class ReportCommands : public QObject {
    Q_OBJECT
  public:
    // `alerted` returns the key of the cause in the alert bar, if there is one. `acknowledged` says whether an operator has acknowledged a
    // cause.
    ReportCommands(const feed::Context& context, TimeBarLink* bar, std::function<QString()> alerted,
                   std::function<bool(const view::Cause&)> acknowledged, QWidget* window);
    // The incident of the alert that is shown or, at a past point in time, of the first cause then. Otherwise it is the most recent
    // incident, or the last 15 minutes if there is none.
    report::Span proposedSpan() const;

  private:
    ReportWindow* show();
    void ofPayment(const base::Xid& xid);
    void ofPastIncident(std::int64_t fromHlc, std::int64_t untilHlc);
    void ofSpan(ReportOf of, report::Span span);
    feed::Context m_context;
    TimeBarLink* m_bar;
    std::function<QString()> m_alerted;
    std::function<bool(const view::Cause&)> m_acknowledged;
    QWidget* m_window;
    QPointer<ReportWindow> m_report;
    ReportOf m_of = ReportOf::Incident;
};

}  // namespace indoubt::console::shell
