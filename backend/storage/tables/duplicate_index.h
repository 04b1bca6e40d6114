// SPDX-License-Identifier: GPL-3.0-or-later
// The index of what was really paid from the accounts of a node: by accounts and amount, by the ids, and by the key. It is filled with
// the others (archive.h), and is what tells that a file repeats an earlier one.
//
// The payer's node is asked, for under every protocol a payment needs its PREPARED record there before it can be committed, and a
// decision behind it; a coordinator may have lost its part in a crash. What is prepared and not decided stands in a table of its own.
// Internal to storage/.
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
    // A record, in the order of the log. False: the database says why.
    bool add(const events::Event& event);
    // Behind the last record of a transaction.
    bool keep_undecided();

  private:
    struct Entry {
        std::string what;
        events::Day day;
    };
    struct Prepared {
        std::uint64_t lsn = 0;
        bool kept = false;           // it stands in the table of the undecided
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

// Every payment that one of the rows could repeat, each once; and those that are prepared. `today` dates rows that name no day.
// A row that has only a source asks for the payments that were read from its table with another mapping.
base::Result<std::vector<events::EarlierPayment>> payments_like(Connection& connection, std::span<const events::Likeness> rows,
                                                                events::Day today);

}  // namespace indoubt::storage
