// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/store_audit.h"

#include <algorithm>
#include <span>

namespace indoubt::cluster {
namespace {

constexpr std::int64_t audit_minute_ns = 60'000'000'000;
// A store orders its ids by the start of their transactions, and MySQL uses local time, which repeats an hour every year.
constexpr std::int64_t order_tolerance_ns = 61 * audit_minute_ns;
constexpr std::int64_t kept_at_least_ns = audit_minute_ns * 60 * 24 - order_tolerance_ns;

}  // namespace

std::string repair_mark_of(const std::string& booking_id) { return booking_id + "-l"; }
std::string waiver_of(const std::string& booking_id) { return booking_id + "-a"; }

void StoreAudit::begin() {
    // After a loss of records, the log may have another record at the pruning point.
    if (const auto at = m_scope.read_log(m_scope.pruned.lsn, 1); !at || at->empty() || at->front().hlc != m_scope.pruned.hlc)
        m_scope.pruned = {};
    m_result = Findings{.pruned = m_scope.pruned};
    m_next_lsn = m_scope.pruned.lsn + 1;
    m_open.clear();
    m_gaps_by_account.clear();
    m_oldest.reset();
}

void StoreAudit::step() {
    auto done = audit_page();
    if (done && is_done()) done = confirm_gaps();
    if (!done) m_result = done.error();
}

std::vector<StoreAudit::Booked> StoreAudit::bookings_in(const std::vector<events::Event>& page) {
    std::vector<Booked> bookings;
    for (const events::Event& event : page) {
        const events::Record* record = event.record();
        if (!record || record->coordinator) continue;
        Prepared prepared{{event.lsn, event.hlc}, record->payment};
        if (record->kind == events::RecordKind::prepared) m_open[record->xid] = prepared;
        if (ends_branch(*record)) {
            const auto open = m_open.extract(record->xid);
            if (!open) continue;  // It was prepared before the pruning point.
            prepared = open.mapped();
        }
        if (const auto booking = booking_of(event))
            bookings.push_back({*booking, prepared, booking_id(m_scope.ids, booking->xid, booking->reversal)});
    }
    return bookings;
}

base::Result<std::set<std::string>> StoreAudit::present_among(const StoreIds& ids) const {
    std::set<std::string> present;
    for (std::span rest(ids); !rest.empty();) {
        const auto page = rest.first(std::min(rest.size(), adapter::listed_ids_max));
        const auto answer = m_scope.look_up({.method = ports::AccountsMethod::look_up, .ids = {page.begin(), page.end()}});
        if (!answer) return answer.error();
        present.insert(answer->committed.begin(), answer->committed.end());
        rest = rest.subspan(page.size());
    }
    return present;
}

base::Result<> StoreAudit::audit_page() {
    const auto page = m_scope.read_log(m_next_lsn, std::min<std::uint64_t>(adapter::listed_ids_max, m_scope.last_lsn + 1 - m_next_lsn));
    if (!page) return page.error();
    if (page->empty()) return base::data_loss(msg("record %1 of the log cannot be read", m_next_lsn));
    m_next_lsn += page->size();
    const std::vector<Booked> bookings = bookings_in(*page);
    StoreIds ids, marks;
    for (const Booked& one : bookings) ids.push_back(one.id);
    const auto present = present_among(ids);
    if (!present) return present.error();
    for (const Booked& one : bookings)
        if (!present->contains(one.id)) marks.insert(marks.end(), {acceptance_mark_of(one.id), waiver_of(one.id)});
    const auto accepted = present_among(marks);
    if (!accepted) return accepted.error();
    m_result->audited += bookings.size();
    for (const Booked& one : bookings) {
        if (!present->contains(one.id))
            note_missing(one, *accepted);
        else if (auto noted = note_present(one); !noted)
            return noted;
    }
    return base::Ok{};
}

base::Result<> StoreAudit::note_present(const Booked& one) {
    if (!m_gaps_by_account.empty() && one.prepared.payment)
        for (const events::Leg& leg : one.prepared.payment->legs)
            if (const auto gaps = m_gaps_by_account.extract(leg.name()))
                for (const std::size_t gap : gaps.mapped()) m_result->gaps.at(gap).may_be_included = true;
    if (m_oldest) return base::Ok{};
    const auto answer =
        m_scope.look_up({.method = ports::AccountsMethod::look_up, .ids = {one.id, repair_mark_of(one.id)}, .describes = true});
    if (!answer) return answer.error();
    // Released versions skipped a payment without a repair mark.
    if (answer->committed == StoreIds{one.id} && std::ranges::none_of(answer->described, &ports::CommittedBranch::permanent))
        m_oldest = one;
    return base::Ok{};
}

void StoreAudit::note_missing(const Booked& one, const std::set<std::string>& marks) {
    Findings& found = *m_result;
    const bool recent = m_scope.now_ns - one.prepared.hlc < kept_at_least_ns;
    const bool has_older = m_oldest && m_oldest->booking.lsn < one.prepared.lsn;
    const bool at_pruned_edge =
        !recent && found.pruned.lsn != 0 && m_oldest && one.prepared.hlc < m_oldest->prepared.hlc + order_tolerance_ns;
    if (marks.contains(waiver_of(one.id))) {
        ++found.waived;
    } else if ((has_older && !at_pruned_edge) || (recent && m_scope.replaced)) {
        if (m_scope.replaced && one.prepared.payment)
            for (const events::Leg& leg : one.prepared.payment->legs) m_gaps_by_account[leg.name()].push_back(found.gaps.size());
        found.gaps.push_back(one.booking);
        found.gaps.back().in_gap = true;
    } else if (one.prepared.lsn > found.pruned.lsn) {
        found.pruned = {one.prepared.lsn, one.prepared.hlc};
    }
    if (!marks.contains(acceptance_mark_of(one.id))) return;
    m_gaps_by_account.clear();
    found.gaps.clear();
    found.accepted_hlc = one.prepared.hlc;
}

// A branch that the store still had prepared may have been committed again meanwhile. Pruning during the audit also looks like a gap, but
// it removes the oldest commit too.
base::Result<> StoreAudit::confirm_gaps() {
    constexpr int restarts_max = 2;  // Continuous pruning must not hide a real gap.
    const auto id_of = [this](const LoggedBooking& gap) { return booking_id(m_scope.ids, gap.xid, gap.reversal); };
    StoreIds ids;
    std::ranges::transform(m_result->gaps, std::back_inserter(ids), id_of);
    if (!ids.empty() && m_oldest) ids.push_back(m_oldest->id);
    const auto present = present_among(ids);
    if (!present) return present.error();
    std::erase_if(m_result->gaps, [&](const LoggedBooking& gap) { return present->contains(id_of(gap)); });
    if (!m_result->gaps.empty() && m_oldest && !present->contains(m_oldest->id) && m_restarts++ < restarts_max) begin();
    return base::Ok{};
}

}  // namespace indoubt::cluster
