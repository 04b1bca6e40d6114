// SPDX-License-Identifier: GPL-3.0-or-later
// A thread that shares pieces of work with its owner. The owner never waits for it to wake up: on a busy machine the owner does all pieces
// itself. Each piece writes to its own output, so the result does not depend on which thread ran it.
#pragma once
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace indoubt::simulation::explore {

class SecondCore {
  public:
    ~SecondCore();

    // Calls `work` once for each number below `pieces`, and returns when all are done. The caller takes them from the first on, and always
    // takes the first. The helper takes them from the last on.
    void share(std::size_t pieces, const std::function<void(std::size_t)>& work);

  private:
    void help();

    std::mutex m_mutex;
    std::condition_variable m_offered, m_done;
    const std::function<void(std::size_t)>* m_work = nullptr;
    std::size_t m_first = 0, m_end = 0;  // pieces that neither thread has taken
    bool m_helping = false, m_closed = false;
    std::thread m_thread;  // starts with the first work that can be shared
};

}  // namespace indoubt::simulation::explore
