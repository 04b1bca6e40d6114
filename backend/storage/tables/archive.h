// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the records of a payment or an account in a node's log, through its indexes (index_file.h). Internal to storage/; one thread for
// each connection.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "events/event.h"
#include "storage/tables/index_file.h"

namespace indoubt::storage {

// The terms of an account's opening and PREPARED records, and of its bookings that come more than `near_records` after their PREPARED.
// Without those, a payment that waited long would appear pages away from its booking.
std::string account_term(std::string_view account);
std::string late_booking_term(std::string_view account);
// Even at full load, the payments in flight write fewer records than this. A page reads at most this many extra records of its account.
inline constexpr std::uint64_t near_records = 512;

struct FoundRecords {
    std::vector<events::Event> events;  // in the order of the log
    bool complete = true;
    std::int64_t older_hlc = 0;  // of an account: it has all bookings from this time on; 0: there are no earlier ones
};
base::Result<std::vector<FoundRecords>> records_of_payments(IndexFile& index, Connection& log, std::span<const base::Xid> xids);
base::Result<FoundRecords> records_of_payment(IndexFile& index, Connection& log, const base::Xid& xid);
// Every record of about `most` payments that the account booked last before the record `below` (0: of all), and openings among them. Some
// payments that were booked at other times are included, so `older_hlc` says where the page begins.
base::Result<FoundRecords> records_of_account(IndexFile& index, Connection& log, std::string_view account, std::size_t most, std::uint64_t below = 0);

}  // namespace indoubt::storage
