// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/incidents_page.h"

#include <QHBoxLayout>
#include <array>

#include "feed/actions/reports.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "feed/text/wording.h"
#include "places/watch/impact_rows.h"
#include "ui/plots/time_series_plot.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "view/summary/summarise.h"

namespace indoubt::console::watch {

IncidentsPage::IncidentsPage(const feed::Context& context, QWidget* parent)
    : Page(parent), m_context(context), m_reader(context, IncidentReader::Figures::OfAll, this) {
    setObjectName(QStringLiteral("incidentsPage"));
    auto* row = theme::tight<QVBoxLayout>(this);
    m_list = new TablePane("incidentsTable", tr("Incidents"),
                           {{"incident", tr("incident"), 260},
                            {"start", tr("start", "the time at which an incident began"), 150},
                            {"duration", tr("duration"), 100, Qt::AlignRight},
                            {"impact", tr("impact"), -1}},
                           this);
    m_list->setFixedHeight(theme::grid::paneHead + theme::grid::tableHead + 3 * theme::grid::row);
    row->addWidget(m_list);
    row->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    row->addWidget(m_detail = makeDetail(), 1);
    m_empty = new widgets::EmptyState(this);
    m_empty->setObjectName(QStringLiteral("incidents.empty"));
    row->addWidget(m_empty, 1, Qt::AlignTop);
    connect(m_list->table(), &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        if (index.isValid()) m_reader.choose(m_list->rows()->keyAt(index.row()).toLongLong());
    });
    connect(&m_reader, &IncidentReader::changed, this, &IncidentsPage::showReading);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] {
        if (isVisible()) activate();
    });
    showReading();
}

QWidget* IncidentsPage::makeDetail() {
    auto* detail = new QWidget(this);
    auto* column = theme::tight<QVBoxLayout>(detail);
    column->addWidget(m_head = new widgets::PaneHead(tr("Incident"), detail));
    m_report = widgets::secondaryButton(tr("Open the report"), detail, true);
    m_report->setObjectName(QStringLiteral("incident.report"));
    m_head->addRight(m_report);
    connect(m_report, &QPushButton::clicked, this, [this] {
        if (const auto& reading = m_reader.reading())
            emit m_context.navigator->incidentReportRequested(reading->figures.span.from_hlc, reading->figures.span.until_hlc);
    });
    auto* top = new QHBoxLayout;
    m_causes = widgets::wrappedLabel("incident.causes", theme::TextRole::Body, widgets::Ink::Text, detail);
    m_causes->setAlignment(Qt::AlignTop);
    m_causes->setContentsMargins(12, 10, 12, 8);
    auto* story = new QVBoxLayout;
    story->addWidget(m_causes);
    top->addLayout(story, 1);
    top->addWidget(m_impact = new ImpactRows(m_context, "incident.impact", detail), 0, Qt::AlignTop);
    m_impact->setFixedWidth(340);
    column->addLayout(top, 3);
    m_chart = new plots::TimeSeriesPlot(tr("Payments per second"), detail);
    m_chart->addSeries({tr("paid"), plots::SeriesInk::Committed, true, false});
    m_chart->addSeries({tr("failed"), plots::SeriesInk::Aborted, false, false});
    m_chart->addSeries({tr("rejected"), plots::SeriesInk::Muted, true, true});
    m_chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);  // Else the window would scroll to give it its preferred height.
    m_chart->setMinimumHeight(150);
    story->addWidget(m_chart, 1);
    auto* bottom = new QHBoxLayout;
    m_actions = new TablePane("incidentActions", tr("Actions"),
                              {{"time", tr("time"), 80}, {"user", tr("user"), 130}, {"action", tr("action"), -1}}, detail);
    m_payments = new TablePane("incidentPayments", tr("Affected payments"),
                               {{"payment", tr("reference"), 160, Qt::AlignLeft, widgets::Tone::Reference},
                                {"amount", tr("amount"), 120, Qt::AlignRight},
                                {"state", tr("status"), -1}},
                               detail);
    bottom->addWidget(m_actions, 1);
    bottom->addWidget(new widgets::Rule(Qt::Vertical, false, detail));
    bottom->addWidget(m_payments, 1);
    connect(m_payments->table(), &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (const auto xid = base::Xid::parse(m_payments->rows()->keyAt(index.row()).toStdString()))
            m_context.navigator->openPayment(QStringLiteral("desk"), *xid);
    });
    column->addLayout(bottom, 2);
    return detail;
}

QString IncidentsPage::moment(std::int64_t hlc) const {
    return feed::momentText(hlc, m_context.feed->liveHlc(), m_context.session->zone(), feed::Precision::Seconds);
}

