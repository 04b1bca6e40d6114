// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/event_filter.h"

namespace indoubt::view {

base::Result<EventFilter> EventFilter::parse(const std::string& text, std::string actor) {
    auto filter = Filter::parse(text);
    if (!filter) return filter.error();
    EventFilter out;
    out.m_filter = std::move(*filter);
    out.m_actor = std::move(actor);
    return out;
}

std::vector<events::Event> EventFilter::select(std::vector<events::Event>&& batch) {
    if (m_filter.empty() || batch.empty()) return std::move(batch);
    if (!m_history || m_history->size() > kEventsMost) m_history = std::make_unique<History>();
    for (const auto& event : batch) m_history->append(event);
    const EventRows& rows = m_history->events();
    FilterContext context;
    context.view = &m_history->now();
    context.now_hlc = m_history->now().last_hlc();
    context.zone = local_zone;
    context.actor = m_actor;
    // A matcher remembers its verdicts; what a payment is may have changed with this batch.
    EventMatcher matcher(m_filter, rows, context);
    std::vector<events::Event> kept;
    for (auto& event : batch) {
        const RowId id = rows.find(event.ref());
        if (id != no_row && matcher.matches(id, rows.row(id))) kept.push_back(std::move(event));
    }
    return kept;
}

}  // namespace indoubt::view
