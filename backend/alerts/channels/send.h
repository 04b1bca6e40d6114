// SPDX-License-Identifier: GPL-3.0-or-later
// Sends one message on one channel, without retries. Each function blocks for a bounded time, and those that take `stop` return soon after
// it is set. An error says what the operator can do. Any thread.
#pragma once
#include <atomic>
#include <chrono>

#include "alerts/channels/message.h"
#include "alerts/rules/rule.h"
#include "base/result.h"

namespace indoubt::channels {

inline constexpr int answer_most_s = 10;
inline constexpr std::chrono::seconds retry_after_max = std::chrono::hours(1);  // A wrong header must not suppress alerts for days.

struct Attempt {
    base::Result<> result;
    std::chrono::seconds retry_after{0};  // The server wants no request for this long.
    Text warning = {};                    // about a success that was only partial
};

// Only a 2xx status is a success, and redirects are not followed.
Attempt post(const std::string& address, const std::string& json, const std::atomic<bool>& stop);
// Adds the path of Alertmanager's API to a URL that has no path.
std::string alertmanager_url(const std::string& address);
// Passes the mail to the first `sendmail` in PATH. Success means that it was accepted, not that it was delivered. After a failure, the
// program's whole process group is killed.
base::Result<> mail(const std::vector<std::string>& to, const Message& message, const std::atomic<bool>& stop,
                    const std::string& from = {});
// Passes the mail to the SMTP server of the settings, without starting a process.
Attempt send_smtp(const rules::ChannelSettings& settings, const Message& message, const std::atomic<bool>& stop);
// Uses the SMTP server if one is set, and sendmail otherwise.
Attempt send_mail(const rules::ChannelSettings& settings, const Message& message, const std::atomic<bool>& stop);
// Calls org.freedesktop.Notifications on the session bus of the user who runs this process.
base::Result<> notify_desktop(const Message& message);

}  // namespace indoubt::channels