void IncidentsPage::showReading() {
    const auto& reading = m_reader.reading();
    const bool any = reading && !reading->incidents.empty() && m_reader.problem().isEmpty();
    m_list->setVisible(any);
    m_detail->setVisible(any);
    m_empty->setVisible(!any);
    if (!m_reader.problem().isEmpty())
        return m_empty->setText(tr("The incidents cannot be read."), m_reader.problem(), theme::Glyph::Undetermined);
    if (!reading) return m_empty->setText(tr("Loading..."), {}, theme::Glyph::Undetermined);
    QList<widgets::CellRow> rows;
    for (const summary::Incident& one : reading->incidents) {
        const bool lasts = one.until_hlc == 0;
        QString impact = rows.size() < IncidentReader::impacts_max ? QStringLiteral("…") : tr("select it to see");
        if (const auto known = reading->others.find(one.from_hlc); known != reading->others.end()) {
            const bool exact = known->second.range.complete_until.exact();
            impact = feed::localized(summary::impact_text(known->second.range.impact, exact));
            if (impact.isEmpty()) impact = exact ? tr("none stuck, failed or over 2 s") : tr("unknown");
        }
        rows << widgets::CellRow{{{feed::localized(summary::title_of(one)), widgets::Tone::Strong},
                                  {moment(one.from_hlc)},
                                  {lasts ? tr("ongoing") : feed::ageText(one.until_hlc - one.from_hlc)},
                                  {impact}},
                                 lasts ? widgets::RowTint::Blocked : widgets::RowTint::None,
                                 QString::number(one.from_hlc)};
    }
    m_list->rows()->setRows(rows);
    m_list->head()->setRemark(m_reader.stale() ? tr("out of date") : QString());
    if (!any) return m_empty->setText(tr("No incidents."), tr("Outages, slow nodes and injected faults appear here."), theme::Glyph::Check);
    if (!m_list->table()->currentIndex().isValid()) m_list->table()->selectRow(static_cast<int>(reading->chosen));
    summary::Incident incident = reading->incidents.at(reading->chosen);
    incident.causes = summary::weightiest(std::move(incident.causes), 3);  // The report has all of them.
    const QString start = moment(incident.from_hlc), causes = feed::localized(report::causes_text(incident));
    m_head->setRemark(incident.until_hlc == 0 ? tr("since %1").arg(start) : tr("%1 to %2").arg(start, moment(incident.until_hlc)));
    const QString requests = feed::localized(summary::requests_text(reading->figures.range.impact.requests));
    m_causes->setText(feed::capitalized(causes) + (requests.isEmpty() ? QString() : u'\n' + requests));
    m_impact->setImpact(reading->figures.range.impact, reading->figures);
    showChart(reading->figures);
    QList<plots::Marker> bounds{{static_cast<double>(incident.from_hlc) / 1e6, plots::MarkerKind::Fault, tr("incident began")}};
    if (incident.until_hlc != 0)
        bounds.push_back({static_cast<double>(incident.until_hlc) / 1e6, plots::MarkerKind::Restart, tr("incident ended")});
    m_chart->setMarkers(bounds);
    showTables(reading->figures);
}

void IncidentsPage::showChart(const report::Figures& figures) {
    const summary::Flow& flow = figures.range.flow;
    const auto width = static_cast<double>(flow.bucket_s);
    QVector<double> times;
    std::array<QVector<double>, 3> rates;
    for (const summary::Bar& bar : flow.bars) {
        times << (static_cast<double>(flow.from_s) + static_cast<double>(times.size()) * width) * 1000;
        rates[0] << static_cast<double>(bar.committed) / width;
        rates[1] << static_cast<double>(bar.aborted) / width;
        rates[2] << static_cast<double>(bar.rejected) / width;
    }
    // The range ends within the last bar, which would look like a drop.
    const qsizetype whole = std::max<qsizetype>(times.size() - 1, 0);
    for (std::size_t i = 0; i < rates.size(); ++i) m_chart->setData(static_cast<int>(i), times.first(whole), rates.at(i).first(whole));
    const double average = static_cast<double>(flow.all.committed) / std::max(1.0, width * static_cast<double>(times.size()));
    m_chart->setBigNumber(QString::number(average, 'f', 1), tr("paid/s on average, %1 in total").arg(feed::countText(flow.all.committed)));
    m_chart->setOffsetMinutes(feed::offsetMinutes(figures.span.until_hlc, m_context.session->zone()));
    m_chart->setWindow(static_cast<double>(figures.span.from_hlc) / 1e6, static_cast<double>(figures.span.until_hlc) / 1e6);
    m_chart->setEndLabel(feed::timeText(figures.span.until_hlc, m_context.session->zone(), feed::Precision::Seconds));
}

void IncidentsPage::showTables(const report::Figures& figures) {
    QList<widgets::CellRow> actions, payments;
    for (const summary::ActionLine& line : figures.range.actions.lines) {
        const view::GivenOrder& note = line.order;
        const QString time = feed::timeText(line.order.hlc, m_context.session->zone(), feed::Precision::Seconds);
        actions << widgets::CellRow{
            {{time}, {feed::qs(note.actor)}, {.text = feed::localized(note.action), .tail = feed::localized(note.reason)}}};
    }
    m_actions->rows()->setRows(actions);
    for (const view::Transaction& one : figures.range.first)
        payments << widgets::CellRow{{{feed::referenceText(one)},
                                      {one.payment ? feed::qs(events::amounts_text(*one.payment)) : QString()},
                                      {feed::statusWord(one, m_context.feed->liveHlc())}},
                                     widgets::RowTint::None,
                                     feed::exact(one.xid.text())};
    m_payments->rows()->setRows(payments);
    m_payments->head()->setRemark(tr("the first that waited or failed"));
}

QList<QWidget*> IncidentsPage::regions() const { return {m_list->table(), m_report, m_actions->table(), m_payments->table()}; }

}  // namespace indoubt::console::watch
