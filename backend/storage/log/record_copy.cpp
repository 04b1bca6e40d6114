// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/record_copy.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "base/disk_limits.h"
#include "base/text.h"
#include "storage/log/sqlite_log.h"
#include "storage/tables/record_stream.h"
#include "storage/tables/recovery.h"
#include "storage/tables/schema.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

constexpr std::uint64_t records_at_a_time = 10'000;  // a longer read would keep the node from restarting its write-ahead log

base::Result<ReadablePart> copy_part(const std::string& from_path, Connection::Mode how, std::int64_t until_hlc,
                                     const std::string& to_path) {
    auto to = make_log(to_path);
    if (!to.ok()) return to.error();
    ReadablePart part;
    auto from = Connection::open(from_path, how, nullptr);
    if (!from.ok()) return part;
    const bool schema_is_readable = check_schema(*from) && from->number("SELECT count(*) FROM sqlite_schema");
    (void)from->execute("PRAGMA writable_schema=ON");  // SQLite then skips a damaged table definition. The connection stays read-only.
    const auto readable = [&](const StoredRecord& record) {
        const auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok() || event->lsn != record.lsn || event->record() == nullptr) return false;
        const bool is_later = event->hlc > until_hlc;
        part.to_the_moment = is_later && schema_is_readable;
        return !is_later;
    };
    const auto copied = copy_records(*from, *to, readable, {});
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

base::Result<CopiedRecords> copy_records(Connection& from, Connection& to, const std::function<bool(const StoredRecord&)>& wants,
                                         const std::function<bool(std::uint64_t)>& progress, std::uint64_t after_lsn) {
    auto writer = StreamWriter::prepare(to, LogOptions().stream_records);
    if (!writer.ok()) return writer.error();
    CopiedRecords copied{after_lsn, {}};
    for (bool more = true; more;) {
        const std::uint64_t end = copied.last_lsn + records_at_a_time;
        bool written = true;
        if (auto begun = to.execute("BEGIN"); !begun.ok()) return begun.error();
        const auto read = read_stored(from, copied.last_lsn + 1, [&](const StoredRecord& record) {
            if (record.lsn > end || !wants(record)) return false;
            written = writer->add(record.lsn, record.event);
            if (written) copied.last_lsn = record.lsn;
            return written;
        });
        if (!written || !writer->flush()) return to.error(Operation::write);
        if (auto done = to.execute("COMMIT"); !done.ok()) return done.error();
        if (!read.ok()) copied.problem = read.error().message.english();
        more = copied.last_lsn == end;
        if (progress && !progress(copied.last_lsn)) return base::unavailable(msg("the request was cancelled"));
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
