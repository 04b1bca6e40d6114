// SPDX-License-Identifier: GPL-3.0-or-later
// Which idempotency keys were paid of late, with what, and when. A value. Keys of open transactions are not here: they are found through
// their instance. Nor are those that the index on disk has (engine/ports/paid.h): entries are handed over to it, and dropped here once they are
// there. A snapshot repeats only what was not handed over.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include <absl/container/flat_hash_map.h>

#include "engine/ports/paid.h"

namespace indoubt::runtime {

class KeyTable {
  public:
    struct Entry {
        base::Xid xid;              // of its first commit
        std::int64_t ended_s = 0;   // UTC seconds: its END
        base::Digest128 payment;    // engine/runtime/digest.h; zero: from a snapshot of an older program, which did not note it
        bool handed_over = false;   // as it is; part of no state's value, for it says nothing about payments
        friend bool operator==(const Entry& a, const Entry& b) { return a.xid == b.xid && a.ended_s == b.ended_s && a.payment == b.payment; }
    };
    void put(const base::Digest128& key, const Entry& entry);
    std::optional<Entry> find(const base::Digest128& key) const;
    std::size_t size() const { return m_entries.size() + m_older.size() + m_oldest.size(); }
    // Snapshots of older programs held all keys of the last 30 days. They are known from here until the index has read the log that they
    // come from. The oldest programs digested keys in another way: theirs are found by the text.
    std::optional<Entry> find_oldest(std::string_view key) const;
    bool has_older() const { return !m_older.empty() || !m_oldest.empty(); }
    void drop_older() { m_older = m_oldest = {}; }

    // Entries on their way to the index, at most so many: they are found here until drop() says that it has them.
    std::vector<ports::Paid> hand_over(std::size_t most);
    std::size_t to_hand_over() const { return m_fresh.size(); }
    void drop(const std::vector<ports::Paid>& list);
    // All of them, by key; for another node.
    std::vector<ports::Paid> sorted() const;
    // Snapshot records (kind keys) of what was not handed over, and back.
    std::vector<events::RecordPtr> records() const;
    void make_room(const std::vector<events::RecordPtr>& snapshot);  // for all its keys at once, before restore(): a table that grows moves millions
    bool restore(const events::Record& record);                     // false: not our format
    std::uint64_t hash() const;
    friend bool operator==(const KeyTable& a, const KeyTable& b) { return a.m_entries == b.m_entries && a.m_older == b.m_older && a.m_oldest == b.m_oldest; }

  private:
    struct DigestHash {
        std::size_t operator()(const base::Digest128& digest) const { return digest.low; }
    };
    using Entries = absl::flat_hash_map<base::Digest128, Entry, DigestHash>;
    Entries m_entries, m_older, m_oldest;
    std::vector<base::Digest128> m_fresh;  // of m_entries: not handed over
};

}  // namespace indoubt::runtime
