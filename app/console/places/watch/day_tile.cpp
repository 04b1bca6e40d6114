// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/day_tile.h"

#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "base/duration_text.h"
#include "client/report/day_document.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "feed/text/wording.h"
#include "places/watch/assessed_window.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/accessible.h"

namespace indoubt::console::watch {

namespace {

QString dayFigureText(const summary::Figure& figure) {
    const std::string count = report::count_text(figure.count);
    return feed::qs(figure.money.empty() ? count : count + " (" + summary::sums_text(figure.money) + ")");
}

}  // namespace

QString daySentences(const std::vector<Text>& sentences, QChar separator) {
    QStringList all;
    for (const Text& sentence : sentences) all << feed::localized(sentence);
    return feed::withSentenceSpacing(all.join(separator));
}

DayTile::DayTile(const feed::Context& context, std::string id, QWidget* parent)
    : Pane({}, new QWidget, parent), m_context(context), m_id(std::move(id)) {
    m_chart = new widgets::BarChart(m_id == "hours" || m_id == "latency" ? Qt::Vertical : Qt::Horizontal, body());
    m_chart->setObjectName(QString::fromStdString("day." + m_id));
    widgets::describe(m_chart, QAccessible::Chart);
    m_remarks = widgets::wrappedLabel("dayRemarks", theme::TextRole::Small, widgets::Ink::Muted, body());
    m_remarks->setContentsMargins(4, 0, 4, 0);
    auto* column = theme::padded<QVBoxLayout>(body(), {8, 8, 8, 12}, 6);
    column->addWidget(m_chart);
    column->addWidget(m_remarks);
    column->addStretch();
    connect(m_chart, &widgets::BarChart::opened, this, &DayTile::open);
}

void DayTile::showReport(const report::DayReport& day, base::Currency currency) {
    m_targets.clear();
    m_day = day.day;
    if (m_id == "latency") return showLatency(day);
    if (m_id == "causes") return showCauses(day);
    m_scope = day.section(m_id).scope;
    showSection(day.section(m_id), currency);
    if (m_id != "hours") return;
    m_remarks->setText(day.last_week.groups.empty() ? tr("Click a bar to list its payments.")
                                                    : tr("The marks show last week. Click a bar to list its payments."));
}

// A released payment may start on a later day, where the row's filter does not find it.
DayTile::Target DayTile::targetOf(const report::DayRow& row, base::Currency currency) {
    if (row.risk && (row.filter.empty() || row.risk->result == summary::RiskResult::released))
        return {{}, summary::RiskSelection{row.risk->rule, row.risk->result, currency}};
    return {currency.empty() ? row.filter : row.filter_in(currency)};
}

void DayTile::showSection(const report::DaySection& section, base::Currency currency) {
    const bool values = m_id == "value", differences = m_id == "differences";
    Bars bars;
    for (const report::DayRow& row : section.rows) {
        if (values) currency = row.currencies().front();
        const bool counts = currency.empty();
        const summary::Figure figure = summary::figure_of(row.volumes), lastWeek = summary::figure_of(row.last_week);
        const summary::Volume volume = summary::volume_in(row.volumes, currency);
        const base::WideSum now = counts ? figure.count : volume.sum.minor;
        const base::WideSum before = counts ? lastWeek.count : summary::volume_in(row.last_week, currency).sum.minor;
        const Target& target = m_targets.emplace_back(targetOf(row, values ? base::Currency() : currency));
        QString detail = tr("%1: %2").arg(feed::localized(section.counted), dayFigureText(figure));
        if (section.compared) detail += u'\n' + tr("Last week: %1").arg(dayFigureText(lastWeek));
        // Amounts in different currencies cannot be compared, so each has its own scale.
        const double unit = values ? std::max(1.0, static_cast<double>(std::max(now, before))) : 1;
        bars.append({feed::localized(row.label), static_cast<double>(now) / unit, static_cast<double>(before) / unit,
                     feed::qs(counts ? report::count_text(figure.count) : base::wide_sum_text(now, currency)),
                     feed::qs(report::change_text(now, before)), detail,
                     (counts ? figure.count : volume.count) > 0 && (!target.filter.empty() || target.risk || differences)});
    }
    setContent(section.title, bars, section.remarks);
    if (values && bars.size() > 1) m_remarks->setText(tr("Each currency has its own scale."));
    if (m_id == "rules" && bars.isEmpty()) m_remarks->setText(tr("No rule matched a payment."));
}

void DayTile::showLatency(const report::DayReport& day) {
    const auto text = [](std::int64_t us) { return feed::localized(base::duration_text(us * 1000)); };
    Bars bars;
    for (std::size_t hour = 0; hour < report::CalendarDay::hours; ++hour) {
        const summary::Latency& now = day.figures.hours[hour].latency;
        const summary::Latency& before = day.last_week.hours[hour].latency;
        m_targets.push_back({day.day.filter(hour) + " result:paid is:finished"});
        bars.append({feed::qs(report::hour_text(hour)),
                     static_cast<double>(now.p99_us),
                     static_cast<double>(before.p99_us),
                     now.count > 0 ? text(now.p99_us) : QString(),
                     {},
                     daySentences(report::latency_sentences(now, before)),
                     now.count > 0});
    }
    setContent(msg("Commit latency by hour"), bars, report::latency_sentences(day.figures.latency, day.last_week.latency));
    head()->setRemark(feed::localized(msg("p99")));
}

void DayTile::showCauses(const report::DayReport& day) {
    constexpr std::size_t shown = 6;
    std::vector<summary::CauseTotal> causes = day.range.causes;
    const auto isAlert = [](const summary::CauseTotal& cause) { return cause.kind == view::word(view::Cause::Kind::rule); };
    const std::uint64_t count = day.range.cause_count - std::erase_if(causes, isAlert);
    Bars bars;
    for (const summary::CauseTotal& cause : summary::weightiest(std::move(causes), shown)) {
        const auto time = [&](std::int64_t hlc) { return feed::momentText(hlc, day.reader.now_hlc, m_context.session->zone()); };
        const QString period = tr("%1 to %2").arg(time(cause.since_hlc), cause.until_hlc == 0 ? tr("ongoing") : time(cause.until_hlc));
        // The slow payments that were open during it.
        const std::string ended = cause.until_hlc == 0 ? "" : " at<=" + view::utc_text(cause.until_hlc);
        m_targets.push_back({"(age>2s or is:heuristic) (is:open or ended>=" + view::utc_text(cause.since_hlc) + ")" + ended});
        bars.append({feed::localized(cause.text),
                     static_cast<double>(cause.waited.count),
                     0,
                     feed::qs(report::count_text(cause.waited.count)),
                     {},
                     period + u'\n' + tr("Payments: %1").arg(dayFigureText(cause.waited)),
                     cause.waited.count > 0});
    }
    std::vector<Text> remarks;
    if (bars.isEmpty()) remarks.push_back(msg("The logs show no problem that lasted more than two seconds."));
    if (count > shown) remarks.push_back(msg("And %1 more.", report::count_text(count - shown)));
    setContent(msg("Outages and delays"), bars, remarks);
}

void DayTile::setContent(const Text& title, const Bars& bars, const std::vector<Text>& remarks) {
    head()->setTitle(feed::localized(title));
    m_chart->setAccessibleName(feed::localized(title));
    m_chart->setBars(bars);
    m_remarks->setText(daySentences(remarks));
}

void DayTile::open(int bar) {
    const Target target = m_targets.at(static_cast<std::size_t>(bar));
    if (m_context.feed->isPast()) m_context.feed->setLive();  // the report is not of a past point in time
    if (target.risk) return (new AssessedWindow(m_context, m_chart->bars().at(bar).label, m_day, *target.risk, this))->show();
    if (m_id == "differences") return m_context.navigator->run(QStringLiteral("desk.differences"));
    m_context.navigator->openFiltered(m_scope == view::Scope::payments ? QStringLiteral("desk") : QStringLiteral("watch"),
                                      feed::exact(target.filter));
}

}  // namespace indoubt::console::watch
