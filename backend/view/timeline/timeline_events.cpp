// SPDX-License-Identifier: GPL-3.0-or-later
// Which of all events belong to one payment's diagram: its own, what happened to the nodes meanwhile, what carried its decision.
#include <algorithm>

#include "view/store/event_store.h"
#include "view/store/judged_events.h"
#include "view/timeline/timeline_model.h"
#include "view/fold/view.h"

namespace indoubt::view {

using events::Event;
using events::EventKind;
using events::EventRef;
using events::MessageKind;

namespace {

// What carries its decision in a replicated log, and the answers to that: each replica that writes it sends one.
void add_replication(const EventRows& rows, const Xid& xid, std::vector<Event>& all) {
    const auto carriers = rows.carriers_of(xid);
    std::vector<EventRef> told;
    std::size_t unanswered = 0;
    for (const RowId id : carriers) {
        all.push_back(rows.event(id));
        told.push_back(all.back().ref());
        unanswered += all.back().kind == EventKind::append ? 1 : 0;
    }
    if (unanswered == 0) return;
    constexpr std::size_t look_ahead = 20'000;
    const std::size_t from = rows.position_of(carriers.front());
    rows.scan(from, std::min(from + look_ahead, rows.size()), [&](std::size_t, RowId id, const EventRow& row) {
        if (row.xid != no_xid || !row.is(EventRow::is_message) || row.what != static_cast<std::uint8_t>(MessageKind::raft_append_reply)) return true;
        Event event = rows.event(id);
        if (std::none_of(event.causes.begin(), event.causes.end(), [&](const EventRef& cause) { return std::find(told.begin(), told.end(), cause) != told.end(); })) return true;
        told.push_back(event.ref());
        unanswered -= event.kind == EventKind::receive ? 1 : 0;
        all.push_back(std::move(event));
        return unanswered > 0;
    });
}

}  // namespace

std::vector<Event> timeline_events(const EventRows& rows, const Xid& xid, std::size_t most) {
    std::vector<Event> all;
    const auto ids = rows.rows_of(xid);
    if (ids.empty()) return all;
    std::vector<NodeId> involved{xid.coordinator};
    for (std::size_t i = 0; i < ids.size() && i < most; ++i) {
        all.push_back(rows.event(ids[i]));
        const Event& event = all.back();
        if (std::find(involved.begin(), involved.end(), event.node) == involved.end()) involved.push_back(event.node);
    }
    const std::int64_t begin = all.front().hlc, end = all.back().hlc;
    View view;
    for (const Event& event : all) view.fold(event);
    const auto tx = view.find(xid);
    // Of an abort nobody writes an END: once it is aborted everywhere, what befalls the nodes is no longer its own.
    const bool open = !tx || tx->open() || (!tx->ended && tx->state != PaymentState::aborted);
    const std::size_t own = all.size();
    for (RowId id : rows.node_rows()) {
        const EventRow& row = rows.row(id);
        if (row.hlc < begin || (row.hlc > end && !open)) continue;
        if (row.kind == EventKind::fault_on || row.kind == EventKind::fault_off) continue;  // what struck is said where it struck
        const bool election = row.kind == EventKind::elect || row.is(EventRow::is_message) || row.is(EventRow::is_record);
        if (election || std::find(involved.begin(), involved.end(), rows.node(row)) != involved.end()) all.push_back(rows.event(id));
        if (all.size() >= most + 1000) break;
    }
    add_replication(rows, xid, all);
    // Forced writes whose durable event was not traced end at the sync that covers them. It follows closely, if at all.
    for (std::size_t i = 0; i < own; ++i) {
        if (all[i].kind != EventKind::append || !all[i].durable) continue;
        const bool told = std::any_of(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(own), [&](const Event& other) {
            return other.kind == EventKind::durable && other.node == all[i].node && other.lsn == all[i].lsn && other.incarnation == all[i].incarnation;
        });
        if (told) continue;
        Event sync = sync_behind(rows, all[i]);
        if (sync.seq != 0) all.push_back(std::move(sync));
    }
    return all;
}

}  // namespace indoubt::view
