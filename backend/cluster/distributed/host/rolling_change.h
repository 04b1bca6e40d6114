// SPDX-License-Identifier: GPL-3.0-or-later
// Adds banks and hosts while payments go on (`cluster apply --live`). A running process never changes its shape. Instead, the primary
// publishes the new cluster file in etcd, and each host stores it. The hosts then restart in the reverse order of the file, each when
// those after it run the new file and all are steady. This needs no lock, and a failure halts the change. A new host joins last.
#pragma once
#include <memory>
#include <mutex>
#include <vector>

#include "cluster/distributed/host/peer_probe.h"
#include "net/etcd/coordination.h"

namespace indoubt::cluster {

class RollingChange {
  public:
    using Peers = std::vector<std::unique_ptr<PeerProbe>>;

    // `file` is the one with which this process runs. `was_published`: it has restarted for that file.
    RollingChange(const hosts::ClusterFile& file, const hosts::HostEntry& own, const Peers& peers, bool was_published)
        : m_file(file), m_own(own), m_peers(peers), m_published(was_published ? file.json() : "") {}

    // These two are called regularly, each by one thread. The second returns true when it is this host's turn to restart.
    void check_joining();
    bool follow(etcd::Coordination& etcd, const KnownWrites& known, bool is_steady);

    // Any thread.
    // Refuses while another file is pending, because hosts tell files apart only by their generation. `audit` can still prevent it.
    base::Result<> publish(etcd::Coordination& etcd, const std::string& text, const std::function<base::Result<>()>& audit);
    bool is_joining() const { return m_joining; }
    bool all_have_same_file() const;
    Text waits_for() const;

  private:
    void set_waits_for(Text what);
    base::Result<> store(const std::string& text);
    void keep_published(etcd::Coordination& etcd, const etcd::State& state, const KnownWrites& known, std::uint64_t generation);
    Text awaited_host(std::uint64_t generation, bool is_steady) const;

    const hosts::ClusterFile& m_file;
    const hosts::HostEntry& m_own;
    const Peers& m_peers;
    std::mutex m_publish_mutex;  // guards the next two
    std::string m_published;     // as last seen in etcd, until the change is complete
    std::string m_stored;        // in the host's folder
    std::atomic<bool> m_joining = false;
    mutable std::mutex m_mutex;
    Text m_waits_for;
};

}  // namespace indoubt::cluster
