// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/tables/alert_table.h"

#include <algorithm>

#include "events/alert_names.h"
#include "events/notes.h"

namespace indoubt::view {

// The rule and the start time identify an alert. It may be recorded again after a restart, or by another node while one disk is stalled.
void AlertTable::take(NodeId id, const events::RecordPtr& record, std::int64_t hlc) {
    const auto alert = record->order ? events::alert_of(*record->order) : nullptr;
    if (!alert || events::repeats_a_cause(*alert)) return;
    const auto known =
        std::ranges::find_if(m_firing, [&](const AlertRow& row) { return events::alert_of(*row.record->order)->rule == alert->rule; });
    const auto over = std::ranges::find_if(m_resolved, [&](const auto& one) { return one.first == alert->rule; });
    if (over != m_resolved.end() && alert->since_ns <= over->second) return;
    if (known != m_firing.end() && alert->since_ns < events::alert_of(*known->record->order)->since_ns) return;
    if (alert->firing) {
        if (known == m_firing.end())
            m_firing.push_back({id, hlc, record});
        else if (hlc >= known->hlc)
            *known = {id, hlc, record};
        return;
    }
    if (known != m_firing.end()) m_firing.erase(known);
    if (over != m_resolved.end()) m_resolved.erase(over);
    if (m_resolved.size() >= resolved_max) m_resolved.erase(m_resolved.begin());
    m_resolved.emplace_back(alert->rule, alert->since_ns);
}

}  // namespace indoubt::view
