// SPDX-License-Identifier: GPL-3.0-or-later
// Decides which nodes of another host seem to be down. A wrong report is safe, but it can fence a coordinator and abort its payments.
// What this host knows of a probe or a lease may date from before a start, so a host or a node that has just started gets a grace period.
#pragma once
#include <map>

#include "cluster/distributed/host/peer_probe.h"

namespace indoubt::cluster {

class FailureDetector {
  public:
    // `unused`: the protocol does not depend on etcd. `unknown`: this host cannot read etcd.
    enum class Lease : std::uint8_t { unused, unknown, held, missing };
    struct Evidence {
        std::int64_t now_ns = 0;  // uptime
        std::optional<PeerProbe::Answer> answer = {};
        Lease lease = Lease::unused;
        std::map<base::NodeId, base::Incarnation> links = {};  // The latest incarnations to which this host's nodes have connected.
    };

    // Returns those of the other host's `nodes` that seem to be down.
    std::vector<base::NodeId> observe(std::vector<base::NodeId> nodes, const Evidence& evidence);

  private:
    bool host_has_failed(const Evidence& evidence);
    bool has_just_started(base::NodeId node, const Evidence& evidence);

    struct Start {
        base::Incarnation incarnation = 0;
        std::int64_t noticed_ns = 0;
    };
    std::map<base::NodeId, Start> m_starts;
    std::optional<std::int64_t> m_answers_without_lease_since_ns;
};

}  // namespace indoubt::cluster
