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
    if (!m_history || m_history->size() > kEventsMost) {
        m_history = std::make_unique<History>();
        m_vote_records.clear();
    }
    for (const auto& event : batch) m_history->append(event);
    const EventRows& rows = m_history->events();
    FilterContext context;
    context.view = &m_history->now();
    context.now_hlc = m_history->now().last_hlc();
    context.present_hlc = m_present_hlc;
    context.zone = local_zone;
    context.actor = m_actor;
    // A matcher remembers its verdicts; what a payment is may have changed with this batch.
    EventMatcher matcher(m_filter, rows, context);
    // A vote's event can arrive after the record that was selected in its place. That record then no longer matches.
    const auto repeats_a_vote = [&](const events::Event& event) {
        const auto selected = event.kind == events::EventKind::vote ? m_vote_records.find({event.xid, event.node}) : m_vote_records.end();
        const RowId id = selected == m_vote_records.end() ? no_row : rows.find(selected->second);
        return id != no_row && !matcher.matches(id, rows.row(id));
    };
    std::vector<events::Event> kept;
    for (auto& event : batch) {
        const RowId id = rows.find(event.ref());
        if (id == no_row || !matcher.matches(id, rows.row(id)) || repeats_a_vote(event)) continue;
        const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
        if (record != nullptr && (record->kind == events::RecordKind::prepared || record->kind == events::RecordKind::refused))
            m_vote_records.insert_or_assign({event.xid, event.node}, event.ref());
        kept.push_back(std::move(event));
    }
    return kept;
}

}  // namespace indoubt::view
