// SPDX-License-Identifier: GPL-3.0-or-later
// How the memory that a cluster may take is shared out between what it shows of the past: events for consoles that come later, payments
// that are over, and each node's trace. What is open, and accounts, stay whatever they take; what leaves is on disk.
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
    std::size_t snapshot_records = 0;  // between two snapshots of a node: a start holds these of all nodes at once
};
MemoryShares share_out(int memory_mb, std::size_t nodes);

// What the hub keeps, and how many log records are replayed into it at a start; ClusterOptions::memory_payments reduces both.
operators::HubLimits hub_limits(const ClusterOptions& options, const MemoryShares& shares);
std::size_t replayed_records_max(const ClusterOptions& options);

operators::HubLimits part_of(const operators::HubLimits& share, double part);

// Looks on while the cluster runs, on a thread of its own: whatever else grows, the hub holds so much less of the past, and memory that was
// freed goes back to the kernel before the process takes too much.
class MemoryKeeper {
  public:
    MemoryKeeper(operators::Hub& hub, const operators::HubLimits& share, int memory_mb);

  private:
    void run();
    operators::Hub& m_hub;
    const operators::HubLimits m_share;
    const base::MemoryAllowance m_allowance;
    double m_part = 1;  // of its share that the hub may use
    unsigned m_runs = 0;
    base::PeriodicTask m_task;
};

}  // namespace indoubt::cluster
