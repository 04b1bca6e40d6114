// SPDX-License-Identifier: GPL-3.0-or-later
// The connection of a log's writer thread, with its transaction statements. Internal to storage/.
#pragma once
#include <utility>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

class WriteConnection : public Connection {
  public:
    void adopt(Connection opened) { Connection::operator=(std::move(opened)); }
    base::Result<> prepare(bool synchronous_full);
    void close(bool checkpoint);

    // If one of these returns false, error() says why.
    bool begin() { return m_begin.run(); }
    bool commit() { return m_commit.run(); }
    bool rollback() { return m_rollback.run(); }
    // Sets whether the following transactions sync. Derived data needs no sync of its own, which would delay a group commit: the next
    // record's sync covers everything before it in the write-ahead log, and work that a power cut undoes is repeated.
    base::Result<> set_commit_sync(bool on);

  private:
    Statement m_begin, m_commit, m_rollback;
    bool m_synchronous_full = true;
};

// Applies the settings that every connection that writes to a log needs.
base::Result<> configure_for_writing(Connection& connection, bool synchronous_full);

}  // namespace indoubt::storage
