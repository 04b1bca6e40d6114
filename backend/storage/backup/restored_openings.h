// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the restored opening balances in one log that contradict the surviving records, and whether an operator has accepted them.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "engine/ledger/opening_check.h"

namespace indoubt::backup {

class RestoredOpenings {
  public:
    void hear(const events::Event& event);  // every record, in order

    using Counts = std::map<base::Currency, std::uint64_t>;
    const Counts& open() const { return m_open; }
    const Counts& accepted() const { return m_accepted; }
    std::string problem() const;  // empty if none is open

  private:
    void review(const events::Safeguard& safeguard);

    ledger::OpeningCheck m_check;
    base::NodeId m_bank;                  // empty until the log has lost records
    std::set<base::Currency> m_restored;  // since the last review
    Counts m_open, m_accepted;
    Text m_first;  // of the open ones
};

}  // namespace indoubt::backup
