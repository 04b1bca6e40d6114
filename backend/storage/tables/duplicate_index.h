// SPDX-License-Identifier: GPL-3.0-or-later
// The index of the payments that were committed from a node's accounts: by accounts and amount, by ids, and by key. It is filled together
// with the other indexes (archive.h), and detects that a file repeats an earlier one.
//
// The payer's node is queried because, under every protocol, a payment needs a PREPARED record there before it can commit, followed by a
// decision. A coordinator may have lost its records in a crash. Prepared but undecided payments are in a separate table. Internal to
// storage/.
#pragma once
#include <array>
#include <span>
#include <unordered_map>
#include <vector>

#include "events/event.h"
#include "events/likeness.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

extern const char* const repeat_tables;  // as part of schema version 4

class RepeatIndex {
  public:
    static base::Result<RepeatIndex> prepare(Connection& connection);
    // Adds a record; call it in log order. If it returns false, the connection has the error.
    bool add(const events::Event& event);
    // Call this after the last record of a transaction.
    bool keep_undecided();

  private:
    struct Entry {
        std::string what;
        events::Day day;
    };
    struct Prepared {
        std::uint64_t lsn = 0;
        bool kept = false;           // it is in the table of undecided payments
        std::vector<Entry> entries;  // empty: still to be read
    };
    static std::vector<Entry> entries_of(const events::Event& event);
    bool read(Prepared& prepared);
    bool find(const base::Xid& xid, Prepared& prepared);
    bool settle(const base::Xid& xid, bool paid, bool forced);
    bool add_again(const events::Event& event);

    Statement m_insert, m_remove, m_keep, m_drop, m_places;
    RecordReader m_records;
    std::unordered_map<base::Xid, Prepared, base::IdHash> m_undecided;
};

// Returns each payment that one of the rows could duplicate once, and the prepared ones. `today` is the date of rows that have none. A row
// that has only a source selects the payments that were read from its table with another mapping.
base::Result<std::vector<events::EarlierPayment>> payments_like(Connection& connection, std::span<const events::Likeness> rows,
                                                                events::Day today);

}  // namespace indoubt::storage
