// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/last_incident.h"

#include <algorithm>

#include "alerts/rules/built_in.h"
#include "feed/text/localized.h"
#include "feed/text/sentences.h"
#include "feed/text/wording.h"

namespace indoubt::console::watch {

LastIncident::LastIncident(const feed::Context& context, QWidget* place)
    : QObject(place), m_context(context), m_place(place), m_reader(context, IncidentReader::Figures::OfChosen, this) {
    connect(&m_reader, &IncidentReader::changed, this, &LastIncident::announce);
    connect(context.feed, &feed::Feed::secondPassed, this, &LastIncident::refresh);
}

// A healthy cluster is asked only once, and for the last payments of an incident that has just ended.
void LastIncident::refresh() {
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
}

void LastIncident::announce() {
    const auto& reading = m_reader.reading();
    if (!reading || reading->incidents.empty()) return;
    const summary::Incident& last = reading->incidents.front();
    if (last.until_hlc == 0) return emit changed({}, 0);
    const auto time = [this](std::int64_t hlc) { return feed::momentText(hlc, m_context.feed->liveHlc(), m_context.session->zone()); };
    QString text =
        tr("Last incident, %1 to %2: %3.").arg(time(last.from_hlc), time(last.until_hlc), feed::localized(summary::title_of(last)));
    summary::Impact impact = reading->figures.range.impact;
    impact.stuck = {};  // What is stuck now does not belong to an incident that is over.
    if (const Text totals = summary::impact_text(impact, reading->figures.range.complete_until.exact()); !totals.empty())
        text += u' ' + tr("Impact: %1.").arg(feed::localized(totals));
    emit changed(feed::withSentenceSpacing(text), last.until_hlc);
}

}  // namespace indoubt::console::watch
