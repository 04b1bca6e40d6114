// SPDX-License-Identifier: GPL-3.0-or-later
// The invariant of the event feed. It needs the disks and the balances, so it is not among the checkers of traces.
#pragma once
#include <functional>
#include <string>

#include "messaging/outbox/facts.h"
#include "verify/simulation/world.h"

namespace indoubt::simulation {

// The durable records of a world whose disks have `keeps_all` set.
class WorldLogs : public outbox::Logs {
  public:
    explicit WorldLogs(World& world) : m_world(world) {}
    std::vector<NodeId> nodes() override { return m_world.nodes(); }
    base::Result<std::uint64_t> durable_lsn(NodeId node) override { return m_world.disk(node).all().size(); }
    base::Result<outbox::Records> read(NodeId node, std::uint64_t from_lsn, std::size_t count) override;

  private:
    World& m_world;
};

struct FeedCheck {
    std::uint64_t seed = 0;
    std::uint64_t restart_one_in = 100;                            // how often a record is followed by a new reader at its position
    std::function<void(std::vector<outbox::Fact>&)> distort = {};  // tests only: a defect that the check must find
};

// Reads the feed of a world in which every payment has ended. Each committed payment that moves money must have exactly one
// payment.committed, with all of its legs, and no other payment may have one. The openings and the booked legs must add up to every
// balance of a built-in ledger. Returns the violation, or an empty string.
std::string check_feed(World& world, const FeedCheck& check);

}  // namespace indoubt::simulation
