// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/log_writer.h"

#include <fcntl.h>
#include <pthread.h>
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "base/give_way.h"
#include "base/text.h"
#include "base/turn.h"
#include "events/fetch_ahead.h"
#include "storage/tables/examine.h"
#include "storage/log/log_check.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

// SQLite makes files as the umask says, and its write-ahead log with the rights of the database: so the database is made here
// first, for its owner only, and one of an earlier version is closed to others. What cannot be done shows when SQLite opens it.
void keep_private(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0) return;
    struct stat status {};
    if (::fstat(file, &status) == 0 && (status.st_mode & 077) != 0) ::fchmod(file, 0600);
    ::close(file);
    for (const char* beside : {"-wal", "-shm"}) ::chmod((path + beside).c_str(), 0600);
}

}  // namespace

SqliteLog::Writer::Writer(std::string path, LogOptions options, LogCallbacks callbacks)
    : m_path(std::move(path)), m_options(std::move(options)), m_callbacks(std::move(callbacks)), m_vfs(m_options.vfs ? m_options.vfs : std::make_shared<VfsShim>()),
      m_reader(m_path, m_vfs->name()) {}

base::Result<> SqliteLog::Writer::begin_incarnation(std::uint64_t number) {
    auto begun = m_lock.begin_incarnation(number);
    if (begun && (m_lock.place() == FileLock::unstarted_copy || m_lock.place() == FileLock::unstarted_copy_at_rest))
        m_lock.remember_place(FileLock::place_of(m_path));
    return begun;
}

base::Result<OpenedLog> SqliteLog::Writer::open(const std::string& path, LogOptions options, LogCallbacks callbacks) {
    std::unique_ptr<Writer> writer(new Writer(path, std::move(options), std::move(callbacks)));
    auto lock = FileLock::take(path);
    if (!lock.ok()) return lock.error();
    OpenedLog opened;
    const bool accept_loss = writer->m_options.accept_loss;
    // Nothing is changed before it is known that the files belong together, and that no record is gone.
    auto examined = check_log(path, *lock, accept_loss, path + ".trial", opened);
    if (!examined.ok()) return examined.error();
    if (auto signed_in = lock->sign(); !signed_in.ok()) return signed_in.error();
    writer->m_lock = std::move(*lock);
    keep_private(path);

    auto connection = Connection::open(path, Connection::Mode::create, writer->m_vfs->name());
    if (!connection.ok()) return connection.error();
    writer->m_connection.adopt(std::move(*connection));
    auto schema = prepare_schema(writer->m_connection);
    if (!schema.ok()) return schema.error();
    opened.remarks = std::move(schema->remarks);
    if (auto prepared = writer->prepare(); !prepared.ok()) return prepared.error();
    writer->m_lock.remember_place(opened.copied      ? FileLock::unstarted_copy
                                  : opened.relocated ? FileLock::unstarted_copy_at_rest
                                                     : FileLock::place_of(path));
    if (auto kept = writer->m_lock.remember_database(); !kept.ok()) return kept.error();

    if (auto folded = writer->fold_all(); !folded.ok()) return folded.error();
    if (auto whole = writer->read_folded(*examined); !whole.ok()) return whole.error();
    const Text older = what_is_older(path, examined->recovered.last_lsn, writer->m_lock.durable_lsn());
    if (auto complete = check_no_loss(older, path, writer->m_lock, accept_loss, opened); !complete.ok()) return complete.error();
    opened.remarks.insert(opened.remarks.end(), examined->remarks.begin(), examined->remarks.end());
    opened.recovered = std::move(examined->recovered);
    opened.last_incarnation = writer->m_lock.incarnation();
    writer->m_stats.appended_lsn = writer->m_stats.synced_lsn = opened.recovered.last_lsn;
    writer->m_stats.snapshot_lsn = opened.recovered.snapshot_lsn;
    const LogOptions& own = writer->m_options;
    writer->m_indexer.start({own.node + "-index", writer->m_vfs->name(), own.accept_loss, opened.copied || opened.missing, opened.recovered.last_lsn,
                             writer->m_callbacks.warn, writer->m_callbacks.skipped});
    const auto unread = writer->start_paid();
    if (!unread.ok()) return unread.error();
    opened.paid_unread = *unread;
    writer->start();
    opened.log.reset(new SqliteLog(std::move(writer)));
    return opened;
}

