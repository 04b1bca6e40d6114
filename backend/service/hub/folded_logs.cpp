// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/folded_logs.h"

#include <algorithm>

#include "view/fold/flow_summary.h"
#include "view/fold/history_gaps.h"

namespace indoubt::operators {
namespace {

constexpr std::uint64_t sync_every = 1024;  // records
constexpr std::int64_t second_ns = 1'000'000'000;

}  // namespace

events::Event sync_after(const events::Event& record) {
    events::Event event;
    event.node = record.node;
    event.incarnation = record.incarnation;
    event.hlc = event.at_ns = record.hlc;
    event.lsn = record.lsn;
    event.kind = events::EventKind::sync;
    return event;
}

std::optional<events::Event> DeliveredIncarnations::gap_behind(const events::Event& event) {
    if (event.kind == events::EventKind::restart) m_last[event.node] = event.incarnation;
    const events::Record* record = event.kind == events::EventKind::append ? event.record() : nullptr;
    if (!record || record->kind != events::RecordKind::incarnation) return std::nullopt;
    const auto last = m_last.find(event.node);
    if (last != m_last.end() && last->second == event.incarnation) return std::nullopt;
    return view::gap_from(event.node, event.hlc + 1);
}

FoldedLogs::FoldedLogs(std::vector<events::Event>&& state) {
    for (auto& event : state) {
        if (event.kind == events::EventKind::sync) m_synced[event.node] = event;
        if (m_flow_since == 0 && view::tells_flow(event)) m_flow_since = event.hlc / second_ns;
        take(std::move(event));
    }
}

void FoldedLogs::fold(events::Event&& event) {
    if (m_flow_since == 0) m_flow_since = std::max<std::int64_t>(event.hlc / second_ns, 1);
    if (event.kind != events::EventKind::append) return take(std::move(event));
    auto& last = m_synced[event.node] = sync_after(event);
    take(std::move(event));
    if (last.lsn % sync_every == 0) m_folded.fold(events::Event(last));
}

void FoldedLogs::take(events::Event&& event) {
    auto unreported = m_lives.gap_behind(event);
    m_folded.fold(std::move(event));
    if (unreported) m_folded.fold(std::move(*unreported));
}

std::vector<events::Event> FoldedLogs::restate(const Lsns& until) {
    std::vector<events::Event> state;
    restate([&state](events::Event&& event) { state.push_back(std::move(event)); }, until);
    return state;
}

void FoldedLogs::restate(const TakeEvent& take, const Lsns& until) {
    for (const auto& [node, last] : m_synced) m_folded.fold(events::Event(last));
    const StateCopy state = m_folded.state();
    for (auto& event : state.flow(m_flow_since, view().begun())) take(std::move(event));  // first, because all other events are later
    state.restate(take);
    for (const auto& [node, last] : m_synced) {
        events::Event sync = last;
        if (const auto known = until.find(node); known != until.end()) sync.lsn = std::max(last.lsn, known->second);
        take(std::move(sync));
    }
}

}  // namespace indoubt::operators
