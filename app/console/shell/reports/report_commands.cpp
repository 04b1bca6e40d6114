// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/reports/report_commands.h"

#include <algorithm>

#include "feed/text/cause_words.h"
#include "shell/frame/time_bar_link.h"
#include "shell/reports/incident_span.h"

namespace indoubt::console::shell {

namespace {

constexpr std::int64_t one_second = 1'000'000'000, around_it = 10 * one_second, a_while = 900 * one_second, a_shift = 8 * 3600 * one_second;

// A forced outcome is a point in time, however long it then remains listed.
bool wasDoneOnce(const view::Cause& cause) { return cause.kind == view::Cause::Kind::heuristic || cause.kind == view::Cause::Kind::damage; }

// A cause that does not block payments. It may remain listed for days.
bool waitsForAPerson(const view::Cause& cause) { return wasDoneOnce(cause) || cause.kind == view::Cause::Kind::rule; }

}  // namespace

ReportCommands::ReportCommands(const feed::Context& context, TimeBarLink* bar, std::function<QString()> alerted,
                               std::function<bool(const view::Cause&)> acknowledged, QWidget* window)
    : QObject(window),
      m_context(context),
      m_bar(bar),
      m_alerted(std::move(alerted)),
      m_acknowledged(std::move(acknowledged)),
      m_window(window) {
    const auto live = [this] { return m_context.executor->hasClient() ? QString() : tr("not connected"); };
    const auto add = [this](const char* id, const QString& text, const QString& detail, const auto& run, const auto& whyNot) {
        m_context.commands->add(this, {QLatin1String(id), text, detail, {}, theme::Glyph::Log, run, whyNot});
    };
    const auto selected = [this, live] { return m_context.selection->xid().empty() ? tr("no payment is selected") : live(); };
    const auto payment = [this] { ofPayment(m_context.selection->xid()); };
    const auto incident = [this] { ofSpan(ReportOf::Incident, proposedSpan()); };
    const auto shift = [this] {
        const std::int64_t now = m_context.feed->liveHlc();
        ofSpan(ReportOf::Shift, {std::max(now - a_shift, m_context.feed->firstHlc()), now});
    };
    add("report.payment", tr("Payment report"), tr("for the selected payment"), payment, selected);
    add("report.incident", tr("Incident report"), tr("for the time range of the current alert or the last incident"), incident, live);
    add("report.shift", tr("Shift report"), tr("payments, incidents and operator actions"), shift, live);
    const auto list = [this, incident] {
        incident();
        m_report->offerIncidents();
    };
    add("report.list", tr("Past incidents"), tr("select one to open its report"), list, live);
    connect(context.navigator, &feed::Navigator::reportRequested, this, &ReportCommands::ofPayment);
    connect(context.navigator, &feed::Navigator::incidentReportRequested, this, [this](std::int64_t from, std::int64_t until) {
        ofSpan(ReportOf::Incident, {from, until});
    });
    connect(bar, &TimeBarLink::spanChosen, this, [this](std::int64_t from, std::int64_t until) {
        if (m_report) m_report->showSpan(m_of, {from, until});
    });
}

report::Span ReportCommands::proposedSpan() const {
    const feed::Feed& feed = *m_context.feed;
    const std::int64_t now = feed.liveHlc(), shown = feed.nowHlc();
    auto marks = feed.span().marks;
    for (const view::RowId id : feed.newestRows().node_rows()) marks.push_back(feed.newestRows().event(id));
    auto troubles = troublesOf(std::move(marks), feed.newest(), now);
    for (const Trouble& wait : longWaitsOf(feed.newest(), now)) troubles.push_back(wait);
    const auto causes = feed.view().causes(shown);
    auto cause = std::find_if(causes.begin(), causes.end(), [key = m_alerted()](const auto& one) { return feed::keyOf(one) == key; });
    if (cause == causes.end() && feed.isPast()) cause = causes.begin();  // the alert bar shows the present
    const auto rangeOf = [&](const view::Cause& one) {
        return report::Span{one.since_hlc, wasDoneOnce(one) ? one.since_hlc : one.over() ? one.repaired_hlc : shown};
    };
    const bool firing = cause != causes.end() && cause->kind == view::Cause::Kind::rule;
    for (auto one = causes.begin(); one != causes.end(); ++one) {
        if (one != cause && m_acknowledged(*one))  // it is ongoing, but a separate incident
            std::erase_if(troubles, [&](const Trouble& trouble) { return trouble.from_hlc == one->since_hlc; });
        else if (one == cause ? !firing : !waitsForAPerson(*one))
            troubles.push_back({rangeOf(*one).from_hlc, rangeOf(*one).until_hlc});
    }
    const std::int64_t at = cause == causes.end() ? shown : cause->since_hlc;
    const bool lasts = cause != causes.end() && !wasDoneOnce(*cause);
    auto incident = firing  ? std::optional(incidentOfRule(std::move(troubles), rangeOf(*cause)))
                    : lasts ? std::optional(incidentWith(std::move(troubles), rangeOf(*cause)))
                            : incidentAt(std::move(troubles), at);
    if (incident) incident = untilSettled(*incident, feed.newest(), resolvedAlerts(feed.newestRows(), incident->from_hlc), now);
    if (incident)
        return {std::max(incident->from_hlc, std::min(at, incident->until_hlc) - a_shift) - around_it,
                std::min(now, incident->until_hlc + around_it)};
    return {std::max(shown - a_while, std::min(feed.firstHlc(), shown - one_second)), shown};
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
    const feed::Feed& feed = *m_context.feed;
    const std::int64_t now = feed.liveHlc();
    const report::Span span =
        untilSettled({fromHlc, untilHlc == 0 ? now : untilHlc}, feed.newest(), resolvedAlerts(feed.newestRows(), fromHlc), now);
    ofSpan(ReportOf::Incident, {span.from_hlc - around_it, std::min(now, span.until_hlc + around_it)});
}

void ReportCommands::ofSpan(ReportOf of, report::Span span) {
    m_of = of;
    m_bar->showSpan(span.from_hlc, span.until_hlc);
    show()->showSpan(of, span);
}

}  // namespace indoubt::console::shell
