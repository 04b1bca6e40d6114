// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/recovery.h"

#include <sys/stat.h>

#include <algorithm>
#include <limits>

#include "base/text.h"
#include "storage/tables/examine.h"
#include "storage/tables/record_reader.h"
#include "storage/tables/schema.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

base::Error damaged(const Connection& connection, std::uint64_t first_lsn, std::uint64_t bad_lsn, const Text& why) {
    const Text readable = bad_lsn > first_lsn ? msg("records %1 to %2 can be read", first_lsn, bad_lsn - 1)
                                 : first_lsn > 1     ? msg("the snapshot at record %1 can be read", first_lsn - 1)
                                                     : msg("no records can be read");
    return base::data_loss(msg("the database %1 is damaged at record %2: %3; %4; %5", connection.path(), bad_lsn, why, readable, put_back(connection.path())));
}

// Calls `take(record)` for each record in order, until it says false. The last one that was taken.
template <class Take>
base::Result<std::uint64_t> each_stored(Connection& connection, std::uint64_t from_lsn, std::size_t most, Take take) {
    std::uint64_t expected = from_lsn;
    Text wrong;
    const auto read = most == 0 ? base::Result<>(base::Ok{}) : RecordReader(connection).each(from_lsn, [&](const StoredRecord& record) {
        if (record.lsn != expected) wrong = msg("it is missing, and the next record is %1", record.lsn);
        else if (record_checksum(record.lsn, record.event) != record.checksum) wrong = msg("its checksum is wrong");
        return wrong.empty() && take(record) && ++expected - from_lsn < most;
    });
    if (!read.ok()) wrong = read.error().message;
    if (!wrong.empty()) return damaged(connection, from_lsn, expected, wrong);
    return expected - 1;
}

// The same with the event that each holds; `take` may move it.
template <class Take>
base::Result<std::uint64_t> each_record(Connection& connection, std::uint64_t from_lsn, std::size_t most, Take take) {
    base::Result<> decoded = base::Ok{};
    auto last = each_stored(connection, from_lsn, most, [&](const StoredRecord& record) {
        auto event = wire::decode_event(record.event, wire::Origin::own);
        if (!event.ok()) decoded = damaged(connection, from_lsn, record.lsn, event.error().message);
        else if (event->lsn != record.lsn || event->record() == nullptr) decoded = damaged(connection, from_lsn, record.lsn, msg("it is not the expected record"));
        else take(std::move(*event));
        return decoded.ok();
    });
    if (!decoded.ok()) return decoded.error();
    return last;
}

base::Result<std::vector<events::RecordPtr>> join_parts(Connection& connection, std::int64_t lsn, std::int64_t parts, std::int64_t bytes,
                                                        std::uint32_t checksum) {
    auto select = Statement::prepare(connection, "SELECT part, bytes FROM snapshot_part WHERE lsn = ?1 AND part < ?2 ORDER BY part");
    if (!select.ok()) return select.error();
    select->bind(1, lsn);
    select->bind(2, parts);
    std::string whole;
    whole.reserve(static_cast<std::size_t>(std::clamp<std::int64_t>(bytes, 0, 1 << 28)));
    std::int64_t expected = 0;
    for (auto step = select->step(); step != Statement::Step::done; step = select->step()) {
        if (step == Statement::Step::error) return connection.error(Operation::read_snapshot);
        if (select->number(0) != expected++) return base::data_loss(msg("a part is missing"));
        whole += select->bytes(1);
    }
    if (expected != parts || static_cast<std::int64_t>(whole.size()) != bytes) return base::data_loss(msg("a part is missing"));
    if (wire::crc32c(whole) != checksum) return base::data_loss(msg("its checksum is wrong"));
    return wire::decode_records(whole, wire::Origin::own);
}

}  // namespace

base::Result<Connection> open_log(const std::string& path, Connection::Mode mode) {
    struct stat status {};
    if (::stat(path.c_str(), &status) != 0) return base::not_found(msg("the database %1 is missing", path));
    auto connection = Connection::open(path, mode, nullptr);
    if (!connection.ok()) return connection;
    if (auto known = check_schema(*connection); !known.ok()) return known.error();
    return connection;
}

base::Result<ports::Recovered> recover(Connection& connection, std::vector<std::string>& remarks) {
    ports::Recovered recovered;
    auto snapshot = read_snapshot(connection);
    if (!snapshot.ok()) return snapshot.error();
    if (snapshot->problem.empty()) {
        recovered.snapshot = std::move(snapshot->records);
        recovered.snapshot_lsn = snapshot->lsn;
    } else {  // the log still has every record: slower, not lost
        remarks.push_back("the snapshot at record " + std::to_string(snapshot->lsn) + " cannot be read (" + snapshot->problem + "); the whole log was replayed instead");
    }
    auto last = each_record(connection, recovered.snapshot_lsn + 1, std::numeric_limits<std::size_t>::max(), [&](events::Event&& event) {
        recovered.tail.push_back(std::make_shared<const events::Event>(std::move(event)));
    });
    if (!last.ok()) return last.error();
    recovered.last_lsn = *last;
    if (!recovered.tail.empty()) recovered.last_hlc = recovered.tail.back()->hlc;
    if (recovered.tail.empty() && recovered.snapshot_lsn > 0) {
        // A snapshot is written behind its records, in the same file: without them the end of the log is gone.
        auto newest = last_record(connection);
        if (!newest.ok()) return newest.error();
        if (*newest != recovered.snapshot_lsn)
            return damaged(connection, 1, *newest + 1, msg("the records up to its snapshot are missing"));
        auto read = each_record(connection, recovered.snapshot_lsn, 1, [&](events::Event&& event) { recovered.last_hlc = event.hlc; });
        if (!read.ok()) return read.error();
    }
    return recovered;
}

base::Result<StoredSnapshot> read_snapshot(Connection& connection) {
    StoredSnapshot snapshot;
    auto select = Statement::prepare(connection, "SELECT lsn, parts, bytes, checksum FROM snapshot ORDER BY lsn DESC LIMIT 1");
    if (!select.ok()) return select.error();
    const auto step = select->step();
    if (step == Statement::Step::error) return connection.error(Operation::read);
    if (step == Statement::Step::done) return snapshot;
    snapshot.lsn = static_cast<std::uint64_t>(select->number(0));
    auto records = join_parts(connection, select->number(0), select->number(1), select->number(2), static_cast<std::uint32_t>(select->number(3)));
    if (records.ok()) snapshot.records = std::move(*records);
    else snapshot.problem = records.error().message.english();
    return snapshot;
}

base::Result<> read_stored(Connection& connection, std::uint64_t from_lsn, const std::function<bool(const StoredRecord&)>& take) {
    auto last = each_stored(connection, from_lsn, std::numeric_limits<std::size_t>::max(), take);
    if (!last.ok()) return last.error();
    return base::Ok{};
}

base::Result<std::vector<events::Event>> read_records(Connection& connection, std::uint64_t from_lsn, std::size_t most) {
    std::vector<events::Event> events;
    auto last = each_record(connection, from_lsn, most, [&](events::Event&& event) { events.push_back(std::move(event)); });
    if (!last.ok()) return last.error();
    return events;
}

}  // namespace indoubt::storage
