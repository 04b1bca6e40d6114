// SPDX-License-Identifier: GPL-3.0-or-later
// Queries for history that is no longer in the view, answered from the nodes' logs through their indexes. These calls may wait for a disk;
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
    // A query waits up to `index_wait_ms` for indexes that are behind, and then reports which logs it could not search.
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

// Returns a point in time up to which the logs of these nodes are consistent (cut.cpp).
base::Result<std::int64_t> cut_of(const Members& members, const HostClock& clock);

}  // namespace indoubt::cluster
