// SPDX-License-Identifier: GPL-3.0-or-later
// The thread that follows the nodes' logs and writes the read model and the keyframes. It never postpones work: if
// it cannot keep up, it reports an overload, which slows admission. Any thread.
#pragma once
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <limits>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "service/history/keyframes.h"
#include "service/history/row_follower.h"

namespace indoubt::operators {

class Follower {
  public:
    // `path`: of the read model; if it is empty, only keyframes are written.
    Follower(Host& host, Keyframes& keyframes, const std::string& path);
    ~Follower() { stop(); }
    Follower(const Follower&) = delete;
    Follower& operator=(const Follower&) = delete;
    void stop();

    FollowerStatus status() const;
    // Hurries the thread until `enough` accepts the status, the thread stops or the deadline passes. `enough` is also called in between.
    FollowerStatus wait(const std::function<bool(const FollowerStatus&)>& enough, std::chrono::steady_clock::time_point deadline);
    void rebuild(std::uint64_t generation);  // the file of this generation is damaged

    std::optional<std::int64_t> lag_ns() const;  // the age of the oldest record that it has not read; empty if that is unknown
    // It or the hub is working, but records arrive faster. A stall or a rebuild is no overload, and neither is gaining ground after them.
    bool overloaded() const;

  private:
    using Clock = std::chrono::steady_clock;

    void run();
    void judge_load(RowFollower::Step step, std::int64_t read_before_hlc, Clock::time_point began);
    void events_arrived();
    RowFollower::Step follow_rows(std::uint64_t most, bool yields);
    void invalidate();

    Host& m_host;
    Keyframes& m_keyframes;
    std::optional<RowFollower> m_rows;  // used only by the thread
    mutable std::mutex m_mutex;
    std::condition_variable m_progressed, m_wanted;
    FollowerStatus m_status;
    Clock::time_point m_hurried_until, m_last_events;
    std::atomic<Clock::time_point> m_overloaded_from{};
    std::int64_t m_active_since_hlc = 0;  // when events last ended an idle period
    std::uint64_t m_listener = 0;
    std::int64_t m_excused_lag_ns = std::numeric_limits<std::int64_t>::max();  // what is left of the lag from a start, a stall or a rebuild
    bool m_idle = false;
    int m_waiters = 0;
    bool m_woken = false, m_stopping = false, m_damaged = false;
    std::thread m_thread;
};

}  // namespace indoubt::operators
