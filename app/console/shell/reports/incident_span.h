// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the time range of one incident, so that its report does not include older ones.
#pragma once
#include <cstdint>
#include <optional>
#include <vector>

#include "client/report/words.h"
#include "events/event.h"
#include "view/fold/rows.h"
#include "view/store/event_store.h"

namespace indoubt::console::shell {

struct Trouble {
    std::int64_t from_hlc = 0, until_hlc = 0;
    bool broke = true;  // false: a fault was only armed, which is not an incident by itself
};

// Node outages and cut links, from their start and end events. An ongoing one extends to the current time.
std::vector<Trouble> troublesOf(std::vector<events::Event> marks, const view::View& newest, std::int64_t nowHlc);
// Finished periods within the last hour in which payments were in doubt for too long, singly or one after another. A lost message or a slow
// node produces no outage event.
std::vector<Trouble> longWaitsOf(const view::View& newest, std::int64_t nowHlc);
// The last incident that had begun by then, from its first failure to the end of the last overlapping one. Returns nothing if there was
// none.
std::optional<report::Span> incidentAt(std::vector<Trouble> troubles, std::int64_t hlc);
// The incident that contains `shown`, including the failures just before it and all that occurred during it.
report::Span incidentWith(std::vector<Trouble> troubles, report::Span shown);

// The incident for which a rule fires. Rules look back, so it may have ended or paused by then. With no outage, it is the firing time.
report::Span incidentOfRule(std::vector<Trouble> troubles, report::Span firing);

// The alerts that fired and have resolved since the given time.
std::vector<Trouble> resolvedAlerts(const view::EventRows& rows, std::int64_t sinceHlc);
// Extends an incident to the end of the last payment that it delayed and of its alerts, and to the last operator action on one of those
// payments, because operators keep working for a while after the last repair.
report::Span untilSettled(report::Span incident, const view::View& newest, const std::vector<Trouble>& firing, std::int64_t nowHlc);

}  // namespace indoubt::console::shell
