// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/store/judged_events.h"

#include <algorithm>

namespace indoubt::view {

using events::Event;
using events::EventKind;

Event sync_behind(const EventRows& rows, const Event& append) {
    constexpr std::size_t look_ahead = 100'000;  // it follows closely, if at all
    const std::size_t from = rows.lower_bound(events::position(append));
    Event sync;
    rows.scan(from, std::min(from + look_ahead, rows.size()), [&](std::size_t, RowId id, const EventRow& row) {
        if (row.kind != EventKind::crash && row.kind != EventKind::sync) return true;
        if (rows.node(row) != append.node) return true;
        if (row.kind == EventKind::crash) return false;
        if (row.lsn < append.lsn) return true;
        sync = rows.event(id);
        return false;
    });
    return sync;
}

std::vector<Event> judged_events(const EventRows& rows, std::span<const base::Xid> xids, std::size_t most) {
    std::vector<Event> all;
    std::vector<events::EventRef> syncs;
    std::int64_t begin = INT64_MAX;
    for (const base::Xid& xid : xids) {
        const auto ids = rows.rows_of(xid);
        if (!all.empty() && all.size() + ids.size() > most) break;
        const std::size_t first = all.size();
        for (const RowId id : ids) all.push_back(rows.event(id));
        const std::size_t end = all.size();
        if (first == end) continue;
        begin = std::min(begin, all[first].hlc);
        for (std::size_t i = first; i < end; ++i) {
            if (all[i].kind != EventKind::append) continue;  // a lazy one too: what is said later may rest on it
            const auto is_its_durable = [&](const Event& other) { return other.kind == EventKind::durable && other.node == all[i].node && other.lsn == all[i].lsn; };
            if (std::any_of(all.begin() + static_cast<std::ptrdiff_t>(i), all.begin() + static_cast<std::ptrdiff_t>(end), is_its_durable)) continue;
            Event sync = sync_behind(rows, all[i]);
            if (sync.seq == 0 || std::find(syncs.begin(), syncs.end(), sync.ref()) != syncs.end()) continue;
            syncs.push_back(sync.ref());
            all.push_back(std::move(sync));
        }
    }
    const std::size_t own = all.size();
    for (const RowId id : rows.node_rows()) {
        if (rows.row(id).hlc < begin && rows.row(id).kind != EventKind::note) continue;  // a node may still be unreachable
        if (all.size() >= own + most) break;
        all.push_back(rows.event(id));
    }
    return all;
}

}  // namespace indoubt::view
