// SPDX-License-Identifier: GPL-3.0-or-later
// Sends one message on one channel, without retries. Each function blocks for a bounded time, and those that take `stop` return soon after
// it is set. An error says what the operator can do. Any thread.
#pragma once
#include <atomic>

#include "alerts/channels/message.h"
#include "alerts/rules/rule.h"
#include "base/result.h"

namespace indoubt::channels {

inline constexpr int answer_most_s = 10;

// Posts as_json(). Only a 2xx status is a success, and redirects are not followed.
base::Result<> post(const std::string& address, const Message& message, const std::atomic<bool>& stop);
// Passes the mail to the first `sendmail` in PATH. Success means that it was accepted, not that it was delivered.
base::Result<> mail(const std::vector<std::string>& to, const Message& message, const std::atomic<bool>& stop);
// Calls org.freedesktop.Notifications on the session bus of the user who runs this process.
base::Result<> notify_desktop(const Message& message);

}  // namespace indoubt::channels