base::Result<> SqliteLog::Writer::prepare() {
    if (auto done = m_connection.prepare(m_options.synchronous_full); !done.ok()) return done;
    if (auto done = m_checkpointer.open(m_path, m_vfs->name(), m_options.synchronous_full); !done.ok()) return done;
    auto records = StreamWriter::prepare(m_connection, m_options.stream_records);
    if (!records.ok()) return records.error();
    m_records = std::move(*records);
    if (auto done = m_snapshots.prepare(m_connection); !done.ok()) return done;
    auto paid = PaidWriter::prepare(m_connection);
    if (!paid.ok()) return paid.error();
    m_paid_writer = std::move(*paid);
    m_counts_at_open = m_vfs->counts();
    return base::Ok{};
}

// What is read must be on the disk, or a promise kept on the strength of it could vanish later: after a failed sync the kernel may
// show bytes that it has dropped. Folding the write-ahead log writes them anew, and syncs.
base::Result<> SqliteLog::Writer::fold_all() {
    const VfsShim::CheckpointScope scope;
    if (sqlite3_wal_checkpoint_v2(m_connection.get(), "main", SQLITE_CHECKPOINT_RESTART, nullptr, nullptr) != SQLITE_OK) return m_connection.error(Operation::opening);
    return base::Ok{};
}

// What was read before folding is what is on the disk now: frames that the disk had dropped would end the log sooner.
base::Result<> SqliteLog::Writer::read_folded(Examined& examined) {
    if (!examined.read) {
        auto recovered = recover(m_connection, examined.remarks);
        if (!recovered.ok()) return recovered.error();
        examined.recovered = std::move(*recovered);
        return base::Ok{};
    }
    const auto last = last_record(m_connection);
    if (!last.ok()) return last.error();
    if (*last == examined.recovered.last_lsn) return base::Ok{};
    return base::data_loss(msg("records of %1 disappeared while they were being read: it had %2 and now has %3; the disk may be faulty", m_path, examined.recovered.last_lsn, *last));
}

void SqliteLog::Writer::start() {
    m_checkpointer.start(m_connection, {m_options.node + "-checkpoint", m_options.checkpoint_pages, [this](base::Error error) { fail(std::move(error)); }});
    m_thread = std::thread([this] {
        pthread_setname_np(pthread_self(), (m_options.node + "-log").substr(0, 15).c_str());  // the kernel keeps 15 characters
        run();
    });
}

void SqliteLog::Writer::append(const ports::AppendPtr& event, bool forced) {
    std::unique_lock lock(m_mutex);
    if (m_stop != Stop::none || m_stats.failed) return;
    INDOUBT_CHECK(event->lsn == m_stats.appended_lsn + 1 && event->record() != nullptr, "records are appended in the order of their lsn, without a gap");
    m_stats.appended_lsn = event->lsn;
    if (m_queue.empty()) m_oldest_queued = Clock::now();
    const bool wake = std::exchange(m_asleep, false) || (forced && !m_forced_queued);
    m_queue.push_back(event);
    m_forced_queued = m_forced_queued || forced;
    lock.unlock();
    if (wake) base::Turn::at_end(this, [this] { m_wake.notify_one(); });  // one sync for all records of the node's turn
}

void SqliteLog::Writer::snapshot(std::uint64_t lsn, ports::Snapshot snapshot) {
    std::lock_guard lock(m_mutex);
    if (m_stop != Stop::none || m_stats.failed) return;
    INDOUBT_CHECK(lsn <= m_stats.appended_lsn, "a snapshot is of records that exist");
    m_unencoded = {lsn, std::move(snapshot), m_lists_given};
    m_paid.hurry();
    if (std::exchange(m_encoding, true)) return;
    if (m_encoder.joinable()) m_encoder.join();  // It has left its loop.
    m_encoder = std::thread([this] { encode_snapshots(); });
}

void SqliteLog::Writer::encode_snapshots() {
    pthread_setname_np(pthread_self(), (m_options.node + "-snapshot").substr(0, 15).c_str());
    base::give_way();
    std::unique_lock lock(m_mutex);
    while (auto next = std::exchange(m_unencoded, std::nullopt)) {
        lock.unlock();
        NewSnapshot<EncodedSnapshot> encoded{next->lsn, encode_snapshot(next->lsn, next->content), next->lists};
        next.reset();
        lock.lock();
        m_new_snapshot = std::move(encoded);
        m_wake.notify_one();
    }
    m_encoding = false;
}

