// SPDX-License-Identifier: GPL-3.0-or-later
// Replays one node's log as a start does, part by part, so that no more is in memory than the node's state and one part. Where the log has
// a snapshot, which a start would take for all that came before it, both are held against each other.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/wide_sum.h"
#include "engine/ports/ports.h"
#include "engine/runtime/core.h"
#include "storage/tables/log_reader.h"

namespace indoubt::backup {

using Balances = std::map<base::Currency, base::WideSum>;

class ReplayCheck {
  public:
    ReplayCheck(base::NodeId node, storage::StoredSnapshot snapshot);
    // Every record, in order. What is wrong is said by problems(); after a record that cannot be replayed, nothing more is looked at.
    void hear(ports::AppendPtr event);
    void finish();
    const std::vector<std::string>& problems() const { return m_problems; }
    // What all accounts hold after the last record; only where everything could be replayed.
    const Balances& balances() const { return m_balances; }
    bool replayed() const { return !m_stuck; }
    // Whose openings are among lost records, by events::account_name: their balances lack what they were opened with.
    const std::map<std::string, events::AccountLine>& unopened() const { return m_unopened; }

  private:
    void replay();
    void compare(const std::vector<events::RecordPtr>& computed);
    std::string difference(const std::vector<events::RecordPtr>& computed, const std::vector<events::RecordPtr>& stored) const;

    runtime::CoreConfig m_config;
    storage::StoredSnapshot m_snapshot;
    ports::Recovered m_part;  // the state so far, as a snapshot, and the records since
    std::size_t m_part_most = 0;
    std::vector<std::string> m_problems;
    Balances m_balances;
    std::map<std::string, events::AccountLine> m_unopened;
    bool m_stuck = false;
};

}  // namespace indoubt::backup
