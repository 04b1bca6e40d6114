// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/log/write_connection.h"

#include <string>

namespace indoubt::storage {

base::Result<> configure_for_writing(Connection& connection, bool synchronous_full) {
    const std::string settings =
        std::string("PRAGMA journal_mode=WAL;PRAGMA synchronous=") + (synchronous_full ? "FULL" : "OFF") +
        ";PRAGMA wal_autocheckpoint=0;PRAGMA cell_size_check=ON;PRAGMA trusted_schema=OFF;PRAGMA secure_delete=OFF";
    return connection.execute(settings.c_str());
}

base::Result<> WriteConnection::prepare(bool synchronous_full) {
    if (auto done = configure_for_writing(*this, synchronous_full); !done.ok()) return done;
    return prepare_all(*this, {{&m_begin, "BEGIN IMMEDIATE"}, {&m_commit, "COMMIT"}, {&m_rollback, "ROLLBACK"}});
}

void WriteConnection::close(bool checkpoint) {
    for (Statement* statement : {&m_begin, &m_commit, &m_rollback}) statement->finalize();
    Connection::close(checkpoint);
}

}  // namespace indoubt::storage
