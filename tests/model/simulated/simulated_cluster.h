// SPDX-License-Identifier: GPL-3.0-or-later
// A coordinator and three banks on the simulator's scheduler, network and disks, for a service that runs on real threads.
//
// Virtual time passes only inside advance() and while a request waits for its answer, on the calling thread. Records that become durable
// are copied to a SQLite log per node, so that queries about the past use the real indexes. Thread-safe.
#pragma once
#include <atomic>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

#include "engine/runtime/driver.h"
#include "service/host/host.h"
#include "storage/log/sqlite_log.h"
#include "verify/simulation/network.h"

namespace indoubt::tests {

class SimulatedCluster {
  public:
    // The clock starts at `start_ns`, in UTC. All nodes are down.
    SimulatedCluster(const std::filesystem::path& directory, std::uint64_t seed, std::int64_t start_ns);
    ~SimulatedCluster();

    const events::ClusterShape& shape() const { return *m_shape; }
    std::int64_t now_ns() const { return m_published_ns; }  // every event before this time is in the hub
    runtime::FaultBox& faults() { return m_faults; }
    operators::NodeFacts facts(base::NodeId id) const;
    std::shared_ptr<const events::Safeguards> safeguards(base::NodeId id) const;  // It takes no lock of the cluster.

    // Replays the logs into `hub`, which also receives all later events, and starts the nodes except `down`.
    void start(operators::HubSource& hub, const std::set<base::NodeId>& down = {});
    // Crashes all nodes. Records that are not synced yet are lost.
    void kill();
    void restart(base::NodeId id);
    // Crashes the nodes after so many further steps of the scheduler. Without nodes, it cancels that plan.
    void plan_crash(std::size_t steps, std::set<base::NodeId> nodes);
    bool crash_is_planned() const;
    void advance(std::int64_t duration_ns);

    // These return after the last answer, or fail if the node is down.
    base::Result<> submit(runtime::Submit submit, operators::ProgressCallback progress);
    base::Result<> request(base::NodeId id, runtime::DriverInput input, operators::AnswerCallback answer);
    void notify(base::NodeId id, runtime::DriverInput input);

    // The node's log, with every durable record indexed. Fails if the node is down.
    base::Result<const storage::SqliteLog*> log(base::NodeId id) const;
    // What is on the node's disk, also while it is down.
    operators::Host::Records stored_records(base::NodeId id, std::uint64_t from_lsn, std::size_t most) const;

  private:
    class Clock;
    struct Node;

    void send(Node& node, runtime::DriverInput input, std::uint64_t request, const bool& answered);
    base::Result<Node*> reach(base::NodeId id) const;
    void start_node(Node& node);
    void crash_node(Node& node);
    void deliver(Node& node, runtime::DriverInput input);
    void after_step(Node& node);
    void crash_if_due();
    void run_for(std::int64_t duration_ns);

    const std::shared_ptr<const events::ClusterShape> m_shape;
    mutable std::mutex m_mutex;
    simulation::Scheduler m_scheduler;
    base::Prng m_prng;
    simulation::Network m_network;
    simulation::Endpoint m_endpoint{m_network};
    runtime::FaultBox m_faults;
    const std::unique_ptr<Clock> m_clock;
    std::map<base::NodeId, std::unique_ptr<Node>> m_nodes;
    operators::HubSource* m_hub = nullptr;
    std::set<base::NodeId> m_to_crash;
    std::size_t m_steps_to_crash = 0;
    std::vector<events::Event> m_events;           // not published yet
    std::vector<std::function<void()>> m_answers;  // given after those events are published
    std::atomic<std::int64_t> m_published_ns;
};

}  // namespace indoubt::tests
