// SPDX-License-Identifier: GPL-3.0-or-later
// Up to schema version 4 the log's own file had an index of references, names and accounts. The read model has taken its
// place, so it is emptied behind the commits, some rows at a time, and its room goes to new records. It goes on after a crash.
// Internal to storage/; the writer's thread.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "storage/tables/sqlite.h"

namespace indoubt::storage {

// A text as that index holds it in files of schema version 3, which PaidIndex still asks while it reads them: without blanks, and without
// regard to the case of ASCII letters.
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
