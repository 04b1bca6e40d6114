// SPDX-License-Identifier: GPL-3.0-or-later
// Up to schema version 4, the log's file had an index of references, names and accounts. The read model replaces it, so it is emptied in
// small batches between commits, and new records reuse its space. This resumes after a crash. Internal to storage/; only the writer thread
// uses it.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// Normalises a text as that index did in schema version 3: without blanks, and ignoring the case of ASCII letters. PaidIndex still queries
// the index while it reads such a file.
std::string reference_key_3(std::string_view text);

class OldReferences {
  public:
    static base::Result<OldReferences> prepare(Connection& connection);
    bool gone() const { return m_gone; }
    // Removes the next `most` rows, inside the caller's transaction. False: the disk failed.
    bool step(Connection& connection, std::size_t most);

  private:
    Statement m_last, m_remove;
    bool m_gone = true;
};

}  // namespace indoubt::storage
