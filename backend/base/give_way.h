// SPDX-License-Identifier: GPL-3.0-or-later
// For a thread that works behind the payments, such as one that folds or indexes what they have done. On a machine with few cores a node
// would else wait behind it for milliseconds, even while another core is idle: the system looks at that only at its next tick.
#pragma once
#include <chrono>

namespace indoubt::base {

// From now on this thread takes the processor from nobody when it wakes up. Where the system refuses, nothing changes.
void give_way(int niceness = 0);

// Between two pieces of work of a few microseconds: now and then whoever waits for this processor gets it. Returns how long that took. Does
// nothing on a thread that does not give way.
std::chrono::nanoseconds let_others_pass();

// How much a thread may wait for others: six times as long as it works, and a little after each sleep. So it still gets on where the
// processor is never free.
class Patience {
  public:
    static constexpr std::chrono::nanoseconds most = std::chrono::milliseconds(20), piece_most = std::chrono::milliseconds(1);
    void worked(std::chrono::nanoseconds time);  // counts up to `piece_most`: what is longer had sleep in it
    void waited(std::chrono::nanoseconds time);
    bool left() const { return m_left.count() > 0; }

  private:
    std::chrono::nanoseconds m_left = most;
};

}  // namespace indoubt::base
