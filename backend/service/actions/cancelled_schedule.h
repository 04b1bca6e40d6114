// SPDX-License-Identifier: GPL-3.0-or-later
// Removes cancelled payments from the schedule. They cannot be paid meanwhile, so this may wait for a coordinator that is down.
#pragma once
#include <set>
#include <string_view>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

// The rows of the schedule. Those that are only waiting for their withdrawal are shown as withdrawn.
std::vector<view::ScheduledRow> schedule_with_cancellations(const Host& host, const view::View& view);

// Withdraws the cancelled payments with these keys, or all if there are none. Returns true if none was waiting. It blocks.
bool withdraw_cancelled(Host& host, const std::set<std::string_view>& keys = {});

// Calls withdraw_cancelled() when there can be work: after a start, after a cancellation, and until nothing is left. One thread at a time.
class ScheduleSweeper {
  public:
    explicit ScheduleSweeper(Host& host) : m_host(host) {}
    void run();

  private:
    Host& m_host;
    std::uint64_t m_swept_version = 0;
};

}  // namespace indoubt::operators
