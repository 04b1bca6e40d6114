// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what transaction managers have written down (xa/databases/decisions.h), in the directories that the user has named, and tells it of
// the transactions that wait here. A recorded decision is one from then on; that there is none is a note, for its manager may still be at
// it.
#pragma once
#include <map>
#include <mutex>
#include <vector>

#include "base/periodic_task.h"
#include "base/text.h"
#include "cluster/xa/foreign_transactions.h"

namespace indoubt::cluster {

class DecisionReader {
  public:
    DecisionReader(const Members& members, operators::Hub& hub, ForeignTransactions& transactions);
    events::Outcome read_for(const base::Xid& xid);  // reads the logs now; none unless they record a decision

  private:
    events::Outcome read(const std::vector<base::Xid>& waiting);  // of the last that is decided

    const Members& m_members;
    operators::Hub& m_hub;
    ForeignTransactions& m_transactions;
    std::mutex m_reading;
    std::map<base::Xid, Text> m_noted;  // what was written down last, where that is no decision
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cluster
