// SPDX-License-Identifier: GPL-3.0-or-later
// The indexes over a node's log: which records concern a payment or an account. They hold positions only; an answer is the records
// themselves. They lag behind the log and never hold up a commit: the writer brings them
// up in quiet moments, when somebody asks, or when they fall far behind (maintenance.h). Internal to storage/.
//
// Each call in one thread with the connection it is given.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "events/event.h"
#include "storage/tables/late_bookings.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/duplicate_index.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// As part of schema version 2.
extern const char* const archive_tables;

// An XID as a key: big-endian, so that it sorts as the XID does within a cluster.
std::string xid_key(const base::Xid& xid);
base::Xid xid_of(std::string_view key);  // and back

class ArchiveWriter {
  public:
    // `accept_loss`: records that cannot be read are passed over; else the index ends before the first of them.
    static base::Result<ArchiveWriter> prepare(Connection& connection, bool accept_loss = false);
    // Indexes at most `most` records after `from`, inside the caller's transaction; fewer where they open many accounts, for a commit may be
    // waiting. The last one indexed; `from`: none is left.
    base::Result<std::uint64_t> step(Connection& connection, std::uint64_t from, std::size_t most);
    static base::Result<std::uint64_t> indexed_lsn(Connection& connection);
    LateBookings& late() { return m_late; }
    std::uint64_t known_lsn() const { return m_known; }         // an older version has indexed the payments up to there
    std::int64_t indexed_hlc() const { return m_indexed_hlc; }  // of the last one of the last step

  private:
    bool index(const events::Event& event);
    bool put(Statement& statement, std::string_view key, std::uint64_t lsn);
    RecordReader m_records;
    Statement m_xid, m_account, m_done;
    RepeatIndex m_repeats;
    LateBookings m_late;
    std::size_t m_entries = 0;  // made by this step
    std::uint64_t m_known = 0;  // an older version has indexed so many records; only what was paid is new of them
    std::int64_t m_indexed_hlc = 0;
    bool m_accept_loss = false;
};

struct FoundRecords {
    std::vector<events::Event> events;  // in the order of the log
    bool complete = true;
    std::int64_t older_hlc = 0;  // of an account: all that was booked from here on is told; 0: there was nothing before
};
base::Result<FoundRecords> records_of_payment(Connection& connection, const base::Xid& xid);
base::Result<std::vector<FoundRecords>> records_of_payments(Connection& connection, std::span<const base::Xid> xids);
// Every record of the payments of an account that were booked last before the record `below` (0: of all), about `most`, and openings among
// them. Also of some that were booked elsewhere in time: `older_hlc` tells where the page begins.
base::Result<FoundRecords> records_of_account(Connection& connection, std::string_view account, std::size_t most, std::uint64_t below = 0);

}  // namespace indoubt::storage
