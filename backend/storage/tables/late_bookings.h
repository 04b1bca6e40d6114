// SPDX-License-Identifier: GPL-3.0-or-later
// Bookings that stand far behind the PREPARED record of their payment, by account. Who turns the pages of an account back in time finds its
// payments by that record, and would come across what waited for long only pages later than it was booked. Internal to storage/.
#pragma once
#include <cstdint>
#include <set>
#include <string_view>

#include "events/event.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

class LateBookings {
  public:
    // A log without this index gets it. The others stay as they are: what they know already is read once more by fill().
    static base::Result<> make_sure(Connection& connection);

    static base::Result<LateBookings> prepare(Connection& connection);
    // A record of a payment. It stands in by_xid, as do those before it. False: the database says why.
    bool add(const events::Event& event);

    bool unread() const { return m_last != 0; }  // records that the others know are still to be read
    // Reads at most `most` of them, inside the caller's transaction. Damaged ones are passed over: a query for their payment reports that.
    base::Result<> fill(Connection& connection, std::size_t most);

  private:
    bool put(const events::Event& event, const events::Payment& payment);

    Statement m_places, m_insert, m_read, m_done;
    RecordReader m_records, m_unread;
    std::uint64_t m_next = 0, m_last = 0;
};

// Where the log tells of an account: each of its payments by its PREPARED record, and what was booked late by the record that booked it.
struct AccountPage {
    std::set<std::uint64_t> named;  // from `first` on
    std::set<std::uint64_t> near;   // shortly before: what was prepared there may be booked on this page
    std::uint64_t first = 0;        // the page before ends here; 0: there is none
};
// With the last `most` of them before the record `below`, all that was booked from `first` on, and before that one.
base::Result<AccountPage> page_of_account(Connection& connection, std::string_view account, std::size_t most, std::uint64_t below);

}  // namespace indoubt::storage
