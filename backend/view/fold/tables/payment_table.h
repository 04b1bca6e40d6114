// SPDX-License-Identifier: GPL-3.0-or-later
// The payments in the view, with the lists that decide how long each one is retained.
#pragma once
#include <algorithm>
#include <string_view>
#include <vector>

#include "view/fold/tables/account_table.h"
#include "view/fold/tables/transaction_table.h"

namespace indoubt::view {

using Slot = std::uint64_t;

class PaymentTable : private TransactionTable {
  public:
    using TransactionTable::at, TransactionTable::edit, TransactionTable::find, TransactionTable::get, TransactionTable::index_of,
        TransactionTable::none, TransactionTable::set_newest, TransactionTable::size;

    Slot find_or_add(const Xid& xid, std::int64_t hlc);
    // Updates the lists after the payment's state has been derived.
    void reclassify(Transaction& tx, Slot slot, bool was_open);
    void set_handed_over(Slot slot, bool handed_over);  // It was released with a remark, and has not been claimed since.
    // Drops the oldest finished payments beyond the limit, and their postings.
    void evict(AccountTable& accounts);
    // Late events may describe a payment that has been evicted. This drops such fragments if they began up to that time and need no action.
    void drop_fragments(AccountTable& accounts, std::int64_t until_hlc);
    // Drops the undecided payments without a prepared branch whose BEGIN the coordinator lost while it was unreachable.
    void drop_unlogged(const NodeRow& coordinator);
    void drop_open(Slot slot);  // The payment must hold no money and wait for no lock.
    void set_retained_max(std::size_t count) { m_retained_max = count; }

    void update_indexes(Slot slot);  // Call it whenever the payment's content may have changed.
    // These searches are those of View, and all lists are in ascending order.
    std::vector<Slot> with_key(std::string_view key) const;
    std::vector<Slot> like(const events::Payment& payment) const;
    std::vector<Slot> changed_since(std::int64_t hlc) const;

    std::vector<Slot> open_slots() const;
    const std::vector<Slot>& forced() const { return m_forced; }  // A heuristic branch has not been forgotten yet.
    std::int64_t in_doubt_since() const;                          // Of the oldest payment in doubt; 0 if there is none.
    std::uint64_t dropped() const { return m_dropped; }
    void omit(std::int64_t hlc) { m_omitted_hlc = std::max(m_omitted_hlc, hlc); }  // A change at this time is not in the table.
    std::int64_t omitted_hlc() const { return m_omitted_hlc; }

  private:
    void drop(AccountTable& accounts, Slot slot);
    void remove(Slot slot);

    static constexpr Slot gone = Slot{1} << 63;  // Marks closed entries of m_open, which are removed in batches.

    std::vector<Slot> m_open, m_forced, m_handed_over;
    std::size_t m_open_gone = 0;
    CowIndex m_by_key;                // by a payment's own key, and by the key that it follows
    CowDeque<Slot, 1024> m_finished;  // Candidates for eviction, in the order in which they finished.
    std::size_t m_retained_max = 200000;
    std::uint64_t m_dropped = 0;
    std::int64_t m_omitted_hlc = 0;
};

}  // namespace indoubt::view
