// SPDX-License-Identifier: GPL-3.0-or-later
// Fault rules on several hosts. The hosts hold the rules, so these survive a change of gateway and end with their host's process.
// Any thread; add() and clear() block.
#pragma once

#include "cluster/control/audit.h"
#include "cluster/distributed/gateway/remote_host.h"

namespace indoubt::cluster {

using RemoteHosts = std::vector<std::unique_ptr<RemoteHost>>;

class RemoteFaults {
  public:
    RemoteFaults(const Roster& roster, const RemoteHosts& hosts, const Audit& audit, operators::Hub& hub, const HostClock& clock)
        : m_roster(roster), m_hosts(hosts), m_audit(audit), m_hub(hub), m_source(hub.add_source()), m_clock(clock) {}

    base::Result<view::FaultFacts> add(const std::string& text, const events::OperatorNote& note);
    base::Result<std::size_t> clear(std::optional<std::uint64_t> id, const events::OperatorNote& note);
    std::vector<view::FaultFacts> list() const;
    // Publishes the rules that have come or gone, and disarms a rule at the other hosts once it has fired as often as it should.
    void refresh();

  private:
    const Roster& m_roster;
    const RemoteHosts& m_hosts;
    const Audit& m_audit;
    operators::Hub& m_hub;
    operators::HubSource& m_source;
    const HostClock& m_clock;
    std::mutex m_change_mutex, m_publish_mutex;
    std::uint64_t m_last_id = 0;                       // m_change_mutex
    std::map<std::uint64_t, std::string> m_published;  // m_publish_mutex
};

}  // namespace indoubt::cluster
