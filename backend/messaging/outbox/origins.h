// SPDX-License-Identifier: GPL-3.0-or-later
// An outcome record does not contain its payment. This class finds its origin: the earlier PREPARED or BEGIN of the same log.
#pragma once
#include <map>
#include <set>
#include <utility>

#include "messaging/outbox/logs.h"

namespace indoubt::outbox {

class Origins {
  public:
    // The reader begins after the record `lsn`.
    Origins(Logs& logs, NodeId node, std::uint64_t lsn) : m_logs(logs), m_node(node), m_unseen_lsn(lsn) {}

    // Returns the origin of the next record, or null if the log has none. It searches backwards if the origin has not been passed.
    Result<events::RecordPtr> find(const events::Event& next);
    // The same, but a compensation is not its own origin.
    Result<events::RecordPtr> find_first(const events::Event& next);
    void pass(const events::Event& next);

  private:
    using Key = std::pair<base::Xid, bool>;  // The flag is Record::coordinator, because a node can have both roles.
    Result<> search_backwards();
    events::RecordPtr find_indexed(const events::Event& next);

    Logs& m_logs;
    NodeId m_node;
    std::uint64_t m_unseen_lsn;  // The members below describe the records after this one.
    std::map<Key, events::RecordPtr> m_open;
    std::set<Key> m_ended;     // Their outcome has been seen, but not their origin.
    base::Xid m_oldest_begun;  // A coordinator begins its payments in the order of their XIDs.
};

}  // namespace indoubt::outbox
