// SPDX-License-Identifier: GPL-3.0-or-later
// Lowers the scheduling priority of background threads, such as those that fold events or build indexes. With few cores, a node could
// otherwise wait milliseconds for such a thread even while another core is idle, because the kernel rebalances only at its next tick.
#pragma once
#include <chrono>

namespace indoubt::base {

// Stops the calling thread from preempting other threads when it wakes up. Has no effect if the kernel rejects the request.
void give_way(int niceness = 0);

// Call this between work items of a few microseconds. It occasionally yields the processor, and returns the time spent yielding. It does
// nothing on a thread that has not called give_way().
std::chrono::nanoseconds let_others_pass();

// The budget for yielding: six times the thread's working time, plus a little after each sleep. The limit ensures progress on a processor
// that is never idle.
class Patience {
  public:
    static constexpr std::chrono::nanoseconds most = std::chrono::milliseconds(20), piece_most = std::chrono::milliseconds(1);
    void worked(std::chrono::nanoseconds time);  // capped at `piece_most`, because a longer interval includes sleep
    void waited(std::chrono::nanoseconds time);
    bool left() const { return m_left.count() > 0; }

  private:
    std::chrono::nanoseconds m_left = most;
};

}  // namespace indoubt::base
