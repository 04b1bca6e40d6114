// SPDX-License-Identifier: GPL-3.0-or-later
// Finds what a branch may run and change. It reads the text of stored programs, so it finds the usual statements and not all.
#pragma once
#include <set>
#include <string>

#include "xa/databases/rows.h"

namespace indoubt::sql {

class BranchReach {
  public:
    // Each row has the name of a routine or of a trigger's table, the text, and "1" for a trigger.
    explicit BranchReach(const databases::Rows& programs);
    // These return the first fitting name in the first column, or an empty text.
    std::string first_written(const databases::Rows& tables) const;
    std::string first_called(const databases::Rows& routines) const;

  private:
    std::set<std::string> m_used{"indoubt_debit", "indoubt_credit"}, m_written{"indoubt_journal", "indoubt_accounts"};
};

}  // namespace indoubt::sql
