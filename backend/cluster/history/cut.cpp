// SPDX-License-Identifier: GPL-3.0-or-later
// Finds a point in time up to which the logs of all nodes are consistent, without pausing any node. A node's hybrid clock never goes back,
// so all records created after that point have later times. The cut only waits until the earlier records are on disk.
//
// The logs up to the cut are what a simultaneous power failure of all nodes would leave. Each is a prefix of its log, and any record that
// another depends on (the vote behind a decision, the decision behind a posting) has an earlier time, whichever node wrote it.
#include <chrono>
#include <thread>

#include "base/text.h"
#include "cluster/history/log_queries.h"

namespace indoubt::cluster {
namespace {
using namespace std::chrono_literals;
constexpr auto cut_most = 10s;
constexpr auto look_again = 1ms;
}  // namespace

base::Result<std::int64_t> cut_of(const Members& members, const HostClock& clock) {
    const std::int64_t moment = clock.host_ns();
    const auto until = std::chrono::steady_clock::now() + cut_most;
    for (const auto& node : members) {
        const auto life = node->life();
        if (!life) continue;  // its log does not change, and its next incarnation starts later
        auto passed = std::make_shared<std::atomic<bool>>(false);
        life->after([passed] { passed->store(true); });
        // A suspended node has finished its current step, and a node that ends has written all that its next incarnation will see.
        while (!passed->load() && !life->paused() && node->life() == life && std::chrono::steady_clock::now() < until)
            std::this_thread::sleep_for(look_again);
        const std::uint64_t written = life->figures().log.appended_lsn;
        while (life->figures().log.synced_lsn < written && node->life() == life && std::chrono::steady_clock::now() < until)
            std::this_thread::sleep_for(look_again);
        if (std::chrono::steady_clock::now() >= until)
            return base::unavailable(base::verbatim("node " + node->id().name() + " did not flush its log within " +
                                                    std::to_string(cut_most.count()) + " seconds; try again when it is less busy"));
    }
    return moment;
}

}  // namespace indoubt::cluster
