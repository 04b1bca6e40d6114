// SPDX-License-Identifier: GPL-3.0-or-later
// Opens and compares the logs of a cluster that runs in one process, at startup and when a node is restarted.
#pragma once
#include "cluster/control/node_control.h"
#include "cluster/history/history_replay.h"
#include "cluster/repair/lost_records.h"

namespace indoubt::cluster {

class Opening {
  public:
    Opening(Members& members, LostRecords& lost_records, const ClusterOptions& options)
        : m_members(members), m_lost_records(lost_records), m_options(options), m_log(options.log_line) {}

    base::Result<> open();                     // every node that can begins an incarnation, but none runs yet
    bool is_young() const { return m_young; }  // there was no log before this start, so every node must come up
    NodeControl::Checks checks(HistoryReplay& replay);

  private:
    std::vector<Node*> opened() const;  // their logs are open, and nothing was written yet
    bool accepts_loss(const Node& node) const;
    base::Result<> identify();
    void tell_searches(const std::vector<Node*>& started) const;

    Members& m_members;
    LostRecords& m_lost_records;
    const ClusterOptions& m_options;
    const ProgramLog m_log;
    bool m_young = false;
};

}  // namespace indoubt::cluster
