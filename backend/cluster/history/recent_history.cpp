// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/recent_history.h"

#include <algorithm>
#include <functional>

#include "view/fold/view.h"

namespace indoubt::cluster {
namespace {

constexpr std::size_t lines_per_event = 500;

}  // namespace

std::vector<events::Event> balance_events(base::NodeId node, const std::vector<events::AccountLine>& lines) {
    std::vector<events::Event> delivered;
    for (std::size_t at = 0; at < lines.size(); at += lines_per_event) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts.assign(lines.begin() + static_cast<std::ptrdiff_t>(at),
                                lines.begin() + static_cast<std::ptrdiff_t>(std::min(lines.size(), at + lines_per_event)));
        events::Event event;  // no incarnation, because the time of these balances is unknown
        event.node = node;
        event.seq = event.lsn = 1 + delivered.size();
        event.hlc = event.at_ns = 1 + static_cast<std::int64_t>(delivered.size());
        event.kind = events::EventKind::balance;
        event.payload = events::RecordPtr(std::move(record));
        delivered.push_back(std::move(event));
    }
    return delivered;
}

// Startup reads the records after each node's snapshot. They include every record of a payment that began after all the snapshots.
Xids last_payments(const Roster& members, std::size_t records) {
    std::vector<std::int64_t> times;
    std::int64_t all_known = 0;
    for (const auto& node : members) {
        const auto life = node->recovered_log();
        if (!life || (life->recovered().tail.empty() && life->recovered().snapshot_lsn > 0)) return {};
        for (const auto& event : life->recovered().tail) times.push_back(event->hlc);
        if (life->recovered().snapshot_lsn > 0) all_known = std::max(all_known, life->recovered().tail.front()->hlc);
    }
    Xids xids;
    if (times.empty() || records == 0) return xids;
    const auto last = times.begin() + static_cast<std::ptrdiff_t>(std::min(records, times.size()) - 1);
    std::nth_element(times.begin(), last, times.end(), std::greater<>());
    const std::int64_t since = std::max(*last, all_known);
    for (const auto& node : members) {
        const auto life = node->recovered_log();
        for (const auto& event : life->recovered().tail)
            if (event->hlc >= since && event->record() && event->record()->kind == events::RecordKind::begin) xids.insert(event->xid);
    }
    return xids;
}

// The current balances minus the effect of the replayed payments. A view computes that effect, because the view will post them again.
std::vector<events::Event> accounts_before(const RecoveredLog& life, base::NodeId node, const std::vector<events::Event>& delivered) {
    std::vector<events::AccountLine> lines = life.core().books().lines();
    view::View booked;
    for (const auto& event : balance_events(node, lines)) booked.fold(event);
    for (const auto& event : delivered)
        if (!event.xid.empty()) booked.fold(event);
    for (auto& line : lines)
        if (const auto row = booked.account(node, line.name())) line.posted_minor -= row->posted_minor - line.posted_minor;
    return balance_events(node, lines);
}

}  // namespace indoubt::cluster
