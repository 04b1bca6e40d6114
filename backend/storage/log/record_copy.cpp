// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/record_copy.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "base/disk_limits.h"
#include "base/text.h"
#include "storage/tables/record_block.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

constexpr std::uint64_t records_at_a_time = 10'000;  // a longer read would keep the node from restarting its write-ahead log
constexpr std::int64_t blocks_at_a_time = 20;

// SELECT last_lsn, first_lsn, count, checksum, bytes
bool is_whole(const Statement& block, std::uint64_t first_lsn) {
    const std::string_view bytes = block.bytes(4);
    if (wire::crc32c(bytes) != static_cast<std::uint32_t>(block.number(3))) return false;
    const auto records = UnpackedRecords::of(bytes);
    if (!records.ok() || records->size() == 0) return false;
    for (std::size_t i = 0; i < records->size(); ++i) {
        const StoredRecord record = (*records)[i];
        if (record.lsn != first_lsn + i || record_checksum(record.lsn, record.event) != record.checksum) return false;
    }
    return static_cast<std::uint64_t>(block.number(0)) == first_lsn + records->size() - 1;
}

base::Result<ReadablePart> copy_part(const std::string& from_path, Connection::Mode how, std::int64_t until_hlc,
                                     const std::string& to_path) {
    auto to = make_log(to_path);
    if (!to.ok()) return to.error();
    ReadablePart part;
    auto from = Connection::open(from_path, how, nullptr);
    if (!from.ok()) return part;
    const auto readable = [&](const StoredRecord& record) {
        const auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok() || event->lsn != record.lsn || event->record() == nullptr) return false;
        part.to_the_moment = event->hlc > until_hlc;
        return !part.to_the_moment;
    };
    const auto copied = copy_records(*from, 0, *to, readable, {});
    if (!copied.ok()) return copied.error();
    part.last_lsn = copied->last_lsn;
    return part;
}

}  // namespace

static base::Error not_written(const Text& what, int error, base::ErrorCode otherwise) {
    const Text no_room = base::no_room(error);
    if (!no_room.empty()) return {base::ErrorCode::resource_exhausted, msg("%1: %2", what, no_room)};
    return {otherwise, msg("%1: %2", what, std::strerror(error))};
}

base::Result<Connection> make_log(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (file < 0) return not_written(msg("cannot create %1", path), errno, base::ErrorCode::permission_denied);
    ::close(file);
    auto log = Connection::open(path, Connection::Mode::existing, nullptr);
    if (!log.ok()) return log;
    if (auto settled = log->execute("PRAGMA journal_mode=OFF;PRAGMA synchronous=OFF"); !settled.ok()) return settled.error();
    if (auto made = prepare_schema(*log); !made.ok()) return made.error();
    return log;
}

base::Result<> sync_log(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool synced = file >= 0 && ::fsync(file) == 0;
    const int error = errno;
    if (file >= 0) ::close(file);
    if (synced) return base::Ok{};
    return not_written(msg("cannot sync %1 to disk", path), error, base::ErrorCode::data_loss);
}

base::Result<std::uint64_t> copy_blocks(Connection& from, Connection& to, std::uint64_t last_lsn,
                                        const std::function<void(std::uint64_t)>& progress) {
    std::uint64_t copied = 0;
    auto select = Statement::prepare(from,
                                     "SELECT last_lsn, first_lsn, count, checksum, bytes FROM blocks WHERE last_lsn > ?1 AND last_lsn < ?2 "
                                     "ORDER BY last_lsn LIMIT ?3");
    if (!select.ok()) return copied;  // an older version, which has no blocks
    auto insert = Statement::prepare(to, "INSERT INTO blocks(last_lsn, first_lsn, count, checksum, bytes) VALUES(?1, ?2, ?3, ?4, ?5)");
    if (!insert.ok()) return insert.error();
    for (bool more = true; more;) {
        const std::uint64_t before = copied;
        select->bind(1, static_cast<std::int64_t>(copied));
        select->bind(2, static_cast<std::int64_t>(last_lsn));
        select->bind(3, blocks_at_a_time);
        if (auto begun = to.execute("BEGIN"); !begun.ok()) return begun.error();
        while (select->step() == Statement::Step::row && is_whole(*select, copied + 1)) {
            for (int column = 0; column < 4; ++column) insert->bind(column + 1, select->number(column));
            insert->bind(5, select->bytes(4));
            if (!insert->run()) return to.error(Operation::write);
            copied = static_cast<std::uint64_t>(select->number(0));
        }
        select->reset();
        if (auto done = to.execute("COMMIT"); !done.ok()) return done.error();
        more = copied > before;
        if (more && progress) progress(copied);
    }
    return copied;
}

base::Result<CopiedRecords> copy_records(Connection& from, std::uint64_t after, Connection& to,
                                         const std::function<bool(const StoredRecord&)>& wants,
                                         const std::function<void(std::uint64_t)>& progress) {
    auto insert = Statement::prepare(to, "INSERT INTO records(lsn, kind, xid, event, checksum) VALUES(?1, ?2, ?3, ?4, ?5)");
    if (!insert.ok()) return insert.error();
    CopiedRecords copied{after, {}};
    for (bool more = true; more;) {
        const std::uint64_t end = copied.last_lsn + records_at_a_time;
        bool written = true;
        if (auto begun = to.execute("BEGIN"); !begun.ok()) return begun.error();
        const auto read = read_stored(from, copied.last_lsn + 1, [&](const StoredRecord& record) {
            if (record.lsn > end || !wants(record)) return false;
            insert->bind(1, static_cast<std::int64_t>(record.lsn));
            insert->bind(2, record.kind);
            if (record.xid.empty())
                insert->bind_null(3);
            else
                insert->bind(3, record.xid);
            insert->bind(4, record.event);
            insert->bind(5, static_cast<std::int64_t>(record.checksum));
            written = insert->run();
            if (written) copied.last_lsn = record.lsn;
            return written;
        });
        if (!written) return to.error(Operation::write);
        if (auto done = to.execute("COMMIT"); !done.ok()) return done.error();
        if (!read.ok()) copied.problem = read.error().message.english();
        more = copied.last_lsn == end;
        if (progress) progress(copied.last_lsn);
    }
    return copied;
}

base::Result<ReadablePart> copy_readable(const std::string& from, Connection::Mode how, std::int64_t until_hlc, const std::string& to) {
    std::error_code ignored;
    std::filesystem::remove(to, ignored);
    auto part = copy_part(from, how, until_hlc, to);
    if (!part.ok() || part->to_the_moment) return part;
    const std::string other = to + "-alone";
    std::filesystem::remove(other, ignored);
    const auto alone = copy_part(from, Connection::Mode::alone, until_hlc, other);
    if (alone.ok() && alone->last_lsn > part->last_lsn) {
        std::filesystem::rename(other, to, ignored);
        part = alone;
    }
    std::filesystem::remove(other, ignored);
    return part;
}

}  // namespace indoubt::storage
