// SPDX-License-Identifier: GPL-3.0-or-later
// Replays payments through a set of rules. Each payment sees only the outcomes and labels that were known at its own time.
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "payments/risk/rule_set.h"

namespace indoubt::risk {

struct Tally {
    std::uint64_t payments = 0, fraud = 0, good = 0;  // the remaining payments have no label
    std::map<base::Currency, std::int64_t> fraud_minor = {};

    Tally& operator+=(const Tally& other);
    std::uint64_t unlabelled() const { return payments - fraud - good; }
    std::optional<double> precision() const;  // the share of fraud; a lower bound if some have no label
};

struct RuleResult {
    events::RuleHit rule;
    Tally hits = {};
    std::uint64_t needed_for = 0;  // frauds that would be accepted without it
    std::uint64_t unknown = 0;     // payments for which it lacked history
};

// Shadow rules count like the others, because a backtest shows what enforcing them would do.
struct Backtest {
    Thresholds thresholds;
    std::map<std::int64_t, Tally> scores;
    std::vector<RuleResult> rules;
    std::int64_t from_ns = 0, until_ns = 0;  // the first and the last payment that was counted
    Text incomplete;                         // why payments are missing, if any are

    Tally from_score(std::int64_t score) const;
    // A period shorter than a day counts as one day.
    double per_day(std::uint64_t count) const;
    std::optional<double> recall(const Tally& alerts) const;
    std::map<base::Currency, double> recall_by_amount(const Tally& alerts) const;
};

// Payments before `from_ns` serve only as history. `complete_after_ns` is as in History.
Backtest backtest(const RuleSet& rules, std::vector<Observation> payments, std::int64_t from_ns,
                  std::int64_t complete_after_ns = before_all_ns);

}  // namespace indoubt::risk
