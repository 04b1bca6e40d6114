// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/access/call_limits.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <utility>

#include "base/reason_code.h"
#include "base/text.h"

namespace indoubt::operators {

struct CallLimits::Usage {
    base::Clock::Time paid_until;  // Each call moves it on by one interval, and it may be at most a second ahead.
    std::atomic<int> running = 0, polling = 0;
    int delayed = 0;
};

static base::Error rate_limited(Text why) { return {base::ErrorCode::resource_exhausted, std::move(why), base::ReasonCode::rate_limited}; }

base::Result<CallSlot> CallLimits::enter(const rpcs::Application& application, bool polls, bool delayed) {
    constexpr base::Clock::Duration second = std::chrono::seconds(1);
    const std::lock_guard lock(m_mutex);
    const base::Clock::Time now = m_clock.now();
    std::shared_ptr<Usage>& usage = m_usage[application.name];
    if (!usage) usage = std::make_shared<Usage>();
    if (delayed && !polls && usage->delayed < delayed_max) {
        ++usage->delayed;
        return CallSlot();
    }
    if (usage->running >= running_max)
        return rate_limited(msg("the application already has %1 calls in progress; try again when one has ended", running_max));
    if (polls && usage->polling >= polling_max)
        return rate_limited(msg("the application already has %1 ListEvents calls in progress; try again when one has ended", polling_max));
    const base::Clock::Time paid_until = std::max(usage->paid_until, now) + second / std::max(application.rate, 1U);
    if (paid_until > now + second)
        return rate_limited(msg("the application has exceeded its limit of %1 calls a second; try again in a second", application.rate));
    usage->paid_until = paid_until;
    ++usage->running;
    if (polls) ++usage->polling;
    return CallSlot(usage.get(), [usage, polls](const void*) {
        if (polls) --usage->polling;
        --usage->running;
    });
}

}  // namespace indoubt::operators
