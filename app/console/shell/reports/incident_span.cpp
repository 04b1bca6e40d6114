// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/reports/incident_span.h"

#include <algorithm>
#include <utility>

#include "base/limits.h"
#include "events/alert_names.h"
#include "events/notes.h"
#include "view/fold/causes/obstacles.h"
#include "view/fold/history_gaps.h"
#include "view/queries/waited.h"
#include "view/summary/incidents.h"

namespace indoubt::console::shell {

namespace {

using events::Event;
using events::EventKind;

constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t quiet_ns = summary::incident_gap_ns;
constexpr std::int64_t long_wait = 10 * second_ns, an_hour = 3600 * second_ns;
constexpr std::int64_t late = base::limits::stuck_after_ms * 1'000'000, between_late = 5 * second_ns;
constexpr std::int64_t rules_look_back = 600 * second_ns;

void putInOrder(std::vector<Trouble>& troubles) {
    std::sort(troubles.begin(), troubles.end(), [](const Trouble& a, const Trouble& b) { return a.from_hlc < b.from_hlc; });
}

bool ends(const Event& begun, const Event& later) {
    if (begun.kind == EventKind::fault_on)
        return later.kind == EventKind::fault_off && later.note() && later.note()->count == begun.note()->count;
    return later.node == begun.node && (later.kind == EventKind::restart || later.kind == EventKind::resume);
}

// Its end may have no event, because a restarted cluster has no faults.
bool lasts(const Event& begun, const view::View& newest) {
    if (begun.kind != EventKind::fault_on) {
        const auto* row = newest.node(begun.node);
        return row && (row->state == view::NodeState::down || row->state == view::NodeState::suspended ||
                       row->state == view::NodeState::unreachable);
    }
    const auto faults = newest.faults();
    return std::any_of(faults.begin(), faults.end(), [&](const auto& fault) { return fault.active && fault.id == begun.note()->count; });
}

}  // namespace

std::vector<Trouble> troublesOf(std::vector<Event> marks, const view::View& newest, std::int64_t nowHlc) {
    std::stable_sort(marks.begin(), marks.end(), [](const Event& a, const Event& b) { return a.hlc < b.hlc; });
    std::vector<Trouble> troubles;
    for (auto mark = marks.begin(); mark != marks.end(); ++mark) {
        if (const auto outage = view::daemon_outage(*mark)) troubles.push_back({outage->from_hlc, outage->until_hlc});
        const bool fault = mark->kind == EventKind::fault_on && mark->note();
        if (!fault && mark->kind != EventKind::crash && mark->kind != EventKind::suspend) continue;
        if (fault && !view::cut_of(mark->note()->text.english())) {
            troubles.push_back({mark->hlc, mark->hlc, false});
            continue;
        }
        const auto end = std::find_if(mark + 1, marks.end(), [&](const Event& later) { return ends(*mark, later); });
        troubles.push_back({mark->hlc, end != marks.end() ? end->hlc : lasts(*mark, newest) ? nowHlc : mark->hlc});
    }
    return troubles;
}

std::vector<Trouble> longWaitsOf(const view::View& newest, std::int64_t nowHlc) {
    const std::int64_t oldest = newest.oldest_in_doubt_ns(nowHlc);  // an ongoing wait, whose start is reported by its cause
    std::vector<Trouble> waits;
    for (const view::FlowBucket& bucket : newest.flow((nowHlc - an_hour) / second_ns)) {
        const std::int64_t end = (bucket.second + 1) * second_ns, begin = end - bucket.oldest_in_doubt_ns;
        // Under load some payments are always in doubt, so a wait has ended if it began before the oldest current one.
        const bool lasts = oldest != 0 && begin >= nowHlc - oldest - 2 * second_ns;
        if (bucket.oldest_in_doubt_ns <= late || bucket.oldest_in_doubt_ns >= an_hour || lasts) continue;
        if (waits.empty() || begin - waits.back().until_hlc > between_late)
            waits.push_back({begin, end});
        else
            waits.back() = {std::min(waits.back().from_hlc, begin), end};
    }
    std::erase_if(waits, [](const Trouble& wait) { return wait.until_hlc - wait.from_hlc < long_wait; });
    return waits;
}

std::optional<report::Span> incidentAt(std::vector<Trouble> troubles, std::int64_t hlc) {
    putInOrder(troubles);
    std::optional<report::Span> last;
    for (std::size_t i = 0; i < troubles.size() && troubles[i].from_hlc <= hlc;) {
        report::Span span{troubles[i].from_hlc, troubles[i].until_hlc};
        bool broke = false;
        for (; i < troubles.size() && troubles[i].from_hlc - span.until_hlc <= quiet_ns; ++i) {
            span.until_hlc = std::max(span.until_hlc, troubles[i].until_hlc);
            broke = broke || troubles[i].broke;
        }
        if (broke) last = span;
    }
    return last;
}

report::Span incidentWith(std::vector<Trouble> troubles, report::Span shown) {
    putInOrder(troubles);
    for (auto one = troubles.rbegin(); one != troubles.rend(); ++one)
        if (one->broke && one->from_hlc < shown.from_hlc && shown.from_hlc - one->from_hlc <= quiet_ns) shown.from_hlc = one->from_hlc;
    for (const Trouble& one : troubles)
        if (one.from_hlc >= shown.from_hlc && one.from_hlc <= shown.until_hlc) shown.until_hlc = std::max(shown.until_hlc, one.until_hlc);
    return shown;
}

report::Span incidentOfRule(std::vector<Trouble> troubles, report::Span firing) {
    std::erase_if(troubles, [&](const Trouble& one) {  // a long-standing outage is a separate incident
        return firing.from_hlc - one.from_hlc > an_hour && one.until_hlc >= firing.until_hlc;
    });
    report::Span all = firing;  // the alert covers all that the rule saw, including quiet intervals
    for (auto one = incidentAt(troubles, firing.until_hlc); one && firing.from_hlc - one->until_hlc <= rules_look_back;
         one = incidentAt(troubles, one->from_hlc - 1))
        all = {std::min(one->from_hlc, all.from_hlc), std::max(one->until_hlc, all.until_hlc)};
    return all;
}

std::vector<Trouble> resolvedAlerts(const view::EventRows& rows, std::int64_t sinceHlc) {
    std::vector<Trouble> firing;
    rows.scan(rows.lower_bound(sinceHlc), rows.size(), [&](std::size_t, view::RowId id, const view::EventRow& row) {
        if (!row.is(view::EventRow::is_record) || row.what != static_cast<std::uint8_t>(events::RecordKind::order)) return true;
        const Event event = rows.event(id);
        const auto alert = event.record() && event.record()->order ? events::alert_of(*event.record()->order) : nullptr;
        if (alert && !alert->firing && alert->rule != events::test_alert_rule) firing.push_back({alert->since_ns, event.hlc, false});
        return true;
    });
    return firing;
}

report::Span untilSettled(report::Span incident, const view::View& newest, const std::vector<Trouble>& firing, std::int64_t nowHlc) {
    std::vector<Trouble> waits;
    std::vector<std::pair<std::int64_t, std::int64_t>> ordered;  // for each payment: its start, and its last operator action
    for (std::size_t i = 0; i < newest.size(); ++i) {
        const view::Transaction& payment = newest.at(i);
        if (payment.open() || !view::had_to_wait(payment, incident.from_hlc, nowHlc, nowHlc)) continue;
        waits.push_back({payment.begun_hlc, payment.begun_hlc + payment.age_ns(nowHlc)});
        if (payment.order) ordered.emplace_back(payment.begun_hlc, payment.order_hlc);
    }
    putInOrder(waits);
    for (const Trouble& wait : waits) {
        if (wait.from_hlc - incident.until_hlc > quiet_ns) break;
        incident.until_hlc = std::max(incident.until_hlc, wait.until_hlc);
    }
    // A rule may keep firing, and an operator may add a remark days later.
    const std::int64_t over = incident.until_hlc;
    const auto goesOn = [&](std::int64_t from, std::int64_t until) {
        if (from <= over && until - over <= an_hour) incident.until_hlc = std::max(incident.until_hlc, until);
    };
    for (const Trouble& fired_alert : firing) goesOn(fired_alert.from_hlc, fired_alert.until_hlc);
    for (const auto& [begun, last] : ordered) goesOn(begun, last);
    return incident;
}

}  // namespace indoubt::console::shell
