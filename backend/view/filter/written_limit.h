// SPDX-License-Identifier: GPL-3.0-or-later
// For thresholds that accompany a filter: parses durations and amounts as the filter does, and checks whether the filter's result depends
// on when it is evaluated.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/money.h"
#include "view/filter/filter.h"

namespace indoubt::view {

std::optional<std::int64_t> written_duration_ns(std::string_view text);  // "1 min 35 s", "10m"
base::Result<base::Amount> written_money(std::string_view text);         // "100,000 EUR"; errors say what is wrong
// The first term whose result depends on the time or on the caller: "age", "is:stuck", "claimed:me". Empty if there is none.
std::string passing_term(const Filter& filter);
// Whether a payment can start or stop matching, as time passes or as the payment progresses.
bool answers_change(const Filter& filter);
// The first term that asks for a state which no log records, such as "is:blocked"; empty if there is none. Only an open payment can be
// blocked or wait for a lock, so those terms count only with `open_payments`.
std::string unlogged_term(const Filter& filter, bool open_payments);

}  // namespace indoubt::view
