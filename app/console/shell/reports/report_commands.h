// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the reports of payments and incidents, which share one window, from the palette and from the Report buttons. It also lets the
// time bar show and drag the time range of a report.
#pragma once
#include <QPointer>

#include "places/watch/report_view.h"

namespace indoubt::console::shell {

class TimeBarLink;

class ReportCommands : public QObject {
    Q_OBJECT
  public:
    ReportCommands(const feed::Context& context, TimeBarLink* bar, QWidget* window);

  private:
    watch::ReportView* show();
    void linkToBar(watch::ReportView* report);
    void ofPayment(const base::Xid& xid);
    void ofShownIncident();  // The last incident that had begun at the time shown. Without one, it is the last 15 minutes.
    void ofIncident(std::int64_t fromHlc, std::int64_t untilHlc) { show()->showSpan(watch::ReportOf::Incident, {fromHlc, untilHlc}); }
    feed::Context m_context;
    TimeBarLink* m_bar;
    QWidget* m_window;
    QPointer<watch::ReportView> m_report, m_onBar;
};

}  // namespace indoubt::console::shell
