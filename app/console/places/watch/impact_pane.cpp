// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/impact_pane.h"

#include <QVBoxLayout>

#include "alerts/rules/built_in.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/impact_rows.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"
#include "view/summary/incidents.h"

namespace indoubt::console::watch {

namespace {
constexpr std::int64_t impact_shown_ns = std::int64_t{15} * 60 * 1'000'000'000;
}

ImpactPane::ImpactPane(const feed::Context& context, const QWidget* place, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_place(place),
      m_reader(context, IncidentReader::Figures::OfChosen, this),
      m_head(new widgets::PaneHead(tr("Impact"), this)),
      m_rows(new ImpactRows(context, "impact", this)) {
    setObjectName(QStringLiteral("impactPane"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_head);
    column->addWidget(m_rows);
    connect(&m_reader, &IncidentReader::changed, context.feed, &feed::Feed::countAnew);
    connect(context.feed, &feed::Feed::counted, this, &ImpactPane::showReading);
    connect(context.feed, &feed::Feed::secondPassed, this, &ImpactPane::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, &ImpactPane::showReading);
    hide();
}

void ImpactPane::setRoomy(bool roomy) {
    m_roomy = roomy;
    showReading();
}

// A healthy cluster is asked only once, and for the last payments of an incident that has just ended.
void ImpactPane::refresh() {
    constexpr std::int64_t settling_ns = 30'000'000'000;
    const std::int64_t now = m_context.feed->liveHlc();
    for (const view::Cause& cause : m_context.feed->newestCauses()) {
        const rules::BuiltInRule* rule = rules::built_in_name(rules::alert_name(cause)).rule;
        if (rule && rule->effect != rules::Effect::none) m_troubleHlc = now;
    }
    // An outage may have begun and ended since the last second.
    if (!m_context.feed->marks().empty()) m_troubleHlc = std::max(m_troubleHlc, m_context.feed->marks().back().hlc);
    const auto& reading = m_reader.reading();
    const bool lasts = reading && !reading->incidents.empty() && reading->incidents.front().until_hlc == 0;
    const bool first = !reading && m_reader.problem().isEmpty();
    if (m_place->isVisible() && (first || lasts || now - m_troubleHlc < settling_ns)) m_reader.read();
    showReading();
}

const summary::Incident* ImpactPane::lastIncident(std::int64_t endedWithinNs) const {
    const auto& reading = m_reader.reading();
    if (!reading || reading->incidents.empty()) return nullptr;
    const summary::Incident& last = reading->incidents.front();
    return last.until_hlc == 0 || m_context.feed->liveHlc() - last.until_hlc < endedWithinNs ? &last : nullptr;
}

// The service's answer is a moment older than the window's other counts of stuck payments, and would contradict them.
summary::Figure ImpactPane::stuckNow() const {
    const view::View& view = m_context.feed->newest();
    summary::Figure stuck;
    for (const base::Xid& xid : view.open_transactions())
        if (const view::TransactionPtr payment = view.find(xid); payment->stuck(m_context.feed->liveHlc())) stuck.add(*payment);
    return stuck;
}

QString ImpactPane::sentence(bool withFailures) const {
    summary::Impact impact{stuckNow(), {}, {}, {}};
    bool exact = !m_context.feed->reading();
    // A node that is flapping is up between its outages.
    if (const auto& reading = m_reader.reading(); withFailures && reading && lastIncident(summary::incident_gap_ns) != nullptr) {
        impact.aborted = reading->figures.range.impact.aborted;
        impact.rejected = reading->figures.range.impact.rejected;
        exact = exact && reading->figures.range.complete_until.exact() && !m_reader.stale();
    }
    const QString text = feed::localized(summary::impact_text(impact, exact));
    return text.isEmpty() ? text : feed::ended(text.left(1).toUpper() + text.mid(1));
}

QString ImpactPane::lastTotals() const {
    const auto& reading = m_reader.reading();
    const summary::Incident* last = lastIncident(impact_shown_ns);
    if (!reading || last == nullptr || last->until_hlc == 0) return {};
    summary::Impact impact = reading->figures.range.impact;
    impact.stuck = {};  // What is stuck now does not belong to an incident that is over.
    const Text totals = summary::impact_text(impact, reading->figures.range.complete_until.exact());
    return totals.empty() ? QString()
                          : tr("Last incident (%1): %2.").arg(feed::localized(summary::title_of(*last)), feed::localized(totals));
}

void ImpactPane::showReading() {
    const auto& reading = m_reader.reading();
    setVisible(m_roomy && lastIncident(impact_shown_ns) != nullptr && m_context.feed->actable());
    if (!reading || reading->incidents.empty()) return;
    const summary::Incident& last = reading->incidents.front();
    const std::int64_t now = m_context.feed->liveHlc();
    const auto time = [&](std::int64_t hlc) { return feed::momentText(hlc, now, m_context.session->zone(), feed::Precision::Seconds); };
    m_head->setRemark(m_reader.stale()      ? tr("as of %1").arg(time(reading->figures.span.until_hlc))
                      : last.until_hlc == 0 ? tr("since %1").arg(time(last.from_hlc))
                                            : tr("%1 to %2").arg(time(last.from_hlc), time(last.until_hlc)));
    summary::Impact impact = reading->figures.range.impact;
    impact.stuck = stuckNow();
    m_rows->setImpact(impact, reading->figures);
    const QString title = feed::localized(summary::title_of(last));
    const QString sentence = tr("Last incident, %1 to %2, now over: %3.").arg(time(last.from_hlc), time(last.until_hlc), title);
    emit lastIncidentRead(last.until_hlc == 0 ? QString() : sentence, last.until_hlc);
}

}  // namespace indoubt::console::watch
