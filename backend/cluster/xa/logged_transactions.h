// SPDX-License-Identifier: GPL-3.0-or-later
// What the event logs already say about each XA transaction, and which transaction of the decision record each XID stands for. It follows
// from the records alone, so it is the same after a restart. No threads and no I/O.
#pragma once
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <unordered_set>
#include <vector>

#include "events/event.h"
#include "xa/recovery/transaction.h"

namespace indoubt::cluster {

struct RecordedId {  // of a transaction in the decision record
    std::string id;
    std::uint32_t use = 1;
    friend auto operator<=>(const RecordedId&, const RecordedId&) = default;
};

// Every record that is copied from the decision record carries a mark in Record::idempotency_key. The mark names the transaction and the
// entry, and `part` tells several records of one entry apart. The takeover (xa/takeover) skips marked records.
std::string copy_mark(const recovery::Entry& entry, int part = 0);
// Entry::key for a record that was first written to an event log.
std::string entry_key(std::uint64_t cluster, base::NodeId node, std::uint64_t lsn);

struct LoggedTransaction {
    enum class Branch : std::uint8_t { prepared, ended, damaged };
    std::map<base::NodeId, Branch> branches;
    events::Outcome decision = events::Outcome::none;
    std::uint64_t decision_lsn = 0;
    std::string claimed_by;
    std::int64_t first_hlc = 0;
    std::optional<RecordedId> recorded;
    bool inherited = false;  // an earlier version logged it

    bool has(base::NodeId node, Branch state) const { return branches.contains(node) && branches.at(node) == state; }
    bool open() const;
};

class LoggedTransactions {
  public:
    void learn(const events::Event& record);  // oldest first
    bool has_mark(const std::string& mark) const { return m_marks.contains(mark); }
    const LoggedTransaction* find(const base::Xid& xid) const;
    const LoggedTransaction& at(const base::Xid& xid) const { return m_transactions.at(xid); }

    // Oldest first. There are several if a branch appeared after the others had ended, or if an earlier version did not group its branches.
    std::vector<base::Xid> xids_of(const RecordedId& recorded) const;
    std::vector<RecordedId> open() const;
    void bind(const base::Xid& xid, const RecordedId& recorded);  // does nothing if the XID is bound or unknown
    // The XID under which an earlier version logged this very branch, if it is still prepared and not bound yet.
    std::optional<base::Xid> inherited(base::NodeId node, const databases::Branch& branch) const;

  private:
    std::map<base::Xid, LoggedTransaction> m_transactions;
    std::map<RecordedId, std::vector<base::Xid>> m_xids;
    std::map<std::tuple<base::NodeId, std::string, std::string>, base::Xid> m_inherited;  // by listed id and transaction number
    std::unordered_set<std::string> m_marks;
};

}  // namespace indoubt::cluster
