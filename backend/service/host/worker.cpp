// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/worker.h"

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>

#include <list>
#include <thread>

namespace indoubt::operators {

// A new thread inherits the priority and signal mask of its creator. So callers of Worker::run() never create one: the pool's last spare
// thread starts another before it takes a queue.
class Worker::Pool {
  public:
    static std::shared_ptr<Pool> shared() {
        static std::mutex mutex;
        static std::weak_ptr<Pool> current;
        const std::lock_guard lock(mutex);
        auto pool = current.lock();
        if (!pool) current = pool = std::make_shared<Pool>();
        return pool;
    }

    Pool() {
        const std::lock_guard lock(m_mutex);
        add_thread();
    }

    // Every Worker has stopped by now, so the list of threads no longer changes.
    ~Pool() {
        std::unique_lock lock(m_mutex);
        m_stopping = true;
        lock.unlock();
        m_ready.notify_all();
        for (auto& thread : m_threads) thread.join();
        if (m_retired.joinable()) m_retired.join();
    }

    void serve(Worker& worker) {
        std::unique_lock lock(m_mutex);
        m_waiting.push_back(&worker);
        lock.unlock();
        m_ready.notify_one();
    }

  private:
    void add_thread() {
        ++m_spare;
        const auto self = m_threads.emplace(m_threads.end());
        *self = std::thread([this, self] { loop(self); });
    }

    void loop(std::list<std::thread>::iterator self) {
        const auto scheduling = [] { return std::pair(getpriority(PRIO_PROCESS, 0), sched_getscheduler(0)); };
        const auto normal = scheduling();
        std::unique_lock lock(m_mutex);
        for (;; ++m_spare) {
            m_ready.wait(lock, [this] { return m_stopping || !m_waiting.empty(); });
            if (m_stopping) return;
            Worker* worker = m_waiting.front();
            m_waiting.pop_front();
            if (--m_spare == 0) add_thread();
            lock.unlock();
            worker->drain();
            const bool lowered = scheduling() != normal;
            lock.lock();
            if (lowered && !m_stopping) break;
        }
        // A job has lowered this thread's priority, which an unprivileged process cannot raise again.
        if (m_retired.joinable()) m_retired.join();
        m_retired = std::move(*self);
        m_threads.erase(self);
    }

    std::mutex m_mutex;
    std::condition_variable m_ready;
    std::deque<Worker*> m_waiting;
    std::list<std::thread> m_threads;
    std::thread m_retired;
    int m_spare = 0;
    bool m_stopping = false;
};

Worker::Worker(const std::string& name, int concurrency) : m_pool(Pool::shared()), m_name(name.substr(0, 15)), m_concurrency(concurrency) {}

Worker::~Worker() { stop(); }

bool Worker::run(std::function<void()> job) {
    const std::lock_guard lock(m_mutex);
    if (m_stopping) return false;
    m_jobs.push_back(std::move(job));
    if (m_running < m_concurrency) {
        ++m_running;
        m_pool->serve(*this);
    }
    return true;
}

void Worker::stop() {
    std::unique_lock lock(m_mutex);
    m_stopping = true;
    m_drained.wait(lock, [this] { return m_running == 0; });
}

void Worker::drain() {
    pthread_setname_np(pthread_self(), m_name.c_str());
    std::unique_lock lock(m_mutex);
    while (!m_jobs.empty()) {
        std::function<void()> job = std::move(m_jobs.front());
        m_jobs.pop_front();
        lock.unlock();
        job();
        job = nullptr;  // Its captures may call run() when they are destroyed.
        lock.lock();
    }
    --m_running;
    m_drained.notify_all();
}

}  // namespace indoubt::operators
