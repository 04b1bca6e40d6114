// SPDX-License-Identifier: GPL-3.0-or-later
// Divides a cluster's memory budget between its history caches: events for consoles that connect later, finished payments, and each node's
// trace. Open payments and accounts always stay in memory. Evicted data remains on disk.
#pragma once
#include <cstddef>

#include "base/periodic_task.h"
#include "base/process_memory.h"
#include "cluster/config/options.h"
#include "service/hub/hub.h"

namespace indoubt::cluster {

inline constexpr int memory_mb_min = 100;

struct MemoryShares {
    operators::HubLimits hub;
    std::size_t trace_events = 0;      // of each node's trace
    std::size_t snapshot_records = 0;  // records between two snapshots of a node; startup loads those of all nodes at once
};
MemoryShares share_out(int memory_mb, std::size_t nodes);

// What the hub keeps, and how many log records are replayed into it at a start; ClusterOptions::memory_payments reduces both.
operators::HubLimits hub_limits(const ClusterOptions& options, const MemoryShares& shares);
std::size_t replayed_records_max(const ClusterOptions& options);

operators::HubLimits part_of(const operators::HubLimits& share, double part);

// Monitors memory use on its own thread while the cluster runs. It shrinks the hub's history as other data grows, and returns freed memory
// to the kernel before the process exceeds its limit.
class MemoryKeeper {
  public:
    MemoryKeeper(operators::Hub& hub, const operators::HubLimits& share, int memory_mb);

  private:
    void run();
    operators::Hub& m_hub;
    const operators::HubLimits m_share;
    const base::MemoryAllowance m_allowance;
    double m_part = 1;  // the fraction of its budget that the hub may use
    unsigned m_runs = 0;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cluster
