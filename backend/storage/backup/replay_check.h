// SPDX-License-Identifier: GPL-3.0-or-later
// Replays one node's log as recovery does, in parts, so that memory holds only the node's state and one part. If the log has a snapshot, it
// is compared with the replayed state.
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
    // Call with every record in order. After a record that cannot be replayed, the rest are ignored.
    void hear(ports::AppendPtr event);
    void finish();
    const std::vector<std::string>& problems() const { return m_problems; }
    // The totals of all accounts after the last record. Valid only if replayed().
    const Balances& balances() const { return m_balances; }
    bool replayed() const { return !m_stuck; }
    // Accounts whose opening records are lost, by events::account_name. Their balances lack the opening amount.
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
