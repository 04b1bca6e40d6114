// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/history_replay.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "base/text.h"
#include "cluster/history/open_orders.h"
#include "cluster/history/recent_history.h"
#include "events/notes.h"
#include "events/replication.h"

namespace indoubt::cluster {

static constexpr std::size_t last_records = 5'000;  // for long logs, this many records are replayed with their payments

// The operator actions in a late node's log that concern payments which the view shows as open.
static std::vector<events::Event> late_orders(const RecoveredLog& late, const operators::Hub& hub) {
    const auto known = hub.with_view([](const view::View& now) { return now.open_transactions(); });
    const std::set<base::Xid> open(known.begin(), known.end());
    auto orders = open_orders(late, open);
    for (const auto& event : late.recovered().tail)
        if (event->record() && event->record()->kind == events::RecordKind::order && open.contains(event->xid))
            orders.push_back(replayed(*event));
    return orders;
}

void HistoryReplay::tell_history() {
    // The view is a fold over events, and the events of earlier runs exist only in the logs. Replay every payment that is open at any node,
    // or everything if the logs are small. This precedes the nodes' first live events, whose balances replace the computed sums.
    std::set<base::Xid> open;
    std::size_t total = 0;
    bool whole = true, lossy = false;
    for (const auto& node : m_members) {
        auto life = node->recovered_log();
        if (!life) continue;
        for (const auto& xid : life->core().open()) open.insert(xid);
        total += life->recovered().tail.size();
        whole = whole && life->recovered().snapshot_lsn == 0;
        lossy = lossy || life->core().losses().any();  // some of its balances are unknown
    }
    whole = whole && total <= m_events_max;
    if (!whole) m_hub.tells_from(m_clock.host_ns());
    const Xids last = whole || lossy ? Xids{} : last_payments(m_members, std::min(m_events_max, last_records));
    operators::HubSource& source = *(m_past = &m_hub.add_source());
    for (const auto& node : m_members) {
        auto life = node->recovered_log();
        if (!life) {
            tell_refused(*node);
            m_not_delivered.insert(node->id());
            continue;
        }
        const auto& recovered = life->recovered();
        std::vector<events::Event> delivered;
        const auto wanted = [&](const events::Record& record, bool all) {
            const bool of_the_books = record.kind == events::RecordKind::account || record.kind == events::RecordKind::account_set ||
                                      record.kind == events::RecordKind::lost || record.kind == events::RecordKind::scheduled ||
                                      record.kind == events::RecordKind::scheduled_over || events::moves_schedule(record);
            const bool alert =
                record.kind == events::RecordKind::order && record.xid.empty() && record.order && events::alert_of(*record.order);
            // A later term shows that a leader has abandoned its undecided payments. A gateway may never see that election live.
            const bool new_term = record.kind == events::RecordKind::raft_term;
            return of_the_books || alert || new_term ||
                   (!record.xid.empty() && (all || open.contains(record.xid) || last.contains(record.xid)));
        };
        RecordTimes times;
        auto orders = open_orders(*life, open, orders_read_most, &times);
        std::map<base::Xid, std::int64_t> dated;  // the time of each payment's last record, to keep its records in order
        for (const auto& record : recovered.snapshot) {
            if (!wanted(*record, false)) continue;
            events::Event event;  // a snapshot has no times, so records that the log cannot date precede all others
            event.node = node->id();
            event.seq = delivered.size() + 1;
            event.lsn = 1;
            event.hlc = event.at_ns = 1 + static_cast<std::int64_t>(delivered.size());
            if (const auto time = times.find({record->xid, record->kind, record->coordinator}); time != times.end())
                dated[record->xid] = std::max(dated[record->xid], time->second);
            if (const auto time = dated.find(record->xid); time != dated.end()) event.hlc = event.at_ns = time->second;
            // Account lines are balances as of the snapshot. Their time is unknown, which incarnation 0 indicates.
            event.kind = record->kind == events::RecordKind::account ? events::EventKind::balance : events::EventKind::append;
            event.xid = record->xid;
            event.payload = record;
            delivered.push_back(std::move(event));
        }
        std::move(orders.begin(), orders.end(), std::back_inserter(delivered));
        for (const auto& event : recovered.tail) {
            if (!event->record() || !wanted(*event->record(), whole)) continue;
            delivered.push_back(replayed(*event));
            if (!whole && event->record()->kind == events::RecordKind::account) {  // later postings are not replayed with it
                delivered.back().kind = events::EventKind::balance;
                delivered.back().incarnation = 0;
            }
        }
        if (!last.empty() && m_members.shape().participates(node->id())) {
            auto accounts = accounts_before(*life, node->id(), delivered);
            std::erase_if(delivered, [](const auto& event) { return event.kind == events::EventKind::balance; });
            delivered.insert(delivered.begin(), std::make_move_iterator(accounts.begin()), std::make_move_iterator(accounts.end()));
            std::int64_t place = 0;  // events without an incarnation are ordered by their position here
            for (auto& event : delivered) {
                if (event.incarnation != 0) continue;
                event.seq = static_cast<std::uint64_t>(++place);
                if (event.xid.empty() || event.hlc <= std::ssize(recovered.snapshot)) event.hlc = event.at_ns = place;
            }
        }
        source.push(std::move(delivered));
    }
}

// Replays the opening balances of the node's accounts, or its current balances would be taken for them. Its payments are replayed from the
// other nodes' records, except for their operator actions.
void HistoryReplay::tell_books(const Member& late) {
    const auto life = late.recovered_log();
    if (m_not_delivered.erase(late.id()) == 0 || !life) return;
    std::vector<events::Event> delivered = late_orders(*life, m_hub);
    const bool whole = life->recovered().snapshot_lsn == 0;
    for (const auto& event : life->recovered().tail) {
        const events::Record* record = event->record();
        if (!whole || !record || (record->kind != events::RecordKind::account && record->kind != events::RecordKind::account_set)) continue;
        delivered.push_back(replayed(*event));
    }
    for (const auto& record : life->core().scheduled().records()) {
        if (life->core().config().lost && record->proof_lsn == 0) continue;  // It has just been stored again, and that event follows.
        events::Event& event = delivered.emplace_back();                     // as in a snapshot
        event.node = late.id();
        event.seq = delivered.size();
        event.lsn = 1;
        event.hlc = event.at_ns = static_cast<std::int64_t>(delivered.size());
        event.kind = events::EventKind::append;
        event.payload = record;
    }
    m_past->push(std::move(delivered));
}

// A node that failed to start emits no events, so the view is told that it ended in an earlier incarnation.
void HistoryReplay::tell_refused(const Member& node) {
    const auto facts = node.facts();
    auto note = std::make_shared<events::Note>();
    note->text = msg("it did not start: %1", facts.problem);
    note->topic = events::NoteTopic::start_failed;
    events::Event event;
    event.node = facts.node;
    event.seq = ++m_refusals;
    event.hlc = event.at_ns = m_clock.host_ns();
    event.kind = events::EventKind::crash;
    event.payload = std::shared_ptr<const events::Note>(std::move(note));
    m_past->push({std::move(event)});
}

}  // namespace indoubt::cluster
