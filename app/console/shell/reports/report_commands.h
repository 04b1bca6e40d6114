// SPDX-License-Identifier: GPL-3.0-or-later
// Where reports begin: "report.payment", "report.incident", "report.list" and "report.shift" in the palette, the buttons called Report, and
// the stretch on the time bar. There is one window for all.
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
    // `alerted`: the key of the cause that the alert bar names; empty: none. `acknowledged`: somebody has seen to this one.
    ReportCommands(const feed::Context& context, TimeBarLink* bar, std::function<QString()> alerted,
                   std::function<bool(const view::Cause&)> acknowledged, QWidget* window);
    // The incident of the alert that is shown, in the past of what was wrong then; else the last one, and none before it; without any the
    // last quarter of an hour.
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
