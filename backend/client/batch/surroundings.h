// SPDX-License-Identifier: GPL-3.0-or-later
// The state of the nodes, which the advisor needs in addition to the payment itself. Any thread.
#pragma once
#include <chrono>
#include <cstdint>
#include <mutex>
#include <vector>

#include "client/api/replies.h"
#include "view/fold/causes/why.h"
#include "view/fold/view.h"

namespace indoubt::batch {

inline constexpr std::uint64_t beside_most = 100'000;  // newest events searched for what happened to nodes

// Reads the events of a payment, and sets `info` to node states that can be combined with them in known_of().
base::Result<std::vector<events::Event>> read_timeline(client::OperatorClient& client, const base::Xid& xid, client::ClusterInfo& info,
                                                       client::Coverages& coverage);

// Builds a view with the standard fold from a payment's events (if any), those of its continuations, the node events and the current node
// states.
view::View known_of(client::OperatorClient& client, std::vector<events::Event> events, const client::ClusterInfo& info);

// Finds what blocks these payments: cut links and nodes that are down or unreachable, with start times where relevant.
view::Broken broken_around(client::OperatorClient& client, const client::Coverages& coverage,
                           const std::vector<view::TransactionPtr>& payments);

// The view of known_of() for long-running work. It refreshes the node states every half second, because a node may fail or return
// meanwhile.
class Surroundings {
  public:
    static base::Result<view::View> read(client::OperatorClient& client);
    explicit Surroundings(view::View known) : m_known(std::move(known)), m_asked(Clock::now()) {}
    view::View now(client::OperatorClient& client);

  private:
    using Clock = std::chrono::steady_clock;
    std::mutex m_mutex;
    view::View m_known;
    Clock::time_point m_asked;
};

}  // namespace indoubt::batch
