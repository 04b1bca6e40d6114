// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of SqliteLog: the queue from the loop thread, and the writer thread that commits it in groups. Between groups that thread
// runs the checkpointer, the snapshot writer and the maintenance tasks, each of which keeps its own state. Internal to storage/.
#pragma once
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

#include "storage/disk/file_lock.h"
#include "storage/disk/vfs_shim.h"
#include "storage/log/checkpointer.h"
#include "storage/log/maintenance.h"
#include "storage/log/read_connection.h"
#include "storage/log/snapshot_writer.h"
#include "storage/log/sqlite_log.h"
#include "storage/log/write_connection.h"
#include "storage/tables/examine.h"
#include "storage/tables/paid_index.h"

namespace indoubt::storage {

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
    bool catch_up(std::int64_t most_ms);
    bool knows_late(std::int64_t most_ms);  // the bookings that were made late; false: not yet
    ReadConnection& reader() { return m_reader; }
    LogStats stats() const;
    const std::string& path() const { return m_path; }

  private:
    using Clock = std::chrono::steady_clock;
    using Late = ArchiveIndexer::Late;
    template <class Content>
    struct NewSnapshot {
        std::uint64_t lsn = 0;
        Content content;
        std::uint64_t lists = 0;         // of what was paid, given before it: they come first
    };
    // The maintenance tasks that are due now, and when the next one is.
    struct Due {
        bool index = false, late = false, clean = false, pack = false;
        Clock::time_point next = LogActivity::never;
    };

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
    bool insert(const events::Event& event);
    LogActivity activity() const;                 // m_mutex
    Due maintenance_due() const;                  // m_mutex, writer thread
    bool after_step(const base::Result<>& result);  // of a maintenance task; false: it failed
    void publish_maintenance();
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
    Clock::time_point m_settled_at;      // set at the start

    mutable std::mutex m_mutex;          // guards this block
    std::condition_variable m_wake, m_index_changed;
    std::vector<ports::AppendPtr> m_queue;
    Clock::time_point m_oldest_queued, m_last_large_group;
    bool m_forced_queued = false;
    std::optional<NewSnapshot<ports::Snapshot>> m_unencoded;  // A newer snapshot replaces one that still waits.
    std::optional<NewSnapshot<EncodedSnapshot>> m_new_snapshot;
    bool m_encoding = false;
    std::vector<PaidJob> m_new_paid;
    std::uint64_t m_lists_given = 0, m_lists_written = 0;
    Stop m_stop = Stop::none;
    LogStats m_stats;
    Late m_late = Late::known;
    bool m_late_wanted = false;
    std::uint64_t m_index_wanted = 0;

    // Only the writer thread uses these.
    WriteConnection m_connection;
    Statement m_insert;
    std::string m_buffer;                // one encoded event
    Checkpointer m_checkpointer;
    SnapshotWriter m_snapshots;
    PaidWriter m_paid_writer;
    ArchiveIndexer m_indexer;
    ReferenceCleaner m_cleaner;
    RecordPacker m_packer;

    std::thread m_thread, m_encoder;
    PaidIndex m_paid;                        // last: it calls the others
};

}  // namespace indoubt::storage
