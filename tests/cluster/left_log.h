// SPDX-License-Identifier: GPL-3.0-or-later
// Modifies the log of a stopped node.
#pragma once
#include <sqlite3.h>

#include <QtTest>
#include <memory>
#include <string>

#include "engine/runtime/core.h"
#include "storage/log/sqlite_log.h"

namespace indoubt::tests {

inline bool run_sql(const std::string& file, const std::string& sql) {
    sqlite3* db = nullptr;
    const bool done = sqlite3_open(file.c_str(), &db) == SQLITE_OK && sqlite3_exec(db, sql.c_str(), nullptr, nullptr, nullptr) == SQLITE_OK;
    sqlite3_close(db);
    return done;
}

// Appends operator notes on a payment, as if they had been written while the node was running.
inline void append_notes(const std::string& path, const base::Xid& xid, int count) {
    auto opened = storage::SqliteLog::open(path, {}, {});
    QVERIFY(opened.ok() && !opened->recovered.tail.empty());
    events::Event event = *opened->recovered.tail.back();
    const std::uint64_t last = event.lsn + static_cast<std::uint64_t>(count);
    while (event.lsn < last) {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::order;
        record->forced = true;
        record->xid = xid;
        record->order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"ben", "nobody answers", "", "note", "", 0});
        ++event.seq, ++event.lsn, ++event.hlc, ++event.at_ns;
        event.xid = xid;
        event.payload = events::RecordPtr(std::move(record));
        opened->log->append(std::make_shared<const events::Event>(event), event.lsn == last);
    }
    opened->log->close();
}

// Takes a snapshot, as a node does after many records.
inline void take_snapshot(const std::string& path, const char* node, const events::ClusterShape& shape) {
    auto opened = storage::SqliteLog::open(path, {}, {});
    QVERIFY(opened.ok());
    runtime::CoreConfig config;
    config.self = base::NodeId::of(node);
    config.shape = std::make_shared<const events::ClusterShape>(shape);
    runtime::Outputs outputs;
    auto core = runtime::Core::recover(config, opened->recovered, 1, outputs);
    QVERIFY(core.ok());
    opened->log->snapshot(opened->recovered.last_lsn, core->snapshot());
    QTRY_COMPARE(opened->log->stats().snapshot_lsn, opened->recovered.last_lsn);
    opened->log->close();
}

}  // namespace indoubt::tests
