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

  private:
    Statement m_begin, m_commit, m_rollback;
};

// Applies the settings that every connection that writes to a log needs.
base::Result<> configure_for_writing(Connection& connection, bool synchronous_full);

}  // namespace indoubt::storage
