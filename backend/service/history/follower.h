// SPDX-License-Identifier: GPL-3.0-or-later
// The thread that follows the nodes' logs and writes the read model and the keyframes. While the cluster is busy it uses a small share of
// one processor. It runs at full speed when the cluster is idle or a query needs it. Any thread.
#pragma once
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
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

  private:
    void run();
    RowFollower::Step follow_rows(std::uint64_t most, bool yields);
    void invalidate();

    Keyframes& m_keyframes;
    std::optional<RowFollower> m_rows;  // used only by the thread
    mutable std::mutex m_mutex;
    std::condition_variable m_progressed, m_wanted;
    FollowerStatus m_status;
    std::chrono::steady_clock::time_point m_hurried_until;
    int m_waiters = 0;
    bool m_woken = false, m_stopping = false, m_damaged = false;
    std::thread m_thread;
};

}  // namespace indoubt::operators
