// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's memory beyond its view: answered from the nodes' logs, through their indexes. These calls may wait for a disk;
// service/host/host.h says on which threads they run.
#pragma once
#include <span>
#include <string>
#include <vector>

#include "cluster/node/members.h"
#include "service/host/host.h"

namespace indoubt::cluster {

class LogQueries {
  public:
    using Past = operators::Host::Past;
    using Records = operators::Host::Records;
    // `index_wait_ms`: so long a question waits for indexes that are behind, then it says what it could not ask.
    LogQueries(const Roster& members, const HostClock& clock, std::int64_t index_wait_ms)
        : m_members(members), m_clock(clock), m_index_wait_ms(index_wait_ms) {}

    Past payment(const base::Xid& xid, bool wait) const;
    Past account(base::NodeId node, const std::string& account, std::size_t most, std::uint64_t below) const;
    base::Result<std::vector<std::string>> banks_named(base::NodeId node, const std::string& account) const;
    base::Result<std::vector<events::EarlierPayment>> paid_like(base::NodeId payer, std::span<const events::Likeness> rows) const;
    base::Result<Records> records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) const;

  private:
    const Roster& m_members;
    const HostClock& m_clock;
    const std::int64_t m_index_wait_ms;
};

// One moment up to which the logs of these nodes can be read as one: cut.cpp.
base::Result<std::int64_t> cut_of(const Members& members, const HostClock& clock);

}  // namespace indoubt::cluster
