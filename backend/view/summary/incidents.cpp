// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/incidents.h"

#include <algorithm>
#include <map>
#include <vector>

#include "view/fold/obstacles.h"

namespace indoubt::summary {

namespace {

// A fault that cuts a link is an outage already.
std::vector<CauseTotal> other_faults(const std::vector<events::Event>& marks) {
    std::vector<CauseTotal> faults;
    std::map<std::uint64_t, std::size_t> active;  // by id: the place in `faults`
    for (const events::Event& mark : marks) {
        const bool begins = mark.kind == events::EventKind::fault_on;
        if (!mark.note() || (!begins && mark.kind != events::EventKind::fault_off)) continue;
        const events::Note& note = *mark.note();
        if (const auto ended = active.extract(note.count)) faults[ended.mapped()].until_hlc = mark.hlc;
        if (!begins || view::cut_of(note.text.english())) continue;
        active[note.count] = faults.size();
        faults.push_back({injected_fault, mark.node, {}, msg("fault: %1", note.text), mark.hlc});
    }
    return faults;
}

}  // namespace

RangeSummary list_incidents(const Cluster& cluster, Span span) {
    constexpr std::size_t causes_most = 10;
    constexpr std::ptrdiff_t incidents_most = 1000;
    std::vector<CauseTotal> causes = other_faults(cluster.marks);
    causes.insert(causes.end(), cluster.breaks.begin(), cluster.breaks.end());
    std::ranges::stable_sort(causes, {}, &CauseTotal::since_hlc);
    std::vector<Incident> all;
    for (const CauseTotal& cause : causes) {
        if (all.empty() || (all.back().until_hlc != 0 && cause.since_hlc - all.back().until_hlc > incident_gap_ns))
            all.push_back({cause.since_hlc, cause.until_hlc});
        Incident& incident = all.back();
        incident.until_hlc = incident.until_hlc == 0 || cause.until_hlc == 0 ? 0 : std::max(incident.until_hlc, cause.until_hlc);
        if (++incident.cause_count <= causes_most) incident.causes.push_back(cause);
    }
    std::erase_if(
        all, [&](const Incident& one) { return one.from_hlc > span.until_hlc || (one.until_hlc != 0 && one.until_hlc < span.from_hlc); });
    RangeSummary result;
    result.incident_count = all.size();
    result.incidents.assign(all.end() - std::min(std::ssize(all), incidents_most), all.end());
    return result;
}

}  // namespace indoubt::summary
