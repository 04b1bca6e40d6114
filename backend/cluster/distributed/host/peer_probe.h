// SPDX-License-Identifier: GPL-3.0-or-later
// Asks another host twice a second for its time, the state of its nodes and the writes that it knows of. Any thread.
#pragma once

#include "base/periodic_task.h"
#include "cluster/distributed/host/terms.h"
#include "cluster/distributed/host/write_history.h"
#include "net/hosts/cluster_file.h"
#include "net/transport/host_stream.h"

namespace indoubt::cluster {

class PeerProbe {
  public:
    PeerProbe(const hosts::ClusterFile& file, const hosts::HostEntry& host, Terms& terms, WriteHistory& writes);
    void start();  // returns after the first attempt

    struct Answer {
        std::int64_t received_ns = 0;  // uptime
        std::int64_t clock_ns = 0;     // as in ClockGuard::compare()
        std::vector<view::NodeFacts> nodes = {};
        std::uint64_t generation = 0, hosts = 0;  // as in ProbeReply
        bool joining = false, steady = false;
    };
    std::optional<Answer> answer() const;  // nothing if the host has been silent for three seconds
    const hosts::HostEntry& host() const { return m_host; }

  private:
    void ask();

    const hosts::HostEntry& m_host;
    const security::TlsTarget m_tls;
    Terms& m_terms;
    WriteHistory& m_writes;
    std::unique_ptr<transport::HostClient> m_client;
    mutable std::mutex m_mutex;
    std::optional<Answer> m_answer;
    base::PeriodicTask m_task{base::real_clock(), "host-probe", std::chrono::milliseconds(500), [this] { ask(); }};
};

inline constexpr std::int64_t silence_max_ns = 3'000'000'000;

}  // namespace indoubt::cluster
