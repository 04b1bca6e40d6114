// SPDX-License-Identifier: GPL-3.0-or-later
// What a rule would have reported in the past. The payments are streamed from the history into the gauge that also evaluates the live
// rule, so memory does not grow with the time range. On a worker.
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <vector>

#include "alerts/rules/rule.h"
#include "base/text.h"
#include "service/host/host.h"
#include "view/queries/complete_until.h"

namespace indoubt::operators {

struct RuleTrial {
    struct Alert {
        std::int64_t from_ns = 0, until_ns = 0;  // until: 0 if it would still be firing
        Text text;                               // the worst value that it would have reported
    };
    std::vector<Alert> alerts;  // the newest TrialLimits::alerts, oldest first
    std::uint64_t count = 0;    // of all alerts
    std::int64_t from_ns = 0, until_ns = 0;
    std::uint64_t payments = 0;  // that match and are finished
    view::CompleteUntil complete_until;
    Text missing;  // `complete_until` as a sentence, and the rejections that the filter could not be applied to
};

struct TrialLimits {
    std::int64_t from_ns = 0;  // 0: seven days ago
    std::size_t alerts = 1000;
};

// `rule` must have passed valid(). `progress` receives 0 to 1. Errors: INVALID_ARGUMENT if the filter asks for a state that is not stored,
// and ABORTED soon after `gone` is set.
Result<RuleTrial> try_rule(Host& host, const rules::Rule& rule, const TrialLimits& limits, const std::function<void(double)>& progress,
                           const std::atomic<bool>& gone);

}  // namespace indoubt::operators
