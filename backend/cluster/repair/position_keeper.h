// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the machine's note about a production cluster's directory up to date (cluster/config/known_clusters.h). Any thread.
#pragma once
#include <chrono>
#include <filesystem>
#include <mutex>

#include "base/periodic_task.h"
#include "cluster/config/known_clusters.h"
#include "cluster/config/options.h"
#include "cluster/node/members.h"

namespace indoubt::cluster {

class PositionKeeper {
  public:
    PositionKeeper(const Members& members, std::filesystem::path data, ProgramLog log);

    Text missing_from(const FoundLog& log) const;  // as in MachineNote
    base::Incarnation last_incarnation(base::NodeId node) const;

    // Call this once the cluster has started. It creates the note and then saves it every second, or removes it outside production.
    void start();
    // Updates a note that exists. Call it after a node has started, so that the note never outlives an accepted loss.
    void save();
    void stop();  // after the nodes

  private:
    const Members& m_members;
    const std::filesystem::path m_data;
    const ProgramLog m_log;
    mutable std::mutex m_mutex;
    MachineNote m_note;
    bool m_started = false, m_unsaved = false;
    base::PeriodicTask m_task{base::real_clock(), "machine-note", std::chrono::seconds(1), [this] { save(); }};
};

}  // namespace indoubt::cluster
