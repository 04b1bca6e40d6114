// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/incident_reader.h"

#include <algorithm>
#include <limits>

#include "feed/text/wording.h"

namespace indoubt::console::watch {

namespace {

base::Result<IncidentReader::Reading> readIncidents(client::OperatorClient& client, std::int64_t chosenHlc, std::int64_t nowHlc,
                                                    const report::Figures& before) {
    const auto listed = client.summarise({{0, std::numeric_limits<std::int64_t>::max()}, true}, {});
    if (!listed) return listed.error();
    IncidentReader::Reading reading{{listed->incidents.rbegin(), listed->incidents.rend()}};
    if (reading.incidents.empty()) return reading;
    const auto chosen = std::ranges::find(reading.incidents, chosenHlc, &summary::Incident::from_hlc);
    if (chosen != reading.incidents.end()) reading.chosen = static_cast<std::size_t>(chosen - reading.incidents.begin());
    const summary::Span span = report::span_of(reading.incidents[reading.chosen], nowHlc);
    const bool settled = span.from_hlc == before.span.from_hlc && span.until_hlc == before.span.until_hlc &&
                         before.range.impact.stuck.count == 0 && before.range.complete_until.exact();
    auto range = settled ? before.range : client.summarise({span}, {});
    if (!range) return range.error();
    reading.figures = {span, std::move(*range)};
    return reading;
}

}  // namespace

void IncidentReader::choose(std::int64_t fromHlc) {
    if (std::exchange(m_chosenHlc, fromHlc) == fromHlc) return;
    m_intervalMs = 0;
    read();
}

void IncidentReader::read() {
    if (m_asking || !m_context.executor->hasClient() || !m_context.feed->connected()) return;
    if (m_intervalMs != 0 && !m_sinceAsked.hasExpired(m_intervalMs)) return;
    m_asking = true;
    m_sinceAsked.start();
    const auto call = [chosen = m_chosenHlc, now = m_context.feed->liveHlc(), before = m_reading ? m_reading->figures : report::Figures()](
                          client::OperatorClient& client) { return readIncidents(client, chosen, now, before); };
    m_context.executor->run(this, {}, call, [this, chosen = m_chosenHlc](const base::Result<Reading>& reading) {
        m_asking = false;
        // A long incident is expensive to sum up, so the service gets four times as long to rest.
        m_intervalMs = chosen == m_chosenHlc ? std::max<qint64>(1500, 5 * m_sinceAsked.elapsed()) : 0;
        if (m_intervalMs == 0) return read();
        m_problem = reading ? QString() : feed::errorText(reading.error());
        if (reading) m_reading = *reading;
        emit changed();
    });
}

}  // namespace indoubt::console::watch
