// SPDX-License-Identifier: GPL-3.0-or-later
// What a node's log is known to lack, according to its LOST records. This is a value.
//
// After a loss, the log is a prefix of what the node has written: an old copy was restored, the file was truncated, or the file is new. The
// absence of a record therefore proves nothing about a transaction that began before the node restarted with that log. For later
// transactions the log is complete, and the protocols' presumptions hold as usual.
//
// In a LOST record, `spans` has the node's incarnations that may lack records, and `incarnation` is the last of them. `low_water` is the
// last durable LSN, if known. agreement->entries has, for each manager, the newest XID that the lost records may have mentioned. With
// replicated decisions, agreement->ballot is a term in which the node may have voted. `order` names the operator who let the node continue,
// and `enrolled` the nodes whose logs must be searched for the lost records.
//
// A LOST record with an outcome states that the logs in `enrolled` have been searched; ABORT means that they had lost records too. A LOST
// record with `accounts` lists accounts that payments refer to, but whose opening records are lost. Their balances lack the opening
// balance. If it has a `node`, their settings come from the copies in other logs.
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
    const std::set<NodeId>& unread() const { return m_unread; }  // nodes whose logs remain to be searched
    bool open() const { return !m_unread.empty(); }
    bool asked(NodeId node) const;            // its log has been searched, or remains to be
    bool unsure() const { return m_unsure; }  // one of those logs had losses too, so absence from all logs proves nothing
    // May records of this transaction be missing at `self`?
    bool cover(const Xid& xid, NodeId self) const;

    // Accounts whose opening record is lost, by events::account_name. The line has the currency and, if a payment named it, the holder.
    const std::map<std::string, AccountLine>& unopened() const { return m_unopened; }
    bool is_copied(const std::string& account) const { return m_copied.contains(account); }  // Its settings are known.
    bool reopened(const std::string& account);  // Its opening balance has been supplied. False if that was not lost.

    std::vector<RecordPtr> records() const;  // for snapshots; replaying them restores this value
    std::uint64_t hash() const;
    friend bool operator==(const Losses& a, const Losses& b) {
        return a.m_own == b.m_own && a.m_newest == b.m_newest && a.m_unread == b.m_unread && a.m_unopened == b.m_unopened &&
               a.m_unsure == b.m_unsure;
    }

  private:
    std::vector<RecordPtr> m_records;  // except those that list accounts
    std::vector<Span> m_own;           // this node's incarnations
    std::map<NodeId, Xid> m_newest;    // per manager
    std::map<std::string, AccountLine> m_unopened;
    std::map<std::string, NodeId> m_copied;  // those whose record has a `node`
    std::set<NodeId> m_unread;
    bool m_unsure = false;
};

}  // namespace indoubt::events
