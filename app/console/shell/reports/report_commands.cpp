// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/reports/report_commands.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "shell/frame/time_bar_link.h"
#include "view/summary/incident_text.h"

namespace indoubt::console::shell {

namespace {

constexpr std::int64_t one_second = 1'000'000'000, a_while = 900 * one_second, a_shift = 8 * 3600 * one_second;
}  // namespace

ReportCommands::ReportCommands(const feed::Context& context, TimeBarLink* bar, QWidget* window)
    : QObject(window), m_context(context), m_bar(bar), m_window(window) {
    const auto live = [this] { return m_context.executor->hasClient() ? QString() : tr("not connected"); };
    const auto add = [this](const char* id, const QString& text, const QString& detail, const auto& run, const auto& whyNot) {
        m_context.commands->add(this, {QLatin1String(id), text, detail, {}, theme::Glyph::Log, run, whyNot});
    };
    const auto selected = [this, live] { return m_context.selection->xid().empty() ? tr("no payment is selected") : live(); };
    const auto payment = [this] { ofPayment(m_context.selection->xid()); };
    const auto incident = [this] { ofShownIncident(false); };
    const auto shift = [this] {
        const std::int64_t now = m_context.feed->liveHlc();
        ofSpan(ReportOf::Shift, {std::max(now - a_shift, m_context.feed->firstHlc()), now});
    };
    add("report.payment", tr("Payment report"), tr("for the selected payment"), payment, selected);
    add("report.incident", tr("Incident report"), tr("for the current incident, or the last one"), incident, live);
    add("report.shift", tr("Shift report"), tr("payments, incidents and operator actions"), shift, live);
    const auto list = [this] { ofShownIncident(true); };
    add("report.list", tr("Past incidents"), tr("select one to open its report"), list, live);
    connect(context.navigator, &feed::Navigator::reportRequested, this, &ReportCommands::ofPayment);
    connect(context.navigator, &feed::Navigator::incidentReportRequested, this, [this](std::int64_t from, std::int64_t until) {
        ofSpan(ReportOf::Incident, {from, until});
    });
    connect(bar, &TimeBarLink::spanChosen, this, [this](std::int64_t from, std::int64_t until) {
        if (m_report) m_report->showSpan(m_of, {from, until});
    });
}

void ReportCommands::ofShownIncident(bool offersOthers) {
    const std::int64_t shown = m_context.feed->nowHlc();
    m_context.executor->run(
        this, {},
        [shown](client::OperatorClient& client) {
            return client.summarise({{0, shown}, true}, {});
        },
        [this, shown, offersOthers](const base::Result<summary::RangeSummary>& listed) {
            if (listed && !listed->incidents.empty())
                ofPastIncident(listed->incidents.back().from_hlc, listed->incidents.back().until_hlc);
            else  // If the service has failed, the report says why.
                ofSpan(ReportOf::Incident, {std::max(shown - a_while, std::min(m_context.feed->firstHlc(), shown - one_second)), shown});
            if (offersOthers) m_report->offerIncidents();
        });
}

ReportWindow* ReportCommands::show() {
    if (!m_report || !m_report->isVisible()) {  // a closed window is deleted only in the next turn of the event loop
        m_report = new ReportWindow(m_context, m_window);
        connect(m_report, &ReportWindow::spanTyped, m_bar, &TimeBarLink::showSpan);
        connect(m_report, &ReportWindow::incidentChosen, this, &ReportCommands::ofPastIncident);
        connect(m_report, &QDialog::finished, m_bar, &TimeBarLink::endSpan);
    }
    m_report->show();
    m_report->raise();
    m_report->activateWindow();
    return m_report;
}

void ReportCommands::ofPayment(const base::Xid& xid) {
    if (xid.empty()) return;
    m_bar->endSpan();
    show()->showPayment(xid);
}

void ReportCommands::ofPastIncident(std::int64_t fromHlc, std::int64_t untilHlc) {
    ofSpan(ReportOf::Incident, summary::span_of({fromHlc, untilHlc}, m_context.feed->liveHlc()));
}

void ReportCommands::ofSpan(ReportOf of, report::Span span) {
    m_of = of;
    m_bar->showSpan(span.from_hlc, span.until_hlc);
    show()->showSpan(of, span);
}

}  // namespace indoubt::console::shell
