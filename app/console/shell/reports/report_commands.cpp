// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/reports/report_commands.h"

#include <algorithm>

#include "client/api/operator_client.h"
#include "client/report/confirmation.h"
#include "feed/queries/story_reader.h"
#include "feed/text/localized.h"
#include "shell/frame/time_bar_link.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/document_window.h"
#include "view/summary/incident_text.h"

namespace indoubt::console::shell {

ReportCommands::ReportCommands(const feed::Context& context, TimeBarLink* bar, QWidget* window)
    : QObject(window), m_context(context), m_bar(bar), m_window(window) {
    const auto live = [this] { return m_context.executor->hasClient() ? QString() : tr("not connected"); };
    const auto add = [this](const char* id, const QString& text, const QString& detail, const auto& run, const auto& whyNot) {
        m_context.commands->add(this, {QLatin1String(id), text, detail, {}, theme::Glyph::Log, run, whyNot});
    };
    const auto selected = [this, live] { return m_context.selection->xid().empty() ? tr("no payment is selected") : live(); };
    const auto payment = [this] { ofPayment(m_context.selection->xid()); };
    const auto incident = [this] { ofShownIncident(); };
    add("report.payment", tr("Payment report"), tr("for the selected payment"), payment, selected);
    const auto confirmation = [this] { show()->showPayment(m_context.selection->xid(), watch::ReportOf::ForPayer); };
    const auto whyNoConfirmation = [this, selected] {
        const auto row = feed::selectedRow(m_context);
        return row && selected().isEmpty() ? feed::localized(report::why_no_confirmation(*row, report::Recipient::payer)) : selected();
    };
    add("report.confirmation", tr("Confirmation"), tr("of the selected payment, for its payer or payee"), confirmation, whyNoConfirmation);
    add("report.incident", tr("Incident report"), tr("for the current incident, or the last one"), incident, live);
    connect(context.navigator, &feed::Navigator::reportRequested, this, &ReportCommands::ofPayment);
    connect(context.navigator, &feed::Navigator::incidentReportRequested, this, &ReportCommands::ofIncident);
    connect(bar, &TimeBarLink::spanChosen, this, [this](std::int64_t from, std::int64_t until) {
        if (m_onBar) m_onBar->setSpan({from, until});
    });
    for (auto* shift : window->findChildren<watch::ReportView*>(QStringLiteral("shiftReport"))) linkToBar(shift);
}

// The bar belongs to the report that showed a time range last.
void ReportCommands::linkToBar(watch::ReportView* report) {
    connect(report, &watch::ReportView::spanShown, m_bar, [self = QPointer(this), report](std::int64_t from, std::int64_t until) {
        if (!self || (until == 0 && self->m_onBar != report)) return;
        self->m_onBar = until == 0 ? nullptr : report;
        until == 0 ? self->m_bar->endSpan() : self->m_bar->showSpan(from, until);
    });
}

void ReportCommands::ofShownIncident() {
    const std::int64_t shown = m_context.feed->nowHlc();
    const auto list = [shown](client::OperatorClient& client) { return client.summarise({{0, shown}, true}, {}); };
    m_context.executor->run(this, {}, list, [this, shown](const base::Result<summary::RangeSummary>& listed) {
        constexpr std::int64_t second = 1'000'000'000;
        // If the service has failed, the report says why.
        report::Span span{std::max(shown - 900 * second, std::min(m_context.feed->firstHlc(), shown - second)), shown};
        if (listed && !listed->incidents.empty()) span = summary::span_of(listed->incidents.back(), m_context.feed->liveHlc());
        ofIncident(span.from_hlc, span.until_hlc);
    });
}

watch::ReportView* ReportCommands::show() {
    if (!m_report || !m_report->isVisible()) {  // A closed window is deleted only in the next turn of the event loop.
        auto* window = new widgets::DocumentWindow("reportWindow", tr("Report"), m_window);
        theme::tight<QVBoxLayout>(window)->addWidget(m_report = new watch::ReportView(m_context, window));
        connect(m_report, &QWidget::windowTitleChanged, window, &QWidget::setWindowTitle);
        QPushButton* close = m_report->toolbar()->addButton("reportClose", tr("Close"), [window] { window->close(); });
        m_report->toolbar()->moveToEnd(close);
        linkToBar(m_report);
        // The time bar stays visible, because the range can be dragged there.
        window->resize(std::min(860, m_window->width() - 40), std::max(360, m_window->height() - 2 * theme::grid::timeBar - 40));
        window->move(m_window->frameGeometry().center().x() - window->width() / 2, m_window->frameGeometry().top() + theme::grid::timeBar);
    }
    m_report->window()->show();
    m_report->window()->raise();
    m_report->activateWindow();
    return m_report;
}

void ReportCommands::ofPayment(const base::Xid& xid) {
    if (!xid.empty()) show()->showPayment(xid);
}

}  // namespace indoubt::console::shell
