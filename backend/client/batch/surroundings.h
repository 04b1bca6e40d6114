// SPDX-License-Identifier: GPL-3.0-or-later
// How it is with the nodes: what the advice has to know beside the payment itself. Any thread.
#pragma once
#include <chrono>
#include <cstdint>
#include <mutex>
#include <vector>

#include "client/api/operator_client.h"
#include "view/fold/causes/why.h"

namespace indoubt::batch {

inline constexpr std::uint64_t beside_most = 100'000;  // newest events searched for what happened to nodes

// Reads the events of a payment, and sets `info` to node states that can be combined with them in known_of().
base::Result<std::vector<events::Event>> read_timeline(client::OperatorClient& client, const base::Xid& xid, client::ClusterInfo& info,
                                                       client::Coverages& coverage);

// The fold that everybody uses, over these events of a payment (or none), those of what continues it, those of the nodes, and how each
// node is now.
view::View known_of(client::OperatorClient& client, std::vector<events::Event> events, const client::ClusterInfo& info);

// What keeps these payments waiting: links that are cut, and who is away or was not reached, since when as far as that matters.
view::Broken broken_around(client::OperatorClient& client, const client::Coverages& coverage,
                           const std::vector<view::TransactionPtr>& payments);

// The view of known_of() for work that lasts: the nodes are asked again every half second, for one may go down or return meanwhile.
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
