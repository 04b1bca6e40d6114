// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/archive.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "storage/tables/record_reader.h"

namespace indoubt::storage {
namespace {

// The LSNs of an account's records: the PREPARED record of each payment, and the booking record of each late booking.
struct AccountPage {
    std::set<std::uint64_t> named;  // from `first` on, and those shortly before it, whose payments may be booked on this page
    std::uint64_t first = 0;        // the previous page ends here; 0: there is none
};

// Selects the last `most` such records before the record `below`. The page covers all bookings from `first` up to, but excluding, `below`.
base::Result<AccountPage> page_of_account(IndexFile& index, std::string_view account, std::size_t most, std::uint64_t below) {
    IndexFile::Range newest{.most = most, .newest_first = true};
    if (below != 0) newest.before = below;
    AccountPage page;
    for (const std::string& term : {account_term(account), late_booking_term(account)}) {
        const auto found = index.find(term, newest);
        if (!found) return found.error();
        if (!found->empty() && found->size() == most) page.first = std::max(page.first, found->back());
        page.named.insert(found->begin(), found->end());
    }
    page.named.erase(page.named.begin(), page.named.lower_bound(page.first));
    if (page.first == 0) return page;
    const auto near = index.find(account_term(account), {.after = page.first - std::min(page.first, near_records + 1), .before = page.first});
    if (!near) return near.error();
    page.named.insert(near->begin(), near->end());
    return page;
}

}  // namespace

std::string account_term(std::string_view account) { return term_of(account) + 'a'; }
std::string late_booking_term(std::string_view account) { return term_of(account) + 'l'; }

base::Result<std::vector<FoundRecords>> records_of_payments(IndexFile& index, Connection& log, std::span<const base::Xid> xids) {
    // In the order of the log, whichever payment comes first, so that each stream is decompressed once.
    std::vector<std::pair<std::uint64_t, std::size_t>> all;
    for (std::size_t i = 0; i < xids.size(); ++i) {
        const auto places = index.places_of(xids[i]);
        if (!places) return places.error();
        for (const std::uint64_t lsn : *places) all.emplace_back(lsn, i);
    }
    std::ranges::sort(all);
    RecordReader records(log);
    std::vector<FoundRecords> found(xids.size());
    for (const auto& [lsn, i] : all) {
        auto event = records.event_at(lsn);
        if (!event) return event.error();
        found[i].events.push_back(std::move(*event));
    }
    return found;
}

base::Result<FoundRecords> records_of_payment(IndexFile& index, Connection& log, const base::Xid& xid) {
    auto records = records_of_payments(index, log, {&xid, 1});
    if (!records) return records.error();
    return std::move(records->front());
}

base::Result<FoundRecords> records_of_account(IndexFile& index, Connection& log, std::string_view account, std::size_t most, std::uint64_t below) {
    const auto page = page_of_account(index, account, most, below);
    if (!page) return page.error();
    RecordReader records(log);
    std::map<std::uint64_t, events::Event> events;
    const auto read = [&](std::uint64_t lsn) -> base::Result<> {
        if (events.contains(lsn)) return base::Ok{};
        auto event = records.event_at(lsn);
        if (!event) return event.error();
        events.emplace(lsn, std::move(*event));
        return base::Ok{};
    };
    for (const std::uint64_t named : page->named) {
        if (auto done = read(named); !done) return done.error();
        const base::Xid xid = events.at(named).xid;
        const auto places = xid.empty() ? base::Result<Lsns>(Lsns()) : index.places_of(xid);  // The outcome is in other records.
        if (!places) return places.error();
        for (const std::uint64_t lsn : *places)
            if (auto done = read(lsn); !done) return done.error();
    }
    FoundRecords found{{}, page->first == 0, page->first == 0 ? 0 : events.at(page->first).hlc};
    found.events.reserve(events.size());
    for (auto& [lsn, event] : events) found.events.push_back(std::move(event));
    return found;
}

}  // namespace indoubt::storage