void SqliteLog::Writer::run() {
    std::vector<ports::AppendPtr> group;
    const auto flush = std::chrono::milliseconds(m_options.flush_ms);
    for (;;) {
        {
            std::unique_lock lock(m_mutex);
            // Until then it wakes by itself, in time for any unforced record that arrives meanwhile.
            const auto watchful_until = Clock::now() + flush;
            for (;;) {
                if (m_stop == Stop::abandon || m_stats.failed || (m_stop == Stop::close && m_queue.empty())) return;
                if (m_stop == Stop::close || m_forced_queued || snapshot_due() || m_snapshots.busy() || !m_new_paid.empty() || m_paid_writer.busy()) break;
                if (m_queue.empty() && Clock::now() < watchful_until) {
                    m_wake.wait_until(lock, watchful_until);
                } else if (m_queue.empty()) {
                    m_asleep = true;
                    m_wake.wait(lock);
                    m_asleep = false;
                } else if (m_wake.wait_until(lock, m_oldest_queued + flush) == std::cv_status::timeout) {
                    break;
                }
            }
            group.clear();
            group.swap(m_queue);
            m_forced_queued = false;
            // One under way is finished first: under a load that asks for the next too soon, none would ever be.
            if (snapshot_due() && !m_snapshots.writing() && m_new_snapshot->lsn <= m_stats.synced_lsn + group.size()) {
                m_snapshots.begin(std::move(m_new_snapshot->content));
                m_new_snapshot.reset();
            }
            for (PaidJob& job : std::exchange(m_new_paid, {})) m_paid_writer.add(std::move(job));
        }
        const bool snapshot_work = m_snapshots.busy() || m_paid_writer.busy();
        if (!group.empty() || snapshot_work) {
            if (!write_group(group, snapshot_work) || !after_commit()) return;
        }
    }
}

// Checkpoints are started only from here, between the transactions of this thread; Checkpointer::after_commit() explains why.
bool SqliteLog::Writer::after_commit() {
    const auto step = m_checkpointer.after_commit();
    if (!step.ok()) fail(step.error());
    return step.ok();
}

bool SqliteLog::Writer::write_group(const std::vector<ports::AppendPtr>& group, bool with_snapshot) {
    // A transaction of a snapshot part alone makes no record durable: its sync is counted with the checkpoints'.
    std::optional<VfsShim::CheckpointScope> scope;
    if (group.empty()) scope.emplace();
    if (!m_connection.begin()) return fail(Operation::writing), false;
    std::uint64_t forced = 0;
    for (std::size_t i = 0; i < group.size(); ++i) {
        events::fetch_ahead(group, i);
        m_buffer.clear();
        wire::append_event(m_buffer, *group[i]);
        if (!m_records.add(group[i]->lsn, m_buffer)) return fail(Operation::writing), false;
        forced += group[i]->durable ? 1 : 0;
    }
    if (!m_records.flush()) return fail(Operation::writing), false;
    if (with_snapshot) {
        if (!(m_paid_writer.busy() ? m_paid_writer.step(m_connection) : m_snapshots.step(m_connection))) return fail(Operation::writing_snapshot), false;
        std::lock_guard lock(m_mutex);
        if (m_snapshots.last_lsn() != 0) m_stats.snapshot_lsn = m_snapshots.last_lsn();
    }
    const auto began = Clock::now();
    std::optional<VfsShim::GatherScope> gathers;
    if (m_options.synchronous_full) gathers.emplace();
    const bool committed = m_connection.commit();
    gathers.reset();
    if (!committed) return fail(Operation::syncing), false;
    report_paid();
    if (group.empty()) return true;
    m_lock.mark_durable(group.back()->lsn);

    const std::int64_t sync_ns = m_vfs->counts().last_commit_sync_ns;
    const SyncDone done{group.back()->lsn, m_options.synchronous_full ? sync_ns : (Clock::now() - began).count(), group.size()};
    {
        std::lock_guard lock(m_mutex);
        if (m_stop == Stop::abandon || m_stats.failed) return false;  // it landed, and nobody hears of it
        m_indexer.add(group);
        m_stats.synced_lsn = done.lsn;
        m_stats.records += group.size();
        m_stats.forced_records += forced;
        ++m_stats.commits;
    }
    if (m_callbacks.synced) m_callbacks.synced(done);
    return true;
}

