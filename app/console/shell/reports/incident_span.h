// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the time range of one incident, so that its report does not include older ones.
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

#include "client/report/words.h"
#include "events/event.h"
#include "view/fold/view.h"
#include "view/store/event_store.h"

namespace indoubt::console::shell {

struct Trouble {
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool broke = true;  // false: a fault was prepared, which alone is no incident
};

// Nodes that were away and links that were cut, by the events of their begin and end. What lasts ends now.
std::vector<Trouble> troublesOf(std::vector<events::Event> marks, const view::View& newest, std::int64_t nowHlc);
// Payments that were in doubt for long within the last hour, or many one after the other for too long, and are not any more: a lost message
// or a slow node leaves no such event.
std::vector<Trouble> longWaitsOf(const view::View& newest, std::int64_t nowHlc);
// The last incident that had begun by then: from its first breakdown to the end of the last one that overlaps it. Nothing: there was none.
std::optional<report::Span> incidentAt(std::vector<Trouble> troubles, std::int64_t hlc);
// The incident that `shown` is of: with what broke just before it, and all that came while it lasted.
report::Span incidentWith(std::vector<Trouble> troubles, report::Span shown);

// The incident for which a rule fires. Rules look back, so it may have ended or paused by then. With no outage, it is the firing time.
report::Span incidentOfRule(std::vector<Trouble> troubles, report::Span firing);

// The alerts that fired and have resolved since the given time.
std::vector<Trouble> resolvedAlerts(const view::EventRows& rows, std::int64_t sinceHlc);
// Extends an incident to the end of the last payment that it delayed and of its alerts, and to the last operator action on one of those
// payments, because operators keep working for a while after the last repair.
report::Span untilSettled(report::Span incident, const view::View& newest, const std::vector<Trouble>& firing, std::int64_t nowHlc);

}  // namespace indoubt::console::shell
