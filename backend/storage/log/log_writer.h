// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of SqliteLog: the writer thread, the checkpoint thread, and the queue between them and the loop thread.
//
// Checkpoints: folding the write-ahead log back means an fsync of the database, which would stall commits for tens of
// milliseconds. So a second thread folds the bulk while commits go on, and the writer then folds the little that came since,
// after which the next commit starts the write-ahead log over and it stays small.
// Indexes, and the blocks of old records: the writer makes them between groups, so that they need no connection and no lock of their own.
// Internal to storage/.
#pragma once
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>

#include "storage/tables/archive.h"
#include "storage/tables/examine.h"
#include "storage/disk/file_lock.h"
#include "storage/tables/old_references.h"
#include "storage/tables/packing.h"
#include "storage/tables/paid_index.h"
#include "storage/search/search_index.h"
#include "storage/tables/sqlite.h"
#include "storage/log/sqlite_log.h"
#include "storage/disk/vfs_shim.h"

namespace indoubt::storage {

class SqliteLog::Writer {
  public:
    static base::Result<OpenedLog> open(const std::string& path, LogOptions options, LogCallbacks callbacks);
    ~Writer() { stop(Stop::abandon); }

    void append(const ports::AppendPtr& event, bool forced);
    void snapshot(std::uint64_t lsn, std::vector<events::RecordPtr> records);
    void keep(ports::PaidList list);
    PaidIndex& paid() { return m_paid; }
    SearchIndex& search() { return m_search; }
    void index_payments() { m_search.start({m_path, m_vfs->name(), m_options.node + "-search", m_options.payments_of_search_part, m_options.searched_for_ns}, stats().synced_lsn); }
    base::Result<> begin_incarnation(std::uint64_t number) { return m_lock.begin_incarnation(number); }
    enum class Stop : std::uint8_t { none, close, abandon };
    void stop(Stop how);
    base::Result<std::vector<events::Event>> read(std::uint64_t from_lsn, std::size_t most);
    bool catch_up(std::int64_t most_ms);
    bool knows_late(std::int64_t most_ms);  // the bookings that were made late; false: not yet
    // A question, from the connection for reading.
    template <class Answer, class Question>
    base::Result<Answer> ask(Question question) {
        std::lock_guard lock(m_read_mutex);
        if (auto open = open_reader(); !open.ok()) return open.error();
        return question(m_reader);
    }
    LogStats stats() const;
    const std::string& path() const { return m_path; }

  private:
    using Clock = std::chrono::steady_clock;
    // A snapshot on its way to the disk: encoded and written part by part between groups, so that no commit waits for it.
    struct SnapshotJob {
        std::uint64_t lsn = 0;
        std::vector<events::RecordPtr> records;
        std::uint64_t lists = 0;         // of what was paid, given before it: they come first
        std::size_t next_record = 0;
        std::string pending;             // encoded, not yet written
        std::int64_t parts = 0, bytes = 0;
        std::uint32_t checksum = 0;
    };
    struct Statements {
        Statement begin, commit, rollback, insert, part, done, drop_part, drop_snapshots;
    };

    Writer(std::string path, LogOptions options, LogCallbacks callbacks);
    base::Result<> prepare();
    base::Result<> fold_all();
    base::Result<> read_folded(Examined& examined);
    void start();
    base::Result<std::uint64_t> start_paid();  // OpenedLog::paid_unread
    void report_paid();                           // writer thread, after a commit
    bool snapshot_due() const { return m_new_snapshot && m_lists_written >= m_new_snapshot->lists; }  // m_mutex
    void run();
    bool write_group(const std::vector<ports::AppendPtr>& group, bool snapshot_step);
    bool insert(const events::Event& event);
    bool snapshot_step();
    Clock::time_point index_at() const;           // m_mutex: when it is due without anything else happening; never, if it is done
    bool index_due(Clock::time_point now) const;  // m_mutex
    bool index_step();
    Clock::time_point late_at() const;            // m_mutex: when it is due; never, if there is nothing to do
    bool late_step();
    Clock::time_point forget_at() const;          // m_mutex: when it is due; never, if there is nothing to do
    bool forget_step();
    std::uint64_t packable_lsn() const;           // m_mutex: older records may be packed, and this one
    Clock::time_point pack_at() const;            // m_mutex: when it is due; never, if there is nothing to do
    bool pack_step();
    bool set_commit_sync(bool on);                // of the transactions to come; false: it failed
    base::Result<> open_reader();                 // m_read_mutex
    void fail(std::string_view doing);                           // writer thread
    void fail(base::Error error);                                // once: the first word counts
    bool after_commit();                                         // false: it failed
    // Folds what it can now. False: the disk failed; nobody may try again, or bytes that it dropped would be taken for kept.
    bool fold(Connection& connection, bool& all);
    bool fold_bulk();  // checkpoint thread; false as above
    void run_checkpoints();

    const std::string m_path;
    const LogOptions m_options;
    const LogCallbacks m_callbacks;
    std::shared_ptr<VfsShim> m_vfs;
    VfsShim::Counts m_counts_at_open;
    FileLock m_lock;                     // before the connections: dropped after them
    Connection m_connection, m_checkpoint_connection;
    Statements m_statements;

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    std::vector<ports::AppendPtr> m_queue;
    Clock::time_point m_oldest_queued;
    bool m_forced_queued = false;
    std::optional<SnapshotJob> m_new_snapshot;
    std::vector<PaidJob> m_new_paid;
    std::uint64_t m_lists_given = 0, m_lists_written = 0;
    Stop m_stop = Stop::none;
    LogStats m_stats;

    std::optional<SnapshotJob> m_snapshot;   // writer thread
    std::string m_buffer;                    // writer thread: one encoded event
    bool m_drop_snapshots = false;           // writer thread: older ones are still to be removed
    PaidWriter m_paid_writer;                // writer thread
    ArchiveWriter m_archive;                 // writer thread
    bool m_index_broken = false;             // m_mutex: a record could not be read; answers are known to be incomplete
    enum class Late : std::uint8_t { known, unread, broken };
    Late m_late = Late::known;               // m_mutex
    bool m_late_wanted = false;              // m_mutex: somebody waits for them
    Clock::time_point m_last_late;           // m_mutex
    OldReferences m_old_references;          // writer thread
    bool m_forgets = false;                  // m_mutex: they are not gone
    Clock::time_point m_last_removal;        // m_mutex
    Packing m_packing;                       // writer thread
    bool m_packs = true;                     // m_mutex: false: a record could not be read
    std::uint64_t m_packed_at = 0;           // m_mutex: how far the log went when the last block was made
    std::uint64_t m_index_wanted = 0;        // m_mutex: somebody waits for it
    Clock::time_point m_last_index;          // m_mutex
    Clock::time_point m_index_from;          // set at the start
    std::condition_variable m_index_changed; // with m_mutex
    int m_wal_pages = 0;                     // writer thread, set by SQLite's hook

    bool m_bulk_asked = false;               // writer thread: since the write-ahead log was last folded or started over
    std::mutex m_fold_mutex;
    std::condition_variable m_fold_wake;
    bool m_folding = false;                  // the checkpoint thread has work
    bool m_fold_stop = false;

    std::mutex m_read_mutex;
    Connection m_reader;
    bool m_closed = false;                   // under m_read_mutex

    std::thread m_thread, m_checkpoint_thread;
    SearchIndex m_search;
    PaidIndex m_paid;                        // last: it calls the others
};

}  // namespace indoubt::storage
