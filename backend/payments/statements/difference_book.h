// SPDX-License-Identifier: GPL-3.0-or-later
// All differences, as a fold over the logged reconciliations.
#pragma once
#include <map>
#include <unordered_map>
#include <utility>

#include "payments/statements/statement.h"

namespace indoubt::statements {

class DifferenceBook {
  public:
    void apply(const events::Reconciliation& change, std::int64_t hlc = 0, const std::string& actor = {}, const std::string& reason = {});

    struct Update {
        events::Reconciliation change;
        Recorded summary;
    };
    // Applies what is new in the findings, and returns it for the log.
    Update add(const Findings& findings, bool mirror);

    const std::vector<DifferenceRow>& rows() const { return m_rows; }  // oldest first
    const DifferenceRow* find(const std::string& id) const;

  private:
    bool may_open(const std::string& id) const;
    std::vector<const DifferenceRow*> rows_of(const events::Reconciliation& account) const;
    void check_balance(const Findings& findings, events::Reconciliation& change) const;
    void close_offsetting(events::Reconciliation& change, bool mirror) const;

    std::vector<DifferenceRow> m_rows;
    std::unordered_map<std::string, std::size_t> m_index;
    std::unordered_map<std::string, std::string> m_found_on;  // by id: the last day of the statement that revealed it
    std::map<std::pair<base::NodeId, std::string>, std::map<std::string, std::int64_t>> m_closing_balances;  // by account and day
};

}  // namespace indoubt::statements
