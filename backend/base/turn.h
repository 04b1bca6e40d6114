// SPDX-License-Identifier: GPL-3.0-or-later
// Batches wake-ups within one iteration (turn) of a thread's event loop. Work that would wake another thread is deferred to the end of the
// turn and done once. Otherwise that thread would wake for the first record or answer, and need a second write for the rest.
//
// Within a turn, a thread must not wait for work that it has deferred.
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

    // Runs `job` at the end of this thread's turn, or immediately outside a turn. Of several jobs for the same `whom`, only the first runs.
    template <class Job>
    static void at_end(const void* whom, Job&& job) {
        Turn* turn = current();
        if (!turn) return job();
        if (std::none_of(turn->m_jobs.begin(), turn->m_jobs.end(), [whom](const auto& one) { return one.first == whom; }))
            turn->m_jobs.emplace_back(whom, std::forward<Job>(job));
    }

    // Runs the deferred jobs in order, and begins the next turn.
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
