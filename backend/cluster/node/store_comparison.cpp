// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_comparison.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "events/compensation.h"

namespace indoubt::cluster {
namespace {

using events::Outcome;
using events::RecordKind;

constexpr std::uint64_t page_records = adapter::listed_ids_max / 3;  // each booking is looked up together with its marks
constexpr std::int64_t index_wait_ms = 2000;

base::Error index_is_behind() { return base::unavailable(msg("the index of the log is not complete yet")); }

base::Result<std::vector<events::Event>> page_before(const storage::SqliteLog& log, std::uint64_t end_lsn) {
    const std::uint64_t first = end_lsn > page_records ? end_lsn - page_records : 1;
    std::vector<events::Event> page;
    while (first + page.size() < end_lsn) {
        auto more = log.read(first + page.size(), end_lsn - first - page.size());
        if (!more) return more;
        if (more->empty()) return base::data_loss(msg("record %1 of the log cannot be read", first + page.size()));
        page.insert(page.end(), std::make_move_iterator(more->begin()), std::make_move_iterator(more->end()));
    }
    return page;
}

// The part of the log that has been read backwards.
class Scan {
  public:
    explicit Scan(const adapter::BranchIds& ids) : m_ids(ids) {}

    void take(const events::Event& event) {
        const events::Record* record = event.record();
        if (!record || record->coordinator) return;
        if (record->kind == RecordKind::prepared) return take_prepared(record->xid, event.lsn);
        const auto booking = booking_of(event);
        if (ends_branch(*record)) m_ended[record->xid] = booking ? std::optional(m_bookings.size()) : std::nullopt;
        if (booking) m_bookings.push_back(*booking);
    }

    base::Result<> look_up_new(const LookUp& look_up) {
        const auto added = std::span(m_bookings).subspan(std::exchange(m_looked_up, m_bookings.size()));
        if (added.empty()) return base::Ok{};
        ports::AccountsCall call{ports::AccountsMethod::look_up};
        for (const LoggedBooking& booking : added)
            call.ids.insert(call.ids.end(), {id_of(booking), idle_mark_of(id_of(booking)), acceptance_mark_of(id_of(booking))});
        const auto found = look_up(std::move(call));
        if (!found) return found.error();
        const std::set<std::string> committed(found->committed.begin(), found->committed.end());
        for (LoggedBooking& booking : added) {
            booking.present = committed.contains(id_of(booking));
            if (booking.present) m_proven_lsn = std::max(m_proven_lsn, booking.prepared_lsn);
            for (const std::string& mark : {idle_mark_of(id_of(booking)), acceptance_mark_of(id_of(booking))})
                if (m_mark.empty() && committed.contains(mark)) m_mark = mark, m_mark_lsn = booking.lsn;
        }
        return base::Ok{};
    }

    bool has_proof() const { return m_proven_lsn != 0 || m_mark_lsn != 0; }

    LostCommits result() const {
        LostCommits found{{}, {}, m_bookings.empty() ? "" : id_of(m_bookings.front()), m_in_doubt};
        if (m_mark_lsn > m_proven_lsn) found.newest.push_back(m_mark);
        for (auto booking = m_bookings.rbegin(); booking != m_bookings.rend(); ++booking) {
            if (booking->lsn <= std::max(m_mark_lsn, m_proven_lsn)) continue;
            booking->present ? found.newest.push_back(id_of(*booking)) : found.lost.push_back(*booking);
        }
        return found;
    }

  private:
    std::string id_of(const LoggedBooking& booking) const { return booking_id(m_ids, booking.xid, booking.reversal); }

    void take_prepared(const base::Xid& xid, std::uint64_t lsn) {
        const auto ended = m_ended.extract(xid);
        m_in_doubt = m_in_doubt || !ended;
        if (!ended || !ended.mapped()) return;
        LoggedBooking& booking = m_bookings[*ended.mapped()];
        booking.prepared_lsn = lsn;
        if (booking.present) m_proven_lsn = std::max(m_proven_lsn, lsn);
    }

