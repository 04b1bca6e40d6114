// SPDX-License-Identifier: GPL-3.0-or-later
// What the risk rules said about a payment when it was admitted, and what it turned out to be.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::events {

enum class RiskVerdict : std::uint8_t { accept = 0, review = 1, reject = 2 };
inline constexpr int risk_verdicts = 2;  // the highest value
constexpr std::string_view word(RiskVerdict verdict) {
    return verdict == RiskVerdict::reject ? "reject" : verdict == RiskVerdict::review ? "review" : "accept";
}

struct RuleHit {
    std::string rule;
    std::int64_t points = 0;
    bool shadow = false;  // its points are not part of the score
    friend bool operator==(const RuleHit&, const RuleHit&) = default;
};

// It is not sent to participants, is not part of the payment's digest, and must not be shown to customers.
struct Assessment {
    std::int64_t score = 0;
    RiskVerdict verdict = RiskVerdict::accept;         // the coordinator enforces it
    RiskVerdict shadow_verdict = RiskVerdict::accept;  // the verdict if the shadow rules counted too
    std::vector<RuleHit> hits = {};
    std::vector<RuleHit> unknown = {};  // these rules gave no points because the history that they need was unavailable
    std::int64_t at_ns = 0;
    bool awaits_history = false;  // It is held because an outage hides history that could change the verdict.
    friend bool operator==(const Assessment&, const Assessment&) = default;
};

enum class FraudLabel : std::uint8_t { none = 0, fraud = 1, good = 2 };
inline constexpr int fraud_labels = 2;  // the highest value
constexpr std::string_view word(FraudLabel label) {
    return label == FraudLabel::fraud ? "fraud" : label == FraudLabel::good ? "good" : "none";
}

}  // namespace indoubt::events
