// SPDX-License-Identifier: GPL-3.0-or-later
// What a node's log is known to miss, from its LOST records. A value.
//
// A log is a prefix of what the node has written: an old copy was put back, its end was cut off, or the file is new. Whatever is not in
// it may have been in the part that is gone, so absence proves nothing for a transaction that was under way before the node came back
// without that part. For every later one the log is whole, and the protocols' presumptions hold as ever.
//
// A LOST record has in `spans` the node's own lives that may miss records; `incarnation`, the last of them; `low_water`, the last lsn that
// was durable, if known; agreement->entries, of each manager the newest XID that the missing records may have known, ->ballot, where a
// group replicates decisions, a term in which the node may have voted; `order`, who let the node go on; `enrolled`, whose logs are to be
// asked for what is missing. One with an outcome says that those it enrols were asked; ABORT: they had lost records, too. One with
// `accounts` names those that payments prove, and whose openings are gone: their balances lack what they were opened with.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "events/record.h"

namespace indoubt::events {

class Losses {
  public:
    void add(const RecordPtr& lost);
    bool any() const { return !m_records.empty(); }
    const std::set<NodeId>& unread() const { return m_unread; }  // whose logs may still tell something
    bool open() const { return !m_unread.empty(); }
    bool asked(NodeId node) const;            // its log is one of those, or was
    bool unsure() const { return m_unsure; }  // one of them had lost records itself: what no log tells may have been all the same
    // May records of this transaction be missing at `self`?
    bool cover(const Xid& xid, NodeId self) const;

    // By events::account_name; the line has the currency and, if a payment named it, the holder.
    const std::map<std::string, AccountLine>& unopened() const { return m_unopened; }
    bool reopened(const std::string& account) { return m_unopened.erase(account) > 0; }  // somebody has said what it was opened with

    std::vector<RecordPtr> records() const;  // for snapshots: their replay is this
    std::uint64_t hash() const;
    friend bool operator==(const Losses& a, const Losses& b) {
        return a.m_own == b.m_own && a.m_newest == b.m_newest && a.m_unread == b.m_unread && a.m_unopened == b.m_unopened &&
               a.m_unsure == b.m_unsure;
    }

  private:
    std::vector<RecordPtr> m_records;  // without those of accounts
    std::vector<Span> m_own;           // lives
    std::map<NodeId, Xid> m_newest;    // per manager
    std::map<std::string, AccountLine> m_unopened;
    std::set<NodeId> m_unread;
    bool m_unsure = false;
};

}  // namespace indoubt::events
