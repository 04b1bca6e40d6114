// SPDX-License-Identifier: GPL-3.0-or-later
// The condition of a risk rule: an expression of the filter language over a payment and its history, evaluated with three truth values.
#pragma once
#include <array>
#include <functional>
#include <optional>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "payments/risk/history.h"
#include "view/filter/filter.h"

namespace indoubt::risk {

// In this order, "and" is the minimum and "or" is the maximum.
enum class Truth : std::uint8_t { no, unknown, yes };

// One payment under assessment. Each feature is computed once, when a condition first asks for it.
class Subject {
  public:
    Subject(const Observation& payment, const History& history) : m_payment(payment), m_history(history) {}
    const Observation& payment() const { return m_payment; }
    const Measure& measure(Feature feature);
    // Whether a measure since the last call was hidden by an outage.
    bool take_hidden() { return std::exchange(m_hidden, false); }

  private:
    const Observation& m_payment;
    const History& m_history;
    std::array<std::optional<Measure>, feature_count> m_measures;
    bool m_hidden = false;
};

using Condition = std::function<Truth(Subject&)>;
base::Result<Condition> parse_condition(std::string_view text);
// The syntax tree that parse_condition() compiles.
base::Result<view::Filter> parse_risk_filter(std::string_view text);
// Whether a term on a number, a ratio or a duration holds for this value.
Truth in_range(const view::FilterNode& term, const Measure& measure);

using Names = std::unordered_set<std::uint64_t>;
// Rejects what would silently match no account, such as an IBAN with a typing error.
base::Result<> add_account(Names& accounts, std::string_view written);
Condition uses_account(Names accounts);

}  // namespace indoubt::risk
