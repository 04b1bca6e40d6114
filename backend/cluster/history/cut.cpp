// SPDX-License-Identifier: GPL-3.0-or-later
// One moment up to which the logs of all nodes can be read as one. Nobody is held up for it: a node's hybrid clock never goes back, so all
// that it makes after the moment bears a later time; it is only waited for what was made before, until that is on disk.
//
// Why the logs up to there are what a power cut of all nodes at that moment leaves: each is a beginning of its log, and what a record
// rests on (the vote behind a decision, the decision behind a booking) has an earlier time, wherever it was written.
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
        if (!life) continue;  // its log stands still, and its next life begins later
        auto passed = std::make_shared<std::atomic<bool>>(false);
        life->after([passed] { passed->store(true); });
        // One that is suspended has finished what it was at; one that ends has left on disk what it leaves to its next life.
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
