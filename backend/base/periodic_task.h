// SPDX-License-Identifier: GPL-3.0-or-later
// Background work that runs at an interval, on request, or both. Runs never overlap, and the interval counts from the end of a run.
// Declare the task after the members that its work uses, so that it stops before they are destroyed. Thread-safe.
#pragma once
#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/clock.h"

namespace indoubt::base {

class PeriodicTask {
  public:
    static constexpr std::optional<Clock::Duration> on_request = std::nullopt;

    // Nothing runs before the first call of start() or wake().
    PeriodicTask(Clock& clock, const std::string& name, std::optional<Clock::Duration> interval, std::function<void()> work)
        : m_clock(clock), m_interval(interval), m_timer(clock.make_timer(name, [this, run = std::move(work)] {
              run();
              start();
          })) {}
    ~PeriodicTask() { stop(); }
    PeriodicTask(const PeriodicTask&) = delete;
    PeriodicTask& operator=(const PeriodicTask&) = delete;

    // Schedules a run after one interval.
    void start() {
        if (m_interval) wake(*m_interval);
    }
    // Schedules a run after `delay`, unless one is due earlier. A run that is in progress does not count.
    void wake(Clock::Duration delay = {}) { m_timer->request(m_clock.now() + delay); }
    // Waits for a run in progress and prevents further ones. Only the owner calls it.
    void stop() {
        m_stopping = true;
        m_timer->stop();
    }
    // Long work polls this in order to end early.
    bool stopping() const { return m_stopping; }

  private:
    Clock& m_clock;
    const std::optional<Clock::Duration> m_interval;
    std::atomic<bool> m_stopping = false;
    const std::unique_ptr<Clock::Timer> m_timer;
};

}  // namespace indoubt::base
