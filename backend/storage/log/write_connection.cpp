// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/write_connection.h"

#include <string>

#include "base/text.h"

namespace indoubt::storage {

base::Result<> configure_for_writing(Connection& connection, bool synchronous_full) {
    const std::string settings = std::string("PRAGMA journal_mode=WAL;PRAGMA synchronous=") + (synchronous_full ? "FULL" : "OFF") +
                                 ";PRAGMA wal_autocheckpoint=0;PRAGMA cell_size_check=ON;PRAGMA trusted_schema=OFF";
    return connection.execute(settings.c_str());
}

base::Result<> WriteConnection::prepare(bool synchronous_full) {
    m_synchronous_full = synchronous_full;
    if (auto done = configure_for_writing(*this, synchronous_full); !done.ok()) return done;
    return prepare_all(*this, {{&m_begin, "BEGIN IMMEDIATE"}, {&m_commit, "COMMIT"}, {&m_rollback, "ROLLBACK"}});
}

void WriteConnection::close(bool checkpoint) {
    for (Statement* statement : {&m_begin, &m_commit, &m_rollback}) statement->finalize();
    Connection::close(checkpoint);
}

base::Result<> WriteConnection::set_commit_sync(bool on) {
    if (!m_synchronous_full) return base::Ok{};
    if (!execute(on ? "PRAGMA synchronous=FULL" : "PRAGMA synchronous=NORMAL").ok()) return error(Operation::packing);
    const auto level = number("PRAGMA synchronous");
    constexpr std::int64_t normal = 1, full = 2;
    if (level.ok() && *level == (on ? full : normal)) return base::Ok{};
    return base::Error{base::ErrorCode::internal, msg("cannot monitor when SQLite syncs %1", path())};
}

}  // namespace indoubt::storage
