// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/incidents.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "view/fold/causes/obstacles.h"
#include "view/fold/text_match.h"

namespace indoubt::summary {

namespace {

// See the rule language in engine/runtime/faults.h. Held messages stay held after their rule is used up.
bool lasts_until_cleared(const std::string& rule) {
    const auto words = view::split_at(rule, ' ');
    const auto has = [&](std::string_view word) {
        return std::ranges::any_of(words, [&](std::string_view one) { return view::same_but_for_case(one, word); });
    };
    return has("hold") || has("always") || (!has("crash") && !has("drop") && !has("once") && !has("times"));
}

// No event says when a rule is used up, so such a fault is the point in time at which it was added. A fault that cuts a link is an outage
// already.
std::vector<CauseTotal> other_faults(const std::vector<events::Event>& marks) {
    std::vector<CauseTotal> faults;
    std::map<std::uint64_t, std::size_t> active;  // by id: the place in `faults`
    for (const events::Event& mark : marks) {
        const bool begins = mark.kind == events::EventKind::fault_on;
        if (!mark.note() || (!begins && mark.kind != events::EventKind::fault_off)) continue;
        const events::Note& note = *mark.note();
        if (const auto ended = active.extract(note.count)) faults[ended.mapped()].until_hlc = mark.hlc;
        if (!begins || view::cut_of(note.text.english())) continue;
        const bool lasts = lasts_until_cleared(note.text.english());
        if (lasts) active[note.count] = faults.size();
        faults.push_back({injected_fault, mark.node, {}, msg("fault: %1", note.text), mark.hlc, lasts ? 0 : mark.hlc});
    }
    return faults;
}

}  // namespace

RangeSummary list_incidents(const Cluster& cluster, Span span, const std::vector<CauseTotal>& alerts) {
    constexpr std::size_t causes_most = 10;
    constexpr std::ptrdiff_t incidents_most = 1000;
    std::vector<CauseTotal> causes = other_faults(cluster.marks);
    causes.insert(causes.end(), cluster.breaks.begin(), cluster.breaks.end());
    causes.insert(causes.end(), alerts.begin(), alerts.end());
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
