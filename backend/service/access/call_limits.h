// SPDX-License-Identifier: GPL-3.0-or-later
// Limits the calls of each application at this gateway, so that one cannot starve the others. Quick and thread-safe.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "rpcs/applications.h"

namespace indoubt::operators {

// A call counts as running until the last copy of this is gone. It may outlive the CallLimits. A Submit drops it when it begins to wait
// for a bank, because BankGate bounds those calls.
using CallSlot = std::shared_ptr<const void>;

class CallLimits {
  public:
    static constexpr int running_max = 16;
    static constexpr int polling_max = 2;  // of those, the calls that may wait for events
    // The calls that a restart or a failover has delayed arrive all at once, so this many are exempt from the limits. That covers ten
    // seconds at the default rate. The allowance is never refilled, because a client can claim a delay, and because the next restart or
    // failover creates a new CallLimits.
    static constexpr int delayed_max = 1024;

    explicit CallLimits(const base::Clock& clock) : m_clock(clock) {}
    // An application may make the calls of one second in a burst. A call that is refused does not count.
    base::Result<CallSlot> enter(const rpcs::Application& application, bool polls, bool delayed);

  private:
    struct Usage;

    const base::Clock& m_clock;
    std::mutex m_mutex;
    std::map<std::string, std::shared_ptr<Usage>, std::less<>> m_usage;  // by application
};

}  // namespace indoubt::operators
