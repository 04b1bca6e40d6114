// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/explore/helper_thread.h"

#include <pthread.h>

namespace indoubt::simulation::explore {

SecondCore::~SecondCore() {
    if (!m_thread.joinable()) return;
    {
        const std::lock_guard lock(m_mutex);
        m_closed = true;
    }
    m_offered.notify_one();
    m_thread.join();
}

void SecondCore::share(std::size_t pieces, const std::function<void(std::size_t)>& work) {
    if (pieces == 0) return;
    if (pieces == 1) return work(0);
    if (!m_thread.joinable()) m_thread = std::thread([this] { help(); });
    std::unique_lock lock(m_mutex);
    m_work = &work;
    m_first = 0;
    m_end = pieces;
    m_offered.notify_one();
    while (m_first < m_end) {
        const std::size_t piece = m_first++;
        lock.unlock();
        work(piece);
        lock.lock();
    }
    m_done.wait(lock, [this] { return !m_helping; });
}

void SecondCore::help() {
    pthread_setname_np(pthread_self(), "explore-help");
    std::unique_lock lock(m_mutex);
    for (;;) {
        m_offered.wait(lock, [this] { return m_closed || m_first < m_end; });
        if (m_closed) return;
        const std::size_t piece = --m_end;
        m_helping = true;
        lock.unlock();
        (*m_work)(piece);
        lock.lock();
        m_helping = false;
        m_done.notify_one();
    }
}

}  // namespace indoubt::simulation::explore
