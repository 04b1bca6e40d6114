// SPDX-License-Identifier: GPL-3.0-or-later
// A plain stream of records in one log file, presented as a node. Nothing runs behind it: it has no ledger, commit machine or network.
//
// Threads: facts() and the reads on any; everything else on one at a time.
#pragma once
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/config/options.h"
#include "service/host/host.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::cluster {

class EventLog {
  public:
    // Opens or creates the file, and adds its records to `history`. Errors: those of SqliteLog::open.
    static base::Result<std::unique_ptr<EventLog>> open(base::NodeId node, const std::string& path, const ClusterOptions& options,
                                                        std::vector<events::Event>& history);
    base::NodeId id() const { return m_id; }
    const storage::SqliteLog& file() const { return *m_file; }
    operators::NodeFacts facts() const;  // without a title
    base::Result<operators::Host::Records> read(std::uint64_t from_lsn, std::size_t most) const;

    // These complete an event that has only its times so far.
    base::Result<> start(events::Event& restart);  // a new incarnation, which is up
    void end(events::Event& crash, const Text& why, events::NoteTopic topic);
    void annotate(events::Event& note, const base::Xid& xid, events::Note content);
    void append(events::Event& event, events::Record record);  // also while it is down
    bool has_unsynced() const { return m_last_lsn != m_published_lsn; }
    base::Result<> sync(events::Event& event);  // waits until all records are on disk
    void close() { m_file->close(); }

  private:
    explicit EventLog(base::NodeId node) : m_id(node) {}
    void number(events::Event& event, events::EventKind kind);

    const base::NodeId m_id;
    std::uint64_t m_last_lsn = 0, m_published_lsn = 0, m_seq = 0, m_order_hash = 0;
    mutable std::mutex m_mutex;  // for the rest, except m_file
    std::condition_variable m_changed;
    base::Incarnation m_incarnation = 0;
    bool m_up = false;
    storage::SyncDone m_synced;
    std::optional<base::Error> m_failure;
    std::unique_ptr<storage::SqliteLog> m_file;  // last, because its thread uses the other members
};

}  // namespace indoubt::cluster
