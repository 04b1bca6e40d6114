// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/tables/schema.h"

#include <cstring>

#include "base/reason_code.h"
#include "base/text.h"
#include "storage/tables/paid_table.h"
#include "storage/tables/record_stream.h"
#include "storage/tables/schema_version.h"
#include "wire/checksum.h"
#include "wire/codec.h"

namespace indoubt::storage {

namespace {

// LSNs are dense from 1. New records go to `chunks` (record_stream.h). Older versions wrote `records` and `blocks` (record_reader.h).
// snapshot, snapshot_part: the parts of one encoded RecordBatch; a snapshot counts once its row in `snapshot` is there.
constexpr const char* tables_v1 =
    "CREATE TABLE records(lsn INTEGER PRIMARY KEY, kind INTEGER NOT NULL, xid BLOB, event BLOB NOT NULL, checksum INTEGER NOT NULL);"
    "CREATE TABLE snapshot(lsn INTEGER PRIMARY KEY, parts INTEGER NOT NULL, bytes INTEGER NOT NULL, checksum INTEGER NOT NULL);"
    "CREATE TABLE snapshot_part(lsn INTEGER NOT NULL, part INTEGER NOT NULL, bytes BLOB NOT NULL, PRIMARY KEY(lsn, part));";

constexpr const char* block_table =
    "CREATE TABLE IF NOT EXISTS blocks(last_lsn INTEGER PRIMARY KEY, first_lsn INTEGER NOT NULL, count INTEGER NOT NULL, "
    "checksum INTEGER NOT NULL, bytes BLOB NOT NULL);";

base::Result<> create(Connection& connection) {
    if (auto made = connection.execute((std::string("BEGIN IMMEDIATE;") + tables_v1 + paid_tables + block_table + chunk_table).c_str()); !made.ok()) return made;
    if (auto made = add_paid_sums(connection); !made.ok()) return made;
    return connection.execute(("PRAGMA application_id=" + std::to_string(application_id) + ";PRAGMA user_version=" + std::to_string(schema_version) + ";COMMIT").c_str());
}

// Version 0 had one table log(lsn, event) without checksums.
base::Result<> from_0_to_1(Connection& connection) {
    if (auto made = connection.execute((std::string("BEGIN IMMEDIATE;") + tables_v1).c_str()); !made.ok()) return made;
    {
        auto from = Statement::prepare(connection, "SELECT lsn, event FROM log ORDER BY lsn");
        if (!from.ok()) return from.error();
        auto to = Statement::prepare(connection, "INSERT INTO records(lsn, kind, xid, event, checksum) VALUES(?1, ?2, NULL, ?3, ?4)");
        if (!to.ok()) return to.error();
        for (auto step = from->step(); step != Statement::Step::done; step = from->step()) {
            if (step == Statement::Step::error) return connection.error(Operation::read);
            const auto lsn = from->number(0);
            const std::string event(from->bytes(1));
            auto decoded = wire::decode_event(event, wire::Origin::own);
            if (!decoded.ok() || decoded->record() == nullptr)
                return base::data_loss(msg("cannot migrate %1: record %2 cannot be read (%3)", connection.path(), lsn, decoded.ok() ? msg("it contains no record") : decoded.error().message));
            to->bind(1, lsn);
            to->bind(2, static_cast<std::int64_t>(decoded->record()->kind));
            to->bind(3, event);
            to->bind(4, static_cast<std::int64_t>(record_checksum(static_cast<std::uint64_t>(lsn), event)));
            if (!to->run()) return connection.error(Operation::migrate);
        }
    }
    return connection.execute("DROP TABLE log;PRAGMA user_version=1;COMMIT");
}

// Version 2 added indexes, which version 8 removes again.
base::Result<> from_1_to_2(Connection& connection) { return connection.execute("PRAGMA user_version=2"); }

// Version 3 has branches that made their damage good (events/compensation.h). Older programs would read that as nothing but a decision
// that was heard, and keep the wrong balances: they shall say that the file is newer.
base::Result<> from_2_to_3(Connection& connection) { return connection.execute("PRAGMA user_version=3"); }

// Version 4 has accounts that are named by their bank too, settings that change, and logs that know what they have lost. Older programs
// would book on the wrong account, or take the log for whole. And it has an index of what was paid, which is
// read from the log behind the commits.
base::Result<> from_3_to_4(Connection& connection) {
    const std::string anew = std::string("BEGIN IMMEDIATE;DROP TABLE IF EXISTS paid;DROP TABLE IF EXISTS paid_unread;") + paid_tables;
    if (auto made = connection.execute(anew.c_str()); !made.ok()) return made;
    if (auto marked = mark_all_unread(connection); !marked.ok()) return marked;
    return connection.execute("PRAGMA user_version=4;COMMIT");
}

// Version 5 packs old records, behind the commits. Older programs would miss them.
base::Result<> from_4_to_5(Connection& connection) {
    return connection.execute((std::string("BEGIN IMMEDIATE;") + block_table + "PRAGMA user_version=5;COMMIT").c_str());
}

// Version 6 has accounts with bounds and states, and payments with types. Older programs would pay from a frozen account.
base::Result<> from_5_to_6(Connection& connection) { return connection.execute("PRAGMA user_version=6"); }

// Version 7 has payment requests from a queue. Older programs would execute one that was rejected or has expired.
base::Result<> from_6_to_7(Connection& connection) { return connection.execute("PRAGMA user_version=7"); }

// Version 8 writes records in chunks, and keeps its indexes in a file of their own. The pages of the old indexes are reused, so they are
// not overwritten first.
base::Result<> from_7_to_8(Connection& connection) {
    std::string sql = std::string("PRAGMA secure_delete=OFF;BEGIN IMMEDIATE;") + chunk_table;
    for (const char* table : {"by_xid", "by_account", "by_reference", "spelling", "indexed", "payments_by_likeness", "undecided", "booked_late", "booked_late_unread"})
        sql.append("DROP TABLE IF EXISTS ").append(table).append(";");
    return connection.execute((sql + "PRAGMA user_version=8;COMMIT").c_str());
}

// Version 9 has checksums for the table of paid keys. A key may have been damaged before, so the log is read again. Older programs would
// add rows without their checksums, and would pay a key again after a forced commit.
base::Result<> from_8_to_9(Connection& connection) {
    if (auto begun = connection.execute("BEGIN IMMEDIATE"); !begun.ok()) return begun;
    if (auto made = add_paid_sums(connection); !made.ok()) return made;
    if (auto marked = mark_all_unread(connection, true); !marked.ok()) return marked;
    return connection.execute("PRAGMA user_version=9;COMMIT");
}

// Version 10 has cancelled idempotency keys. Older programs would pay them.
base::Result<> from_9_to_10(Connection& connection) { return connection.execute("PRAGMA user_version=10"); }

base::Error of_another_program(const std::string& path) { return base::failed_precondition(msg("%1 is a database of another program; choose another data directory", path)); }

base::Error of_a_newer_version(const std::string& path, std::int64_t version) {
    return base::failed_precondition(msg("%1 has schema version %2, but this program supports versions up to %3; use the newer version "
                                         "that wrote it. Nothing was changed", path, version, schema_version), base::ReasonCode::data_too_new);
}

struct Migration {
    int from;
    base::Result<> (*run)(Connection&);
};
constexpr Migration migrations[] = {{0, from_0_to_1}, {1, from_1_to_2}, {2, from_2_to_3}, {3, from_3_to_4}, {4, from_4_to_5}, {5, from_5_to_6},
                                    {6, from_6_to_7}, {7, from_7_to_8}, {8, from_8_to_9}, {9, from_9_to_10}};

}  // namespace

std::uint32_t record_checksum(std::uint64_t lsn, std::string_view event) {
    char place[8];
    std::memcpy(place, &lsn, 8);
    return wire::crc32c(event, wire::crc32c({place, 8}));
}

base::Result<> check_schema(Connection& connection) {
    auto id = connection.number("PRAGMA application_id");
    auto version = connection.number("PRAGMA user_version");
    if (!id.ok()) return id.error();
    if (!version.ok()) return version.error();
    if (*id != application_id) return of_another_program(connection.path());
    if (*version > schema_version) return of_a_newer_version(connection.path(), *version);
    if (*version == 0) return base::failed_precondition(msg("%1 was written by a version without record checksums; start a cluster on "
                                                            "it once to add them", connection.path()));
    return base::Ok{};
}

base::Result<SchemaReport> prepare_schema(Connection& connection) {
    auto tables = connection.number("SELECT count(*) FROM sqlite_schema");
    if (!tables.ok()) return tables.error();
    auto id = connection.number("PRAGMA application_id");
    auto version = connection.number("PRAGMA user_version");
    if (!id.ok()) return id.error();
    if (!version.ok()) return version.error();
    const std::string& path = connection.path();

    SchemaReport report;
    if (*tables == 0 && *version == 0) {
        report.created = true;
        if (auto made = create(connection); !made.ok()) return made.error();
        return report;
    }
    if (*id != application_id) return of_another_program(path);
    if (*version > schema_version) return of_a_newer_version(path, *version);
    for (const Migration& migration : migrations) {
        if (migration.from < *version) continue;
        if (auto done = migration.run(connection); !done.ok()) {
            (void)connection.execute("ROLLBACK");
            return done.error();
        }
        report.remarks.push_back("migrated " + path + " from schema version " + std::to_string(migration.from) + " to " + std::to_string(migration.from + 1));
    }
    return report;
}

}  // namespace indoubt::storage