    const adapter::BranchIds& m_ids;
    std::vector<LoggedBooking> m_bookings;                    // newest first
    std::map<base::Xid, std::optional<std::size_t>> m_ended;  // until its PREPARED record is read, with the position of its booking
    std::size_t m_looked_up = 0;
    std::uint64_t m_proven_lsn = 0, m_mark_lsn = 0;  // the store has reached these records
    std::string m_mark;
    bool m_in_doubt = false;
};

// For each coordinator, an XID below which every payment had finished when the log ended.
base::Result<std::map<base::NodeId, base::Xid>> low_water_marks(const storage::SqliteLog& log) {
    const auto page = page_before(log, log.stats().synced_lsn + 1);
    if (!page) return page.error();
    std::map<base::NodeId, base::Xid> marks;
    for (const events::Event& event : *page) {
        if (!event.record() || event.record()->kind != RecordKind::prepared) continue;
        base::Xid mark = event.record()->xid;
        mark.counter = event.record()->low_water;
        marks[mark.coordinator] = std::max(marks[mark.coordinator], mark);
    }
    return marks;
}

}  // namespace

bool ends_branch(const events::Record& record) {
    return record.kind == RecordKind::heuristic || (record.kind == RecordKind::decision && record.heuristic == events::Heuristic::none);
}

std::optional<LoggedBooking> booking_of(const events::Event& event) {
    const events::Record& record = *event.record();
    const bool compensates = events::compensates(record);
    if (!compensates && !(ends_branch(record) && record.outcome == Outcome::commit)) return std::nullopt;
    return LoggedBooking{record.xid, event.lsn, 0, compensates && record.outcome == Outcome::abort, record.kind == RecordKind::heuristic};
}

std::string booking_id(const adapter::BranchIds& ids, const base::Xid& xid, bool reversal) { return ids.id(xid) + (reversal ? "-r" : ""); }
std::string idle_mark_of(const std::string& booking_id) { return booking_id + "-i-m"; }
std::string acceptance_mark_of(const std::string& booking_id) { return booking_id + "-m"; }
bool is_mark(const std::string& id) { return id.ends_with("-m"); }

base::Result<LostCommits> find_lost_commits(const storage::SqliteLog& log, const adapter::BranchIds& ids, const LookUp& look_up) {
    Scan scan(ids);
    for (std::uint64_t end_lsn = log.stats().synced_lsn + 1; end_lsn > 1 && !scan.has_proof();) {
        const auto page = page_before(log, end_lsn);
        if (!page) return page.error();
        std::for_each(page->rbegin(), page->rend(), [&scan](const events::Event& event) { scan.take(event); });
        if (const auto asked = scan.look_up_new(look_up); !asked) return asked.error();
        end_lsn -= page->size();
    }
    return scan.result();
}

base::Result<std::vector<base::Xid>> find_unknown_commits(const storage::SqliteLog& log, const adapter::BranchIds& ids,
                                                          const LookUp& look_up) {
    if (!log.catch_up(index_wait_ms)) return index_is_behind();
    auto marks = low_water_marks(log);
    if (!marks) return marks.error();
    std::vector<base::Xid> unknown;
    for (std::string after = ids.first();;) {
        const auto answer = look_up({.method = ports::AccountsMethod::look_up, .id = after});
        if (!answer) return answer.error();
        const StoreIds& page = answer->committed;
        if (page.empty() || page.back() <= after) break;
        for (const std::string& id : page) {
            const auto xid = ids.parse(id);
            if (!xid) continue;
            after = id;
            if (*xid < (*marks)[xid->coordinator]) continue;
            const auto records = log.payment(*xid);
            if (!records) return records.error();
            if (!records->complete) return index_is_behind();
            if (records->events.empty()) unknown.push_back(*xid);
        }
        if (page.size() < adapter::listed_ids_max || std::ranges::none_of(page, [&](const std::string& id) { return id == after; })) break;
    }
    std::ranges::sort(unknown);
    return unknown;
}

base::Result<events::StoreEntry> entry_of(const storage::SqliteLog& log, const adapter::BranchIds& ids, const LoggedBooking& booking) {
    if (!log.catch_up(index_wait_ms)) return index_is_behind();
    const auto records = log.payment(booking.xid);
    if (!records) return records.error();
    events::StoreEntry entry{booking_id(ids, booking.xid, booking.reversal), booking.xid};
    entry.may_be_included = booking.may_be_included;
    for (const events::Event& event : records->events) {
        if (event.lsn > booking.lsn || event.record()->coordinator) continue;
        if (event.record()->payment) entry.payment = event.record()->payment;
        entry.hlc = event.hlc;
    }
    if (!entry.payment) return base::data_loss(msg("the log does not have the legs of %1", booking.xid.text()));
    entry.payment = std::make_shared<const events::Payment>(events::compensation_of(*entry.payment, ids.node, Outcome::commit));
    return entry;
}

}  // namespace indoubt::cluster
