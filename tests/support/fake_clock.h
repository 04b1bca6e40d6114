// SPDX-License-Identifier: GPL-3.0-or-later
// A clock that moves only when a test advances it. Timers have no threads: advance() runs them on the calling thread, in the order of
// their due times. One thread advances the clock; any thread may read it and request runs.
#pragma once
#include <algorithm>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"

namespace indoubt::tests {

class FakeClock final : public base::Clock {
  public:
    // `on_step` receives every step of the time, so that a UTC clock can follow it. It must not call this clock.
    explicit FakeClock(std::function<void(Duration)> on_step = {}) : m_on_step(std::move(on_step)) {}

    // Returns when all work that is due within `duration` has run. Without a duration it runs what is due now.
    void advance(Duration duration = {}) {
        const std::lock_guard running(m_running);
        const Time end = now() + duration;
        while (const auto* work = take_next(end)) (*work)();
    }

    Time now() const override {
        const std::lock_guard lock(m_mutex);
        return m_now;
    }
    // Returns at once with the time moved forward. Timers that became due run in the next advance().
    void sleep_for(Duration duration) override {
        const std::lock_guard lock(m_mutex);
        move_to(m_now + duration);
    }
    std::unique_ptr<Timer> make_timer(const std::string&, std::function<void()> work) override {
        auto timer = std::make_unique<FakeTimer>(*this, std::move(work));
        const std::lock_guard lock(m_mutex);
        m_timers.push_back(timer.get());
        return timer;
    }

  private:
    struct FakeTimer final : Timer {
        FakeTimer(FakeClock& owner, std::function<void()> run) : clock(owner), work(std::move(run)) {}
        ~FakeTimer() override { stop(); }
        void request(Time time) override {
            const std::lock_guard lock(clock.m_mutex);
            due = std::min(due.value_or(time), time);
        }
        void stop() override {
            const std::lock_guard running(clock.m_running);
            const std::lock_guard lock(clock.m_mutex);
            std::erase(clock.m_timers, this);
        }

        FakeClock& clock;
        const std::function<void()> work;
        std::optional<Time> due;
    };

    // Moves the time to the first timer that is due by `end` and returns its work. If there is none, moves it to `end`.
    const std::function<void()>* take_next(Time end) {
        const std::lock_guard lock(m_mutex);
        FakeTimer* next = nullptr;
        for (FakeTimer* timer : m_timers)
            if (timer->due && *timer->due <= end && (!next || *timer->due < *next->due)) next = timer;
        move_to(next ? *std::exchange(next->due, std::nullopt) : end);
        return next ? &next->work : nullptr;
    }
    void move_to(Time time) {
        if (time <= m_now) return;
        if (m_on_step) m_on_step(time - m_now);
        m_now = time;
    }

    const std::function<void(Duration)> m_on_step;
    std::recursive_mutex m_running;  // held during advance()
    mutable std::mutex m_mutex;      // guards the time, the list and the due times
    Time m_now{std::chrono::hours(24)};
    std::vector<FakeTimer*> m_timers;
};

}  // namespace indoubt::tests
