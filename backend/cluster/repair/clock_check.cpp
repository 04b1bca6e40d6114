// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/repair/clock_check.h"

#include <algorithm>

#include "events/safeguards.h"

namespace indoubt::cluster {

void LoggedClock::add(const events::ClusterShape& shape, base::NodeId node, const ports::Recovered& log) {
    m_last_hlc = std::max(m_last_hlc, log.last_hlc);
    if (!events::guards_clock(shape) || !shape.manages(node)) return;
    events::Safeguards logged;
    for (const events::RecordPtr& record : log.snapshot) logged.add(*record, 0);
    for (const auto& event : log.tail)
        if (const auto* record = std::get_if<events::RecordPtr>(&event->payload); record && *record) logged.add(**record, event->lsn);
    const events::Safeguard* own = logged.find(events::Safeguard::Kind::clock);
    const events::Safeguard clock = own && own->since_ns != 0 ? *own : events::first_clock_safeguard(log.last_hlc);
    if (!m_newest || clock.at_ns > m_newest->at_ns) m_newest = clock;
}

events::ClockCheck LoggedClock::check(std::int64_t machine_ns) const {
    return events::check_clock(m_newest ? &*m_newest : nullptr, m_last_hlc, machine_ns);
}

}  // namespace indoubt::cluster
