// SPDX-License-Identifier: GPL-3.0-or-later
// Sends one message on one way, once. Each waits for its other end, at most so long, and gives up soon after `stop` is set. An error says
// what a person can do about it. Any thread.
#pragma once
#include <atomic>

#include "alerts/channels/message.h"
#include "alerts/rules/rule.h"
#include "base/result.h"

namespace indoubt::channels {

inline constexpr int answer_most_s = 10;

// POST of as_json(); an answer of 2xx is one. It follows no redirect.
base::Result<> post(const std::string& address, const Message& message, const std::atomic<bool>& stop);
// To the program `sendmail` of this system, first in PATH: whether a mail arrives, only that system knows.
base::Result<> mail(const std::vector<std::string>& to, const Message& message, const std::atomic<bool>& stop);
// To org.freedesktop.Notifications on the session bus of whoever runs this process.
base::Result<> notify_desktop(const Message& message);

}  // namespace indoubt::channels
