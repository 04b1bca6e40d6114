// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/log_copy.h"

#include <algorithm>
#include <utility>

#include "base/limits.h"
#include "base/text.h"
#include "storage/disk/file_lock.h"
#include "storage/log/record_copy.h"
#include "storage/tables/examine.h"
#include "storage/tables/paid_table.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/recovery.h"

namespace indoubt::storage {  // messages are untranslated, because only the command line prints them

namespace {

// The last record at or before this time. Times never decrease within a log.
base::Result<std::uint64_t> last_until(Connection& from, std::int64_t until_hlc) {
    const auto first = first_record(from);
    const auto last = last_record(from);
    if (!first.ok()) return first.error();
    if (!last.ok()) return last.error();
    std::uint64_t low = std::max<std::uint64_t>(*first, 1) - 1, high = *last;
    const auto snapshot = from.number("SELECT max(lsn) FROM snapshot");  // The records before it may be damaged.
    if (const auto at =
            snapshot && *snapshot > 0 ? read_records(from, static_cast<std::uint64_t>(*snapshot), 1) : std::vector<events::Event>();
        at && !at->empty() && at->front().hlc <= until_hlc)
        low = at->front().lsn;
    while (low < high) {
        const std::uint64_t middle = high - (high - low) / 2;
        const auto record = read_records(from, middle, 1);
        if (!record.ok()) return record.error();
        if (!record->empty() && record->front().hlc <= until_hlc)
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

base::Result<std::uint64_t> copy_parts(Connection& from, Connection& to, std::uint64_t last_lsn) {
    auto select = Statement::prepare(from, "SELECT lsn, parts, bytes, checksum FROM snapshot WHERE lsn <= ?1 ORDER BY lsn DESC LIMIT 1");
    auto parts = Statement::prepare(from, "SELECT part, bytes FROM snapshot_part WHERE lsn = ?1 ORDER BY part");
    if (!select.ok() || !parts.ok()) return std::uint64_t{0};
    select->bind(1, static_cast<std::int64_t>(last_lsn));
    if (select->step() != Statement::Step::row) return std::uint64_t{0};
    const std::int64_t lsn = select->number(0);
    auto insert = Statement::prepare(to, "INSERT INTO snapshot_part(lsn, part, bytes) VALUES(?1, ?2, ?3)");
    auto whole = Statement::prepare(to, "INSERT INTO snapshot(lsn, parts, bytes, checksum) VALUES(?1, ?2, ?3, ?4)");
    if (!insert.ok()) return insert.error();
    if (!whole.ok()) return whole.error();
    parts->bind(1, lsn);
    auto step = parts->step();
    for (; step == Statement::Step::row; step = parts->step()) {
        insert->bind(1, lsn);
        insert->bind(2, parts->number(0));
        insert->bind(3, parts->bytes(1));
        if (!insert->run()) return to.error(Operation::write);
    }
    if (step == Statement::Step::error) {
        if (auto dropped = to.execute("DELETE FROM snapshot_part"); !dropped.ok()) return dropped.error();
        return std::uint64_t{0};
    }
    for (int column = 0; column < 4; ++column) whole->bind(column + 1, select->number(column));
    if (!whole->run()) return to.error(Operation::write);
    return static_cast<std::uint64_t>(lsn);
}

// Recovery starts at the snapshot, and the earlier records stay for historical queries. An unreadable snapshot is omitted, so that recovery
// reads every record. Fails if `to` cannot be written.
base::Result<std::uint64_t> copy_snapshot(Connection& from, Connection& to, std::uint64_t last_lsn) {
    if (!from.execute("BEGIN").ok()) return std::uint64_t{0};  // read all parts in one transaction
    auto copied = copy_parts(from, to, last_lsn);
    (void)from.execute("ROLLBACK");  // the transaction was read-only
    return copied;
}

struct Source {
    Connection log;
    std::uint64_t last_lsn = 0;
    std::int64_t until_hlc = 0;
};
// An error says why the records up to that time cannot all be read.
base::Result<Source> open_source(const std::string& path, std::int64_t until_hlc, std::uint64_t durable_lsn) {
    auto log = open_log(path, Connection::Mode::read_only);
    if (!log.ok()) return log.error();
    const auto newest = last_record(*log);
    if (!newest.ok()) return newest.error();
    if (const Text older = what_is_older(path, *newest, durable_lsn); !older.empty()) return base::data_loss(older);
    const auto last = last_until(*log, until_hlc);
    if (!last.ok()) return last.error();
    return Source{std::move(*log), *last, until_hlc};
}

base::Result<> finish_copy(const std::string& path, LogCopy& copy) {
    {
        auto log = Connection::open(path, Connection::Mode::existing, nullptr);
        if (!log.ok()) return log.error();
        // The node that uses the copy rebuilds its indexes from the records, in the background.
        if (auto unread = mark_all_unread(*log, copy.written_lsn == copy.last_lsn); !unread.ok()) return unread;
        if (copy.last_lsn > 0) {
            const auto newest = read_records(*log, copy.last_lsn, 1);
            if (!newest.ok()) return newest.error();
            copy.last_life = std::max(copy.last_life, newest->front().incarnation);
        }
    }
    return sync_log(path);
}

// Continues a copy that has ended at a damaged record before its snapshot. The node needs only the snapshot, the later records, and the
// paid keys, which it could otherwise not rebuild. DATA_LOSS: one of these is damaged too.
base::Result<> copy_past_damage(Source& from, Connection& to, const LogCopy& copy, const std::function<bool(std::uint64_t)>& progress) {
    const auto is_readable = [&from](std::uint64_t lsn) {
        const auto read = read_records(from.log, lsn, 1);
        return read && !read->empty();
    };
    for (std::uint64_t passed = copy.last_lsn; passed < copy.snapshot_lsn;) {
        do ++passed;
        while (passed < copy.snapshot_lsn && !is_readable(passed + 1));
        const auto copied = copy_records(
            from.log, to, [&](const StoredRecord& record) { return record.lsn <= from.last_lsn; }, progress, passed);
        if (!copied) return copied.error();
        passed = copied->last_lsn;
    }
    std::vector<std::string> remarks;
    const auto recovered = recover(to, remarks);
    if (!recovered || recovered->last_lsn != from.last_lsn) return base::data_loss({});
    return copy_paid_keys(from.log, to, from.until_hlc / 1'000'000'000);
}

// `damage` describes what the copy lacks.
base::Result<LogCopy> copy_source(Source& from, const std::string& snapshot_file, const std::string& to_path,
                                  const std::function<bool(std::uint64_t)>& progress) {
    auto to = make_log(to_path);
    if (!to.ok()) return to.error();
    LogCopy copy;
    const auto copied = copy_records(
        from.log, *to, [&](const StoredRecord& record) { return record.lsn <= from.last_lsn; }, progress);
    if (!copied.ok()) return copied.error();
    copy.last_lsn = copied->last_lsn;
    auto aside = Connection::open(snapshot_file, Connection::Mode::read_only, nullptr);
    if (!aside.ok()) return aside.error();
    const auto snapshot = copy_snapshot(*aside, *to, from.last_lsn);
    if (!snapshot.ok()) return snapshot.error();
    copy.snapshot_lsn = *snapshot;
    if (copy.last_lsn == from.last_lsn) return copy;
    copy.damage = !copied->problem.empty()
                      ? copied->problem
                      : "record " + std::to_string(copy.last_lsn + 1) + " of " + from.log.path() + " can no longer be read";
    if (copy.last_lsn >= copy.snapshot_lsn) return copy;
    const auto rest = copy_past_damage(from, *to, copy, progress);
    if (!rest && rest.error().code != base::ErrorCode::data_loss) return rest.error();
    if (!rest) return copy;
    copy.damage = "record " + std::to_string(copy.last_lsn + 1) + " of " + from.log.path() + " cannot be read, but its snapshot covers it";
    copy.written_lsn = copy.last_lsn = from.last_lsn;
    return copy;
}

}  // namespace

base::Result<SnapshotState> set_snapshot_aside(const std::string& from_path, std::int64_t until_hlc, const std::string& to_path) {
    auto to = make_log(to_path);
    if (!to.ok()) return to.error();
    auto from = open_source(from_path, until_hlc, 0);
    if (!from.ok()) return SnapshotState::current;  // copy_log() reports the damage.
    const auto kept = copy_snapshot(from->log, *to, from->last_lsn);
    if (!kept.ok()) return kept.error();
    if (*kept > 0) return SnapshotState::current;
    const auto latest = from->log.number("SELECT max(lsn) FROM snapshot");
    return latest && std::cmp_greater(*latest, from->last_lsn) ? SnapshotState::replaced : SnapshotState::current;
}

base::Result<LogCopy> copy_log(const std::string& from_path, std::int64_t until_hlc, const std::string& to_path,
                               const std::function<bool(std::uint64_t)>& progress, const std::string& snapshot_file) {
    const FileLock remembered = FileLock::look(from_path);  // read first, because the node may keep writing
    LogCopy copy;
    if (auto source = open_source(from_path, until_hlc, remembered.durable_lsn()); !source.ok()) {
        copy.damage = source.error().message.english();
    } else {
        auto copied = copy_source(*source, snapshot_file.empty() ? from_path : snapshot_file, to_path, progress);
        if (!copied.ok()) return copied;
        copy = std::move(*copied);
    }
    const bool lacks_end = !copy.damage.empty() && copy.written_lsn == 0;
    if (lacks_end) {
        const auto part = copy_readable(from_path, Connection::Mode::read_only, until_hlc, to_path);
        if (!part.ok()) return part.error();
        copy.last_lsn = part->last_lsn;
        copy.snapshot_lsn = 0;
        if (part->to_the_moment) copy.damage.clear();
    }
    if (lacks_end && !copy.damage.empty()) {
        copy.written_lsn = std::max(remembered.durable_lsn(), copy.last_lsn + 1);
        copy.last_life = static_cast<base::Incarnation>(remembered.incarnation());
    }
    if (auto finished = finish_copy(to_path, copy); !finished.ok()) return finished.error();
    return copy;
}

base::Incarnation copied_life(base::Incarnation last_life, std::uint64_t random) {
    constexpr std::uint64_t lives = std::uint64_t{1} << 24, restarts = base::limits::copy_skips_incarnations;
    if (last_life + 2 * restarts >= lives) return last_life;
    return static_cast<base::Incarnation>(last_life + restarts + random % ((lives - last_life - restarts) / 16));
}

base::Result<> adopt_log(const std::string& database, std::uint64_t last_lsn, base::Incarnation last_life) {
    auto lock = FileLock::take(database);
    if (!lock.ok()) return lock.error();
    if (last_lsn > 0) {
        if (auto kept = lock->remember_database(); !kept.ok()) return kept;
        lock->mark_durable(last_lsn);
        lock->remember_place(FileLock::place_of(database));  // so that a copy of the restored log skips again
    }
    return lock->begin_incarnation(last_life);
}

}  // namespace indoubt::storage
