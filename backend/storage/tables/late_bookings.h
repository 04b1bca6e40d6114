// SPDX-License-Identifier: GPL-3.0-or-later
// An index by account of the bookings that come long after the PREPARED record of their payment. Paging backwards through an account finds
// payments by that record, so without this index a payment that waited long would appear pages away from its booking. Internal to storage/.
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
    // Creates this index if the log lacks it. The other indexes are unchanged; fill() rereads the records that they already cover.
    static base::Result<> make_sure(Connection& connection);

    static base::Result<LateBookings> prepare(Connection& connection);
    // Adds a record of a payment. It and all earlier records must be in by_xid. If it returns false, the connection has the error.
    bool add(const events::Event& event);

    bool unread() const { return m_last != 0; }  // records that the other indexes cover are still to be read
    // Reads at most `most` of them, inside the caller's transaction. Damaged records are skipped; a query for their payment reports the
    // damage.
    base::Result<> fill(Connection& connection, std::size_t most);

  private:
    bool put(const events::Event& event, const events::Payment& payment);

    Statement m_places, m_insert, m_read, m_done;
    RecordReader m_records, m_unread;
    std::uint64_t m_next = 0, m_last = 0;
};

// The LSNs of an account's records: the PREPARED record of each payment, and the booking record of each late booking.
struct AccountPage {
    std::set<std::uint64_t> named;  // from `first` on
    std::set<std::uint64_t> near;   // shortly before `first`; these payments may be booked on this page
    std::uint64_t first = 0;        // the previous page ends here; 0: there is none
};
// Selects the last `most` such records before the record `below`. The page covers all bookings from `first` up to, but excluding, `below`.
base::Result<AccountPage> page_of_account(Connection& connection, std::string_view account, std::size_t most, std::uint64_t below);

}  // namespace indoubt::storage
