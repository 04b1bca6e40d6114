// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of SqliteLog: the queue from the loop thread, and the writer thread that commits it in groups. Between groups that thread
// runs the checkpointer and the writers of snapshots and paid keys, each of which keeps its own state. Internal to storage/.
#pragma once
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

#include "storage/disk/file_lock.h"
#include "storage/disk/vfs_shim.h"
#include "storage/log/checkpointer.h"
#include "storage/log/indexer.h"
#include "storage/log/read_connection.h"
#include "storage/log/snapshot_writer.h"
#include "storage/log/sqlite_log.h"
#include "storage/log/write_connection.h"
#include "storage/tables/examine.h"
#include "storage/tables/paid_index.h"
#include "storage/tables/record_stream.h"

namespace indoubt::storage {

template <class Content>
struct NewSnapshot {
    std::uint64_t lsn = 0;
    Content content;
    std::uint64_t lists = 0;         // of what was paid, given before it: they come first
};

class SqliteLog::Writer {
  public:
    static base::Result<OpenedLog> open(const std::string& path, LogOptions options, LogCallbacks callbacks);
    ~Writer() { stop(Stop::abandon); }

    void append(const ports::AppendPtr& event, bool forced);
    void snapshot(std::uint64_t lsn, ports::Snapshot snapshot);
    void keep(ports::PaidList list);
    PaidIndex& paid() { return m_paid; }
    base::Result<> begin_incarnation(std::uint64_t number);
    enum class Stop : std::uint8_t { none, close, abandon };
    void stop(Stop how);
    Indexer& indexer() { return m_indexer; }
    template <class Answer, class Query>
    base::Result<Answer> search(const Query& query) {
        return m_reader.ask<Answer>([&](Connection& log) { return m_indexer.ask([&](IndexFile& index) { return query(index, log); }); });
    }
    ReadConnection& reader() { return m_reader; }
    LogStats stats() const;
    const std::string& path() const { return m_path; }

  private:
    using Clock = std::chrono::steady_clock;

    Writer(std::string path, LogOptions options, LogCallbacks callbacks);
    base::Result<> prepare();
    base::Result<> fold_all();
    base::Result<> read_folded(Examined& examined);
    void start();
    base::Result<std::uint64_t> start_paid();  // OpenedLog::paid_unread
    void report_paid();                           // writer thread, after a commit
    bool snapshot_due() const { return m_new_snapshot && m_lists_written >= m_new_snapshot->lists; }  // m_mutex
    void encode_snapshots();
    void run();
    bool write_group(const std::vector<ports::AppendPtr>& group, bool snapshot_step);
    void fail(Operation doing);                           // writer thread
    void fail(base::Error error);                                // once: the first word counts
    bool after_commit();                                         // false: it failed

    const std::string m_path;
    const LogOptions m_options;
    const LogCallbacks m_callbacks;
    std::shared_ptr<VfsShim> m_vfs;
    VfsShim::Counts m_counts_at_open;
    FileLock m_lock;                     // before the connections: dropped after them
    ReadConnection m_reader;
    Indexer m_indexer{m_path};

    mutable std::mutex m_mutex;          // guards this block
    std::condition_variable m_wake;
    std::vector<ports::AppendPtr> m_queue;
    Clock::time_point m_oldest_queued;
    bool m_forced_queued = false;
    bool m_asleep = false;               // the writer waits without a time limit
    std::optional<NewSnapshot<ports::Snapshot>> m_unencoded;  // A newer snapshot replaces one that still waits.
    std::optional<NewSnapshot<EncodedSnapshot>> m_new_snapshot;
    bool m_encoding = false;
    std::vector<PaidJob> m_new_paid;
    std::uint64_t m_lists_given = 0, m_lists_written = 0;
    Stop m_stop = Stop::none;
    LogStats m_stats;

    // Only the writer thread uses these.
    WriteConnection m_connection;
    StreamWriter m_records;
    std::string m_buffer;                // one encoded event
    Checkpointer m_checkpointer;
    SnapshotWriter m_snapshots;
    PaidWriter m_paid_writer;

    std::thread m_thread, m_encoder;
    PaidIndex m_paid;                        // last: it calls the others
};

}  // namespace indoubt::storage
