// SPDX-License-Identifier: GPL-3.0-or-later
// The search index of a node's log on disk, in a file of its own beside it: T.search beside T.db. All of it can be made anew from the
// records, and is where it does not belong to them: another log was put there, or another program spells texts otherwise. So it needs no
// sync that a commit would wait for, no migration and no backup. Internal to storage/.
//
// A SearchFile belongs to one thread, a SearchReader to one at a time.
#pragma once
#include <map>
#include <optional>
#include <string>

#include "storage/search/packed_texts.h"
#include "storage/search/search_part.h"
#include "storage/tables/sqlite.h"

namespace indoubt::storage {

std::string search_file_of(const std::string& database);

// A record, as far as it tells one log from another.
struct IndexedUpTo {
    std::uint64_t lsn = 0;
    std::int64_t hlc = 0;
    friend bool operator==(const IndexedUpTo&, const IndexedUpTo&) = default;
};

class SearchFile {
  public:
    // Makes it where there is none, or none that can be used. Errors: the disk is full, or read-only.
    static base::Result<SearchFile> open(const std::string& path);
    static void remove(const std::string& path);  // nobody has it open
    // Away with everything: it does not belong to the log.
    base::Result<> clear();

    IndexedUpTo indexed() const { return m_indexed; }
    std::int64_t next_part() const { return m_next_part; }
    base::Result<> put(const GrowingPart& part, IndexedUpTo up_to);
    base::Result<> put_unfinished(const GrowingPart& part, IndexedUpTo up_to);  // as take_up_last() leaves it: it goes on growing
    base::Result<> put(IndexedUpTo up_to);                                      // there was no payment in between
    // The last part, if it has fewer than `full` payments: it goes on growing in memory, and the next put() writes it anew. Until then it
    // is here as it was. Else an empty one.
    base::Result<GrowingPart> take_up_last(std::size_t full);
    // Away with the lists and texts of the parts whose payments all began before this. Who they are stays.
    base::Result<> forget_before(std::int64_t hlc);
    base::Result<bool> has_forgotten();
    // Of a payment that is in a part here, if it is.
    base::Result<> add_later(const base::Xid& xid, const std::vector<Sequence>& sequences);

  private:
    static base::Result<SearchFile> try_open(const std::string& path);
    bool put_list(std::int64_t part, Sequence sequence, const std::string& places);
    base::Result<> write(const GrowingPart* part, IndexedUpTo up_to);
    Connection m_connection;
    Statement m_list, m_part, m_text, m_place;
    IndexedUpTo m_indexed;
    std::int64_t m_next_part = 0;
};

class SearchReader final : public PartLists {
  public:
    static base::Result<SearchReader> open(const std::string& path);
    // The newest part below `below` that has a payment before that one (or any: empty), or perhaps a newer one, the first time that it is
    // read. Its number; nothing: there is none.
    base::Result<std::optional<std::int64_t>> part_below(std::int64_t below, const base::Xid& before = {});
    const PartPayments& payments() const { return m_payments; }
    // Whether the lists of this part are there; false: they were forgotten. Nothing: the disk says why.
    std::optional<bool> has_lists();
    bool add(Sequence first, Sequence last, PaymentSet& into) override;
    std::optional<std::string_view> searched(std::size_t place) override;
    base::Error error() const { return m_connection.error(Operation::searching); }

  private:
    Connection m_connection;
    Statement m_list, m_part, m_text, m_oldest;
    PartPayments m_payments;
    std::int64_t m_number = 0;
    std::map<std::int64_t, base::Xid> m_first;  // of the parts that were read: who turns to a page far down reads no newer ones again
    UnpackedTexts m_texts;                      // of the payments around the one that was asked for last
    std::int64_t m_texts_id = -1;               // which these are
};

}  // namespace indoubt::storage
