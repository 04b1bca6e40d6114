// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the decision record and the event logs in step. Each entry of the record becomes the log records that the view folds,
// exactly once: the records carry its mark (logged_transactions.h), and a start goes through all entries again. Notes and claims that
// arrive through the API go the other way. Nothing is decided here.
//
// Threads: one at a time, together with the changes to XaLogs.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "cluster/xa/logged_transactions.h"
#include "cluster/xa/xa_logs.h"
#include "xa/recovery/recovery.h"

namespace indoubt::cluster {

class RecordCopier {
  public:
    RecordCopier(recovery::Recovery& record, XaLogs& logs) : m_record(record), m_logs(logs) {}

    // `history`: the records of all logs, oldest first. Copies whatever either side lacks.
    base::Result<> start(const std::vector<events::Event>& history);
    // Copies a limited number of new entries. True: there may be more.
    base::Result<bool> copy_some();
    // Logs the branches that have moved to another server, for example in a failover. No entry reports that.
    base::Result<> follow_moves(const recovery::Snapshot& snapshot);
    // Logs an operator's note at `node`. A comment, claim or release also goes into the decision record.
    base::Result<> write_note(base::NodeId node, const base::Xid& xid, const events::OperatorNote& note);

    // While the API's operator action is carried out, its entries are logged with its own note, which has more fields than an entry.
    struct Acting {
        RecordedId transaction;
        events::OrderKind kind;
        events::OperatorNote note;
    };
    void set_acting(std::optional<Acting> acting) { m_acting = std::move(acting); }

    const LoggedTransactions& logged() const { return m_logged; }

  private:
    using Entry = recovery::Entry;
    using Transaction = recovery::Transaction;

    base::Result<> copy_notes_back();
    base::Result<> log_missed_ends();
    base::Result<> log_branches(const Transaction& transaction, const Entry& entry);
    base::Xid new_xid(const Transaction& transaction) const;
    void log_entry(const Transaction& transaction, const Entry& entry);
    void log_decision(const Entry& entry);
    void log_missed_decision(const Transaction& transaction, const base::Xid& xid);
    void log_end(const Transaction& transaction, const Entry& entry);
    void log_moved_ends(const Transaction& transaction, const Entry& entry);
    void log_branch_end(const Transaction& transaction, const Entry& entry, const base::Xid& xid, base::NodeId node);
    void log_repair(const Entry& entry);
    void log_note(const Entry& entry);
    void log_order(base::NodeId node, const base::Xid& xid, const std::string& mark, const events::OperatorNote& note);
    void log(base::NodeId node, events::Record record);
    std::optional<base::Xid> xid_at(const RecordedId& recorded, base::NodeId node) const;
    bool is_acting(const Entry& entry) const;
    events::OperatorNote note_for(const Entry& entry, events::OrderKind action) const;

    recovery::Recovery& m_record;
    XaLogs& m_logs;
    LoggedTransactions m_logged;
    events::ClusterShape m_shape;  // as of the start
    std::int64_t m_position = 0;   // the last entry that was copied
    std::vector<events::Event> m_notes_to_record;
    std::optional<Acting> m_acting;
    std::set<std::tuple<base::Xid, std::string, std::string>> m_rejections;  // logged here, so the service's own note would be a duplicate
};

}  // namespace indoubt::cluster
