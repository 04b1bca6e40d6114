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

// A call counts as running until the last copy of this is gone. It may outlive the CallLimits.
using CallSlot = std::shared_ptr<const void>;

class CallLimits {
  public:
    static constexpr int running_max = 16;
    static constexpr int polling_max = 2;  // of those, the calls that may wait for events

    explicit CallLimits(const base::Clock& clock) : m_clock(clock) {}
    // An application may make the calls of one second in a burst. A call that is refused does not count.
    base::Result<CallSlot> enter(const rpcs::Application& application, bool polls);

  private:
    struct Usage;

    const base::Clock& m_clock;
    std::mutex m_mutex;
    std::map<std::string, std::shared_ptr<Usage>, std::less<>> m_usage;  // by application
};

}  // namespace indoubt::operators
