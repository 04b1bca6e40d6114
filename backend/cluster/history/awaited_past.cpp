// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/history/awaited_past.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <span>

#include "cluster/history/open_orders.h"
#include "events/order.h"
#include "storage/history/order_index.h"
#include "view/fold/awaited.h"
#include "view/fold/view.h"
#include "wire/codec.h"

namespace indoubt::cluster {
namespace {

constexpr std::size_t behind_most = 100'000;  // records that an index has yet to read: mostly those of two seconds
constexpr auto payments_index_most = std::chrono::seconds(1);

// What people have ordered last of payments that somebody has, or had, as the logs have it.
struct LastOrders {
    std::vector<events::Event> orders;
    std::set<base::Xid> unread;  // an order about them could not be read, perhaps a claim
    bool asked_all = true;       // false: a log could not be asked, and any payment may be claimed there
    bool behind = false;         // the index has yet to read older orders of some log
};

struct OrderLog {
    base::NodeId node;
    storage::LogReader reader;
    bool behind = true;
};

std::vector<OrderLog> order_logs(const Members& members, LastOrders& last) {
    std::vector<OrderLog> logs;
    for (const auto& node : members) {
        const auto life = node->life();
        auto log = life ? storage::LogReader::open(life->log().path(), storage::LogReader::Beside::the_node)
                        : base::Result<storage::LogReader>(base::unavailable({}));
        if (log)
            logs.push_back({node->id(), std::move(*log)});
        else
            last.asked_all = false;
    }
    return logs;
}

// In turns: a long log keeps no other from being read.
void follow(std::vector<OrderLog>& logs, storage::OrderIndex& index, std::chrono::milliseconds most, LastOrders& last) {
    const auto until = std::chrono::steady_clock::now() + most;
    for (bool more = most.count() > 0; more;) {
        more = false;
        for (OrderLog& log : logs) {
            if (!log.behind) continue;
            const auto known = index.follow(log.node, log.reader, behind_most);
            last.asked_all = last.asked_all && known;
            log.behind = known && !(known->all && known->looked);
            more = more || log.behind;
        }
        more = more && std::chrono::steady_clock::now() < until;
    }
    last.behind = std::any_of(logs.begin(), logs.end(), [](const OrderLog& log) { return log.behind; });
}

void read_last(std::vector<OrderLog>& logs, const SaidPlaces& said, LastOrders& last) {
    for (OrderLog& log : logs) {
        const auto places = said.find(log.node);
        last.asked_all = last.asked_all && places != said.end();
        if (places == said.end()) continue;
        for (const auto& place : places->second) {
            auto read = log.reader.read(place.lsn, 1);
            const events::Record* record = read && read->size() == 1 ? read->front().record() : nullptr;
            if (!record) last.unread.insert(place.xid);
            if (record && record->kind == events::RecordKind::order && !read->front().xid.empty())
                last.orders.push_back(std::move(read->front()));
        }
    }
}

// In one pass. Where one of their records cannot be read, the others are found in smaller parts.
void each_record(const Life& life, std::span<const base::Xid> xids, const std::function<void(events::Event&&)>& take) {
    if (auto payments = life.log().payments(xids)) {
        for (auto& payment : *payments)
            for (auto& event : payment.events) take(std::move(event));
    } else if (xids.size() > 1) {
        each_record(life, xids.first(xids.size() / 2), take);
        each_record(life, xids.subspan(xids.size() / 2), take);
    }
}

// Through the index as far as that goes, and from the records behind it.
std::vector<events::Event> records_before(const Life& life, const std::vector<base::Xid>& xids, const Xids& wanted) {
    const std::uint64_t until = life.recovered().snapshot_lsn;
    std::map<std::uint64_t, events::Event> found;
    const auto keep = [&](events::Event&& event) {
        if (event.lsn <= until && wanted.contains(event.xid)) found.emplace(event.lsn, std::move(event));
    };
    if (until == 0) return {};
    const auto stats = life.log().stats();
    const std::uint64_t known = std::max(stats.indexed_lsn, stats.findable_lsn);
    each_record(life, xids, keep);
    if (auto log = storage::LogReader::open(life.log().path(), storage::LogReader::Beside::the_node); log && known < until)
        (void)log->each(std::max(known, until - std::min<std::uint64_t>(until, behind_most)) + 1, [&](const storage::StoredRecord& record) {
            if (record.lsn > until) return false;
            if (record.xid.empty()) return true;
            if (auto event = wire::decode_event(record.event, wire::Origin::own)) keep(std::move(*event));
            return true;
        });
    std::vector<events::Event> records;
    for (auto& [lsn, event] : found) records.push_back(replayed(std::move(event)));
    return records;
}

// Nothing is left to do if the customer was informed after the payment's END, which only its coordinator's log shows.
void leave_out_delivered(const Members& members, std::map<base::Xid, std::int64_t>& awaited) {
    for (const auto& node : members) {
        const auto life = node->life();
        std::vector<base::Xid> delivered;
        for (const auto& [xid, informed_hlc] : awaited)
            if (informed_hlc != 0 && xid.coordinator == node->id()) delivered.push_back(xid);
        if (!life || delivered.empty()) continue;
        const auto look = [&](const events::Event& event) {
            if (!event.record() || event.record()->kind != events::RecordKind::end) return;
            if (const auto one = awaited.find(event.xid); one != awaited.end() && event.hlc < one->second) awaited.erase(one);
        };
        for (const auto& event : records_before(*life, delivered, Xids(delivered.begin(), delivered.end()))) look(event);
        for (const auto& event : life->recovered().tail) look(*event);
    }
}

}  // namespace

SaidPlaces said_places(const Members& members, storage::OrderIndex& index) {
    SaidPlaces said;
    for (const auto& node : members)
        if (auto places = index.last_said(node->id())) said.emplace(node->id(), std::move(*places));
    return said;
}

std::map<base::Xid, std::int64_t> awaited_by(std::vector<events::Event> orders) {
    std::sort(orders.begin(), orders.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    struct Said {
        bool claimed = false, again = false, handed_over = false;
        std::int64_t informed_hlc = 0;
    };
    std::map<base::Xid, Said> said;
    for (const auto& event : orders) {
        const events::OperatorNote& order = *event.record()->order;
        Said& now = said[event.xid];
        const bool claims = order.facts.kind == events::NoteKind::claim;
        const bool releases = order.facts.kind == events::NoteKind::release;
        if (claims || releases) now.claimed = claims;  // a reminder stays until its time
        if (claims || releases)
            now.handed_over = releases && !order.facts.comment.empty() && order.look_again_ns == 0;  // or it was over by then
        if (order.look_again_ns != 0) now.again = order.look_again_ns != events::OperatorNote::look_no_more;
        if (!order.facts.informed.empty()) now.informed_hlc = event.hlc;
    }
    std::map<base::Xid, std::int64_t> awaited;
    for (const auto& [xid, last] : said)
        if (last.claimed || last.again || last.handed_over || last.informed_hlc != 0) awaited[xid] = last.again ? 0 : last.informed_hlc;
    return awaited;
}

AwaitedPast awaited_past(const Members& members, const std::string& orders_file, const std::set<base::Xid>& open,
                         std::chrono::milliseconds most) {
    AwaitedPast past;
    auto index = storage::OrderIndex::open(orders_file);
    if (!index) return past;
    LastOrders last;
    auto logs = order_logs(members, last);
    follow(logs, *index, most, last);
    read_last(logs, said_places(members, *index), last);
    past.all = last.asked_all && !last.behind;
    std::set<base::Xid> settled, unread = last.unread;
    for (const auto& order : last.orders) settled.insert(order.xid);
    const auto keep_these = [&] {                    // no later start looks at the others again
        if (!last.asked_all || last.behind) return;  // somebody may have claimed one in what has not been read
        std::erase_if(settled, [&](const base::Xid& xid) { return open.contains(xid) || past.xids.contains(xid) || unread.contains(xid); });
        (void)index->settled({settled.begin(), settled.end()});
    };
    auto awaited = awaited_by(std::move(last.orders));
    std::erase_if(awaited, [&](const auto& one) { return open.contains(one.first); });
    leave_out_delivered(members, awaited);
    for (const auto& [xid, informed_hlc] : awaited) past.xids.insert(xid);
    if (past.xids.empty()) {
        keep_these();
        return past;
    }
    const std::vector<base::Xid> xids(past.xids.begin(), past.xids.end());
    std::vector<events::Event> records;
    for (const auto& node : members) {
        const auto life = node->life();
        if (!life) continue;
        auto& before = past.before[node->id()] = records_before(*life, xids, past.xids);
        records.insert(records.end(), before.begin(), before.end());
        for (const auto& event : life->recovered().tail)
            if (event->record() && past.xids.contains(event->xid)) records.push_back(replayed(*event));
    }
    std::sort(records.begin(), records.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::View known;
    for (const auto& event : records) known.fold(event);
    std::erase_if(past.xids, [&](const base::Xid& xid) {
        const auto payment = known.find(xid);
        if (!payment || payment->open()) unread.insert(xid);  // it is over, so its records are missing here
        return !payment || !view::waits_for_a_person(*payment);
    });
    keep_these();
    for (auto& [node, events] : past.before) std::erase_if(events, [&](const auto& event) { return !past.xids.contains(event.xid); });
    return past;
}

LateClaims late_claims(const Members& members, const SaidPlaces& said, const view::View& delivered) {
    LateClaims late;
    LastOrders last;
    auto logs = order_logs(members, last);
    read_last(logs, said, last);
    late.all = last.asked_all && last.unread.empty();
    for (const auto& node : members) late.all = late.all && node->reach().ok();  // else nobody reads on in its log
    std::vector<base::Xid> xids;
    for (const auto& [xid, informed_hlc] : awaited_by(std::move(last.orders))) {
        const auto known = delivered.find(xid);
        if (!known || (!known->open() && !view::waits_for_a_person(*known))) xids.push_back(xid);
        // Try again later: its claim can only be replayed when the payment has ended.
        const bool released = known && known->order && known->order->facts.kind == events::NoteKind::release;
        if (known && known->open() && known->claimed_by.empty() && known->look_again_ns == 0 && known->told_hlc == 0 && !released)
            late.all = false;
    }
    if (xids.empty()) return late;
    std::vector<std::shared_ptr<Life>> lives;
    for (const auto& node : members)
        if (auto life = node->life()) lives.push_back(std::move(life));
    for (const auto& life : lives) (void)life->log().catch_up(0);  // all at once: each does so on its own thread
    const auto until = std::chrono::steady_clock::now() + payments_index_most;
    std::vector<events::Event> records;
    for (const auto& life : lives) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
        if (!life->log().catch_up(std::max<std::int64_t>(left.count(), 0))) late.all = false;
        each_record(*life, xids, [&](events::Event&& event) { records.push_back(replayed(std::move(event))); });
    }
    std::sort(records.begin(), records.end(), [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    view::View known;
    for (const auto& event : records) known.fold(event);
    Xids awaited;
    for (const base::Xid& xid : xids) {
        const auto payment = known.find(xid);
        const bool whole = payment && payment->whole_payment && !payment->open();  // it is over, else its records are missing here
        late.all = late.all && whole;
        if (whole && view::waits_for_a_person(*payment)) awaited.insert(xid);
    }
    for (auto& event : records) {
        const events::Record* record = event.record();
        if (!record || !awaited.contains(event.xid)) continue;
        const bool of_branch = !record->coordinator && record->kind != events::RecordKind::begin &&
                               record->kind != events::RecordKind::end && record->kind != events::RecordKind::order;
        if (of_branch && delivered.find(event.xid)) continue;  // of a payment that is known but for what one node has written of it
        if (of_branch && record->payment) {
            auto payment = std::make_shared<events::Payment>(*record->payment);
            payment->legs.clear();
            payment->elsewhere.clear();
            auto nameless = std::make_shared<events::Record>(*record);
            nameless->payment = std::move(payment);
            event.payload = events::RecordPtr(std::move(nameless));
        }
        (of_branch ? late.branches : late.others).push_back(std::move(event));
    }
    return late;
}

}  // namespace indoubt::cluster
