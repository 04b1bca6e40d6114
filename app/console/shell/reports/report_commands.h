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
    ReportCommands(const feed::Context& context, TimeBarLink* bar, QWidget* window);

  private:
    ReportWindow* show();
    void ofPayment(const base::Xid& xid);
    // The last incident that had begun at the time shown. Without one, it is the last 15 minutes.
    void ofShownIncident(bool offersOthers);
    void ofPastIncident(std::int64_t fromHlc, std::int64_t untilHlc);
    void ofSpan(ReportOf of, report::Span span);
    feed::Context m_context;
    TimeBarLink* m_bar;
    QWidget* m_window;
    QPointer<ReportWindow> m_report;
    ReportOf m_of = ReportOf::Incident;
};

}  // namespace indoubt::console::shell