void SqliteLog::Writer::fail(Operation doing) {
    fail(m_connection.error(doing));
    (void)m_connection.rollback();
}

void SqliteLog::Writer::fail(base::Error error) {
    if (m_vfs->found_truncation()) error.message = msg("the write-ahead log of %1 was truncated while the node was running", m_path);
    error.message = msg("%1; the node stops because the state of the data on disk is unknown", error.message);
    {
        std::lock_guard lock(m_mutex);
        if (std::exchange(m_stats.failed, true)) return;
        m_queue.clear();
        m_new_snapshot.reset();
        m_wake.notify_one();
        if (m_stop == Stop::abandon) return;
    }
    if (m_callbacks.failed) m_callbacks.failed(error);
}

void SqliteLog::Writer::stop(Stop how) {
    {
        std::lock_guard lock(m_mutex);
        if (m_stop == Stop::none) m_stop = how;
        if (m_stop == Stop::abandon) m_queue.clear();
        how = m_stop;
        m_wake.notify_one();
    }
    if (m_thread.joinable()) m_thread.join();
    if (m_encoder.joinable()) m_encoder.join();
    m_checkpointer.stop();
    m_reader.close();
    m_paid.stop();
    m_records = StreamWriter{};
    m_snapshots = SnapshotWriter{};
    m_paid_writer = PaidWriter{};
    const bool orderly = how == Stop::close && !stats().failed;
    m_indexer.stop(orderly);
    const VfsShim::CheckpointScope scope;
    m_connection.close(orderly);  // after a crash nothing more is written: recovery reads the write-ahead log as it is
    m_lock = FileLock{};
}

LogStats SqliteLog::Writer::stats() const {
    const VfsShim::Counts now = m_vfs->counts();
    std::lock_guard lock(m_mutex);
    LogStats stats = m_stats;
    m_indexer.report(stats);
    stats.commit_syncs = now.commit_syncs - m_counts_at_open.commit_syncs;
    stats.checkpoint_syncs =
        now.checkpoint_syncs + now.reset_syncs - m_counts_at_open.checkpoint_syncs - m_counts_at_open.reset_syncs;
    return stats;
}

base::Result<std::uint64_t> SqliteLog::Writer::start_paid() {
    auto unread = m_connection.number("SELECT lsn FROM paid_unread");
    if (!unread.ok()) return unread.error();
    PaidIndex::Settings settings;
    settings.path = m_path;
    settings.vfs = m_vfs->name();
    settings.thread = m_options.node + "-paid";
    settings.reader = m_options.paid_reader;
    settings.accept_loss = m_options.accept_loss;
    settings.answered = [this](const ports::PaidAnswer& answer) {
        if (m_callbacks.answered) m_callbacks.answered(answer);
    };
    settings.write = [this](PaidJob&& job) {
        std::lock_guard lock(m_mutex);
        m_new_paid.push_back(std::move(job));
        m_wake.notify_one();
    };
    settings.failed = [this](base::Error error) { fail(std::move(error)); };
    settings.warn = m_callbacks.warn;
    settings.skipped = m_callbacks.skipped;
    m_paid.start(std::move(settings), static_cast<std::uint64_t>(*unread));
    return static_cast<std::uint64_t>(*unread);
}

void SqliteLog::Writer::keep(ports::PaidList list) {
    {
        std::lock_guard lock(m_mutex);
        if (m_stop != Stop::none || m_stats.failed) return;
        ++m_lists_given;
    }
    m_paid.keep(std::move(list));
}

// The core drops a list once it is reported, so this must follow the commit.
void SqliteLog::Writer::report_paid() {
    for (const PaidJob& job : m_paid_writer.take_done()) {
        {
            std::lock_guard lock(m_mutex);
            m_lists_written += job.lists.size();
        }
        m_paid.written(job);
        if (m_callbacks.kept)
            for (const auto& list : job.lists) m_callbacks.kept(list);
    }
}

}  // namespace indoubt::storage
