// SPDX-License-Identifier: GPL-3.0-or-later
// What a rule would have said of the past: the nodes' logs, read once from there on and judged by the same gauge as the present. Memory
// does not grow with the stretch. On a worker.
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <vector>

#include "alerts/rules/rule.h"
#include "base/text.h"
#include "service/history/keyframes.h"

namespace indoubt::operators {

struct RuleTrial {
    struct Alert {
        std::int64_t from_ns = 0, until_ns = 0;  // until: 0 if it would still be firing
        Text text;                               // the worst that it would have said
    };
    std::vector<Alert> alerts;  // the newest so many, oldest first
    std::uint64_t count = 0;    // of all
    std::int64_t from_ns = 0, until_ns = 0;
    std::uint64_t payments = 0;  // that match and are over
    Text missing;                // in words: what could not be looked at; empty: all was
};

struct TrialLimits {
    std::int64_t from_ns = 0;           // 0: seven days ago
    std::uint64_t records = 5'000'000;  // the newest so many
    std::size_t alerts = 1000;
};

// `rule`: that valid() has passed. `progress` hears 0 to 1. Gives up soon once `gone` is set: ABORTED.
Result<RuleTrial> try_rule(Host& host, const Keyframes& keyframes, const rules::Rule& rule, const TrialLimits& limits,
                           const std::function<void(double)>& progress, const std::atomic<bool>& gone);

}  // namespace indoubt::operators
