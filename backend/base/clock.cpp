// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/clock.h"

#include <pthread.h>

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace indoubt::base {
namespace {

class ThreadTimer final : public Clock::Timer {
  public:
    ThreadTimer(const std::string& name, std::function<void()> work)
        : m_work(std::move(work)), m_thread([this, thread_name = name.substr(0, 15)] {
              pthread_setname_np(pthread_self(), thread_name.c_str());
              loop();
          }) {}
    ~ThreadTimer() override { stop(); }

    void request(Clock::Time due) override {
        const std::lock_guard lock(m_mutex);
        if (m_due && *m_due <= due) return;
        m_due = due;
        m_changed.notify_one();
    }

    void stop() override {
        {
            const std::lock_guard lock(m_mutex);
            m_stopping = true;
        }
        m_changed.notify_one();
        if (m_thread.joinable()) m_thread.join();
    }

  private:
    void loop() {
        std::unique_lock lock(m_mutex);
        while (!m_stopping) {
            if (!m_due) {
                m_changed.wait(lock);
            } else if (const Clock::Time due = *m_due; std::chrono::steady_clock::now() < due) {
                m_changed.wait_until(lock, due);
            } else {
                m_due.reset();
                lock.unlock();
                m_work();
                lock.lock();
            }
        }
    }

    const std::function<void()> m_work;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::optional<Clock::Time> m_due;
    bool m_stopping = false;
    std::thread m_thread;
};

class RealClock final : public Clock {
  public:
    Time now() const override { return std::chrono::steady_clock::now(); }
    void sleep_for(Duration duration) override { std::this_thread::sleep_for(duration); }
    std::unique_ptr<Timer> make_timer(const std::string& name, std::function<void()> work) override {
        return std::make_unique<ThreadTimer>(name, std::move(work));
    }
};

}  // namespace

Clock& real_clock() {
    static auto* const clock = new RealClock;  // Never destroyed: threads may still read it while the process exits.
    return *clock;
}

}  // namespace indoubt::base
