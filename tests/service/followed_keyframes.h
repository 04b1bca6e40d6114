// SPDX-License-Identifier: GPL-3.0-or-later
// Keyframes with a follower of their own, which writes no read model.
#pragma once
#include <chrono>
#include <string>
#include <utility>

#include "service/history/follower.h"

namespace indoubt::tests {

class FollowedKeyframes : public operators::Keyframes {
  public:
    FollowedKeyframes(operators::Host& host, std::string path, operators::KeyframeSettings settings = {})
        : Keyframes(host, std::move(path), settings), m_logs(host), m_behind_ns(settings.behind_ns), m_follower(host, *this, {}) {}

    void stop() { m_follower.stop(); }
    // Returns true once the keyframes cover all durable records.
    bool catch_up(std::int64_t most_ms) {
        const std::int64_t wanted = m_logs.now_ns() - m_behind_ns;
        const auto reached = [&](const operators::FollowerStatus&) { return known().hlc >= wanted; };
        return reached(m_follower.wait(reached, std::chrono::steady_clock::now() + std::chrono::milliseconds(most_ms)));
    }

  private:
    operators::Host& m_logs;
    const std::int64_t m_behind_ns;
    operators::Follower m_follower;
};

}  // namespace indoubt::tests
