// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/impact_pane.h"

#include <QVBoxLayout>

#include "alerts/rules/built_in.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/impact_rows.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::watch {

ImpactPane::ImpactPane(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_reader(context, this),
      m_head(new widgets::PaneHead(tr("Impact"), this)),
      m_rows(new ImpactRows(context, "impact", this)) {
    setObjectName(QStringLiteral("impactPane"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_head);
    column->addWidget(m_rows);
    connect(&m_reader, &IncidentReader::changed, this, &ImpactPane::showReading);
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
    const auto& reading = m_reader.reading();
    const bool lasts = reading && !reading->incidents.empty() && reading->incidents.front().until_hlc == 0;
    const bool first = !reading && m_reader.problem().isEmpty();
    if (parentWidget()->isVisible() && (first || lasts || now - m_troubleHlc < settling_ns)) m_reader.read();
    showReading();
}

void ImpactPane::showReading() {
    constexpr std::int64_t shown_ns = std::int64_t{15} * 60 * 1'000'000'000;
    const auto& reading = m_reader.reading();
    const summary::Incident* last = reading && !reading->incidents.empty() ? &reading->incidents.front() : nullptr;
    const std::int64_t now = m_context.feed->liveHlc();
    setVisible(m_roomy && last && m_context.feed->actable() && (last->until_hlc == 0 || now - last->until_hlc < shown_ns));
    if (!last) return;
    const auto time = [&](std::int64_t hlc) { return feed::momentText(hlc, now, m_context.session->zone(), feed::Precision::Seconds); };
    m_head->setRemark(!m_reader.problem().isEmpty() ? tr("as of %1").arg(time(reading->figures.span.until_hlc))
                      : last->until_hlc == 0        ? tr("since %1").arg(time(last->from_hlc))
                                                    : tr("%1 to %2").arg(time(last->from_hlc), time(last->until_hlc)));
    m_rows->setFigures(reading->figures);
    const QString causes = feed::localized(report::causes_text(*last));
    const QString sentence = tr("Last incident, %1 to %2, now over: %3.").arg(time(last->from_hlc), time(last->until_hlc), causes);
    emit lastIncidentRead(last->until_hlc == 0 ? QString() : sentence, last->until_hlc);
}

}  // namespace indoubt::console::watch
