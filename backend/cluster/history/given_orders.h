// SPDX-License-Identifier: GPL-3.0-or-later
// Who did what, when and why, from the logs of the nodes that are up: their orders, newest first. A thread of its own follows the logs
// (storage/history/order_index.h); a question reads on itself where that is a little behind, and says where it is more.
#pragma once
#include <functional>
#include <mutex>
#include <optional>

#include "base/periodic_task.h"
#include "cluster/history/awaited_past.h"
#include "cluster/node/members.h"
#include "service/host/host.h"
#include "storage/history/order_index.h"

namespace indoubt::cluster {

class GivenOrders {
  public:
    GivenOrders(const Members& members, std::string file) : m_members(members), m_file(std::move(file)) {}
    // What is due when the index has every order, on its thread; false: it is due again later, and when a node is back. Before start().
    void once_all_known(std::function<bool(const SaidPlaces&)> due) { m_due = std::move(due); }
    void start();  // once the nodes run
    void stop() { m_task.stop(); }

    operators::Host::Orders newest(const events::Position& before, std::int64_t from_hlc, std::size_t most);

  private:
    void run();
    base::Result<storage::OrderIndex*> index();  // m_mutex
    bool do_what_is_due();
    // One step in each log that is up; true: there is more to read.
    bool follow_all();
    base::Result<storage::OrderIndex::Known> follow(Life& life, base::NodeId node, std::size_t most);  // m_mutex

    const Members& m_members;
    const std::string m_file;
    std::mutex m_mutex;
    std::optional<storage::OrderIndex> m_index;    // m_mutex
    std::function<bool(const SaidPlaces&)> m_due;  // none: nothing is
    std::size_t m_up = 0;                          // nodes whose logs were followed last; its thread
    base::Clock::Time m_due_at;                    // when m_due is tried next
    base::Clock::Duration m_again{};               // the pause after that attempt
    base::PeriodicTask m_task{base::real_clock(), "orders", base::PeriodicTask::on_request, [this] { run(); }};
};

}  // namespace indoubt::cluster
