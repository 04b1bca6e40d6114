// SPDX-License-Identifier: GPL-3.0-or-later
// A file of risk rules (resources/docs/reference/risk-rules.md), and the one evaluator of live payments and backtests.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "payments/risk/condition.h"
#include "payments/risk/outline.h"

namespace indoubt::risk {

inline constexpr std::size_t file_bytes_max = 256u << 10;
inline constexpr std::size_t rules_max = 100, rule_name_bytes_max = 40;
inline constexpr std::int64_t points_max = 1000;  // also the highest threshold, and the points of a block list

struct Thresholds {
    std::int64_t review = 50, reject = 100;
    events::RiskVerdict verdict(std::int64_t score) const {
        return score >= reject ? events::RiskVerdict::reject : score >= review ? events::RiskVerdict::review : events::RiskVerdict::accept;
    }
    friend bool operator==(const Thresholds&, const Thresholds&) = default;
};
base::Result<> validate(const Thresholds& thresholds);

struct Rule {
    events::RuleHit hit;
    std::string filter = {};   // empty for a block list
    std::size_t accounts = 0;  // on a block list
    Condition condition = {};
    Outline outline = {};
};

struct RuleSet {
    Thresholds thresholds;
    std::vector<Rule> rules;

    events::Assessment assess(const Observation& payment, const History& history) const;
    RuleSet block_lists() const;  // the same set without its scoring rules
    RuleSet sum_rules() const;    // only the rules that use a sum
    bool names_accounts() const;  // If it does, call add_names() before assess().
};

// Errors name the line.
base::Result<RuleSet> read_rules(std::string_view text);
// The same file with other thresholds.
std::string with_thresholds(std::string_view text, const Thresholds& thresholds);
// A starting point. No rules apply until a user loads some.
std::string_view default_rules();

}  // namespace indoubt::risk
