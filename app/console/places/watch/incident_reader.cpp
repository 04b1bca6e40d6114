// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/incident_reader.h"

#include <algorithm>
#include <limits>
#include <ranges>

#include "feed/text/wording.h"

namespace indoubt::console::watch {

namespace {

bool isFinal(const report::Figures& figures, summary::Span span) {
    return span.from_hlc == figures.span.from_hlc && span.until_hlc == figures.span.until_hlc && figures.range.impact.stuck.count == 0 &&
           figures.range.complete_until.exact();
}

bool isCleanStop(const summary::Incident& incident) {
    return !incident.causes.empty() && incident.cause_count == incident.causes.size() &&
           std::ranges::all_of(incident.causes, [](const summary::CauseTotal& cause) { return cause.kind == summary::daemon_stopped; });
}

// Each incident takes a query, so one reading adds only a few.
void readOthers(client::OperatorClient& client, IncidentReader::Reading& reading, std::int64_t nowHlc) {
    const std::int64_t chosenHlc = reading.incidents[reading.chosen].from_hlc;
    reading.others[chosenHlc] = reading.figures;
    int queries = 5;
    for (const summary::Incident& incident : reading.incidents | std::views::take(IncidentReader::impacts_max)) {
        if (incident.from_hlc == chosenHlc) continue;
        const summary::Span span = summary::span_of(incident, nowHlc);
        const auto known = reading.others.find(incident.from_hlc);
        if ((known == reading.others.end() || !isFinal(known->second, span)) && queries-- > 0) {
            if (auto range = client.summarise(summary::incident_request(span), {}))
                reading.others[incident.from_hlc] = {span, std::move(*range)};
        }
    }
}

base::Result<IncidentReader::Reading> readIncidents(client::OperatorClient& client, std::int64_t chosenHlc, std::int64_t nowHlc,
                                                    const IncidentReader::Reading& before, IncidentReader::Figures figures, bool sandbox) {
    const auto listed = client.summarise({{0, std::numeric_limits<std::int64_t>::max()}, true}, {});
    if (!listed) return listed.error();
    IncidentReader::Reading reading{{listed->incidents.rbegin(), listed->incidents.rend()}};
    if (sandbox) std::erase_if(reading.incidents, isCleanStop);  // A sandbox stops whenever its console closes.
    if (reading.incidents.empty()) return reading;
    const auto chosen = std::ranges::find(reading.incidents, chosenHlc, &summary::Incident::from_hlc);
    if (chosen != reading.incidents.end()) reading.chosen = static_cast<std::size_t>(chosen - reading.incidents.begin());
    const summary::Span span = summary::span_of(reading.incidents[reading.chosen], nowHlc);
    auto range = isFinal(before.figures, span) ? before.figures.range : client.summarise(summary::incident_request(span), {});
    if (!range) return range.error();
    reading.figures = {span, std::move(*range)};
    reading.others = before.others;
    if (figures == IncidentReader::Figures::OfAll) readOthers(client, reading, nowHlc);
    return reading;
}

}  // namespace

void IncidentReader::choose(std::int64_t fromHlc) {
    if (std::exchange(m_chosenHlc, fromHlc) == fromHlc) return;
    m_poller.restart();
    read();
}

void IncidentReader::ask() {
    if (!m_context.executor->hasClient() || !m_context.feed->connected()) return;
    const bool sandbox = m_context.session->environment() == theme::Environment::Sandbox;
    const auto query = [sandbox, chosen = m_chosenHlc, now = m_context.feed->liveHlc(), before = m_reading.value_or(Reading()),
                        figures = m_figures](client::OperatorClient& client) {
        return readIncidents(client, chosen, now, before, figures, sandbox);
    };
    m_context.executor->run(this, {}, query, m_poller.call([this](const base::Result<Reading>& reading) {
        m_problem = reading ? QString() : feed::errorText(reading.error());
        if (reading) m_reading = *reading;
        emit changed();
    }));
}

}  // namespace indoubt::console::watch
