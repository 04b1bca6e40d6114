// SPDX-License-Identifier: GPL-3.0-or-later
// The port for monotonic time and timers. Tests replace it with a clock that they advance (tests/support/fake_clock.h). It measures
// intervals only; dates and the ages of events come from the host's UTC time. Thread-safe.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <string>

namespace indoubt::base {

class Clock {
  public:
    using Duration = std::chrono::steady_clock::duration;
    using Time = std::chrono::steady_clock::time_point;

    // Runs one function, never twice at once. Use it through PeriodicTask.
    class Timer {
      public:
        virtual ~Timer() = default;
        // Requests a run at `due`, unless an earlier one is pending. A run clears the request when it begins.
        virtual void request(Time due) = 0;
        // Waits for a run in progress and prevents further ones. The function itself must not call it.
        virtual void stop() = 0;
    };

    virtual ~Clock() = default;
    // To block until a Time, call wait_for(time - now()). wait_until() would compare it with the real clock.
    virtual Time now() const = 0;
    virtual void sleep_for(Duration duration) = 0;
    virtual std::unique_ptr<Timer> make_timer(const std::string& name, std::function<void()> work) = 0;
};

// The operating system's monotonic clock. Each timer has a thread with its name, so work that blocks delays no other timer.
Clock& real_clock();

}  // namespace indoubt::base
