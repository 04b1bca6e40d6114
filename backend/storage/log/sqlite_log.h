// SPDX-License-Identifier: GPL-3.0-or-later
// A node's durable log in one SQLite file: WAL, synchronous=FULL, one writer thread, group commit. What was appended while
// the last sync ran goes into the next transaction; a lazy record waits for the next forced group, or flush_ms.
//
// Durable means: its transaction's fdatasync returned. Then, and not before, `synced` reports it. After any failed write or
// sync the log stops for good and `failed` reports it once: what the kernel dropped cannot be known, so nothing is retried.
//
// Threads: append(), snapshot() and, before them, begin_incarnation() on the node's loop thread; callbacks on the writer thread (they must not block, and must
// not call close() or abandon()); the const calls on any thread.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/limits.h"
#include "base/text.h"
#include "engine/ports/ports.h"
#include "storage/tables/account_banks.h"
#include "storage/tables/archive.h"
#include "storage/tables/schema_version.h"

namespace indoubt::storage {

class VfsShim;

struct LogOptions {
    std::string node;                                   // names the threads: "T-log", "T-checkpoint"
    std::int64_t flush_ms = base::limits::flush_ms;
    std::uint64_t checkpoint_pages = 1000;              // of 4 KiB in the write-ahead log before it is folded back
    bool synchronous_full = true;                       // false: only for the test that must see the loss
    std::uint64_t stream_records = 256;                 // compressed together, so one damaged chunk makes at most this many unreadable
    std::shared_ptr<VfsShim> vfs;                       // null: its own
    // Somebody has decided that the node goes on although records are gone: with what there is, or without any.
    bool accept_loss = false;
    std::optional<std::int64_t> foreign_after_hlc = {};  // A copy of the cluster wrote the later records, so they are dropped.
    // Reads what was paid from the records of a file that is older than the index of it; each call gives a reader for one pass. Without
    // it such records stay unread, and a key that the index does not know is answered by nobody.
    std::function<ports::PaidReader()> paid_reader;
};

struct SyncDone {
    std::uint64_t lsn = 0;          // everything up to here is durable
    std::int64_t duration_ns = 0;   // of the sync alone
    std::uint64_t records = 0;      // that this sync made durable
};

struct LogCallbacks {
    std::function<void(const SyncDone&)> synced;
    std::function<void(const base::Error&)> failed;  // at most once; nothing is durable after it
    std::function<void(const ports::PaidAnswer&)> answered;  // on a thread of the index
    std::function<void(const ports::PaidList&)> kept;
    std::function<void(const Text&)> warn = {};      // for the program's log
    std::function<void()> skipped = {};              // Because of `accept_loss`, an index has skipped unreadable records; on its thread.
};

struct LogStats {
    std::uint64_t appended_lsn = 0, synced_lsn = 0;
    std::uint64_t records = 0, forced_records = 0;      // made durable since the log was opened
    std::uint64_t commits = 0;                          // transactions
    std::uint64_t commit_syncs = 0;                     // fdatasync calls that made records durable
    std::uint64_t checkpoint_syncs = 0;                 // those of checkpoints and of resets of the write-ahead log
    std::uint64_t snapshot_lsn = 0;                     // last complete snapshot
    std::uint64_t indexed_lsn = 0;                      // what the queries below know
    bool index_broken = false;                          // the record behind it cannot be read: they will never know more
    Text index_problem;                                 // why the file of the indexes cannot be written; empty if it can
    bool failed = false;
};

// What the file beside a log remembers and the log does not hold.
struct MissingRecords {
    Text what;              // "record 812 was durable, the log ends at record 401"
    std::uint64_t durable_lsn = 0;  // the last one that is known to have been
};

class SqliteLog;
struct OpenedLog {
    std::unique_ptr<SqliteLog> log;
    ports::Recovered recovered;
    std::uint64_t last_incarnation = 0;  // that began here, also if it ended before its first record was durable; 0: unknown
    bool copied = false;                 // these files are a copy, made while a node had them open or after it had crashed
    bool relocated = false;              // the database is not the file in which the last incarnation began, so ids must skip
    bool remembered = false;             // the file beside it knew the log; else it is new, or files were removed or exchanged
    std::optional<MissingRecords> missing;  // only where a loss is accepted
    std::uint64_t paid_unread = 0;  // so many records are still searched for payments of before, by a thread of its own; 0: all are known
    std::vector<std::string> remarks;  // for the operator: migrated from version 0, snapshot unreadable and replayed instead, ...
};

class SqliteLog final : public ports::Log {
  public:
    // Creates the file if there is none. Errors: FAILED_PRECONDITION: written by a newer version, no database of ours, in use by
    // another process; PERMISSION_DENIED: file or directory is read-only; RESOURCE_EXHAUSTED: disk full; DATA_LOSS: damaged, with
    // the last record that could be read, or records are missing, and nobody has accepted that. On error no record was changed.
    static base::Result<OpenedLog> open(const std::string& path, LogOptions options, LogCallbacks callbacks);
    // The first record of a log that nobody has open, without changing the file. Errors: it is missing, damaged or no log.
    static base::Result<events::Event> first(const std::string& path);
    // Written by a newer version of this program; false also for what is no database.
    static bool is_newer(const std::string& path);
    ~SqliteLog() override;  // as abandon()

    void append(const ports::AppendPtr& event, bool forced) override;
    void snapshot(std::uint64_t lsn, ports::Snapshot snapshot) override;
    void keep(ports::PaidList list) override;
    bool may_know(const base::Digest128& key) const override;
    void ask(ports::PaidQuestion question) override;
    bool knows_all() const override;

    // On disk when it returns, and before anybody hears of that incarnation.
    base::Result<> begin_incarnation(std::uint64_t number);

    // In order: everything appended is made durable and reported, then the file is closed.
    void close();
    // A crash: what is queued is dropped; a sync in flight may land, but its completion is not reported. Returns once the
    // writer has let go of the file, so that the next open() reads only the file.
    void abandon();

    // Append events from_lsn .. from_lsn + most - 1, as far as they are durable: from memory if they are recent, and
    // otherwise from its own read-only connection.
    base::Result<std::vector<events::Event>> read(std::uint64_t from_lsn, std::size_t most) const;

    // Payments and accounts in the log, also those that are long over, through its indexes. They answer
    // for records up to indexed_lsn: catch_up() first brings that to what is durable now, or gives up after `most_ms` (false).
    bool catch_up(std::int64_t most_ms) const;
    base::Result<FoundRecords> payment(const base::Xid& xid) const;
    base::Result<std::vector<FoundRecords>> payments(std::span<const base::Xid> xids) const;
    base::Result<FoundRecords> account(std::string_view account, std::size_t most, std::uint64_t below = 0) const;
    base::Result<NamedBanks> banks_named(std::string_view account, std::uint64_t after_lsn, std::size_t most, std::string_view own) const;
    // Payments from accounts here that one of the rows of a file could repeat: paid, or prepared and not decided.
    base::Result<std::vector<events::EarlierPayment>> paid_like(std::span<const events::Likeness> rows, events::Day today) const;

    LogStats stats() const;
    const std::string& path() const;

  private:
    class Writer;
    explicit SqliteLog(std::unique_ptr<Writer> writer);
    std::unique_ptr<Writer> m_writer;
};

}  // namespace indoubt::storage
