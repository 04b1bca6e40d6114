// SPDX-License-Identifier: GPL-3.0-or-later
// One turn of a thread that works on many things at once. What would wake another thread waits for the end of the turn and happens once.
// Else that thread wakes up for the first record or answer, and has to write a second time for all the others.
//
// Within a turn a thread must not wait for what it has put off.
#pragma once
#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace indoubt::base {

class Turn {
  public:
    Turn() : m_outer(std::exchange(current(), this)) {}
    Turn(const Turn&) = delete;
    Turn& operator=(const Turn&) = delete;
    ~Turn() {
        end();
        current() = m_outer;
    }

    // Does `job` at the end of this thread's turn, or now if it has none. Of several jobs for the same `whom` only the first is done.
    template <class Job>
    static void at_end(const void* whom, Job&& job) {
        Turn* turn = current();
        if (!turn) return job();
        if (std::none_of(turn->m_jobs.begin(), turn->m_jobs.end(), [whom](const auto& one) { return one.first == whom; }))
            turn->m_jobs.emplace_back(whom, std::forward<Job>(job));
    }

    // Does what was put off, in the order in which it came. The next turn begins.
    void end() {
        while (!m_jobs.empty())
            for (const auto& [whom, job] : std::exchange(m_jobs, {})) job();
    }

  private:
    static Turn*& current() {
        thread_local Turn* turn = nullptr;
        return turn;
    }

    Turn* m_outer;
    std::vector<std::pair<const void*, std::function<void()>>> m_jobs;
};

}  // namespace indoubt::base
