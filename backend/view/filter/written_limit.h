// SPDX-License-Identifier: GPL-3.0-or-later
// For limits that people write beside a filter: its spellings of durations and of amounts, and whether it can be asked at any time.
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
// The first term whose answer changes while nothing happens to the payment, or with whoever asks: "age", "is:stuck", "claimed:me". Empty:
// none.
std::string passing_term(const Filter& filter);
// Whether what matched may match no longer, or the other way round: with time, or because the payment gets on.
bool answers_change(const Filter& filter);
// The first term that asks for a state which no log records, such as "is:blocked"; empty if there is none. Only an open payment can be
// blocked or wait for a lock, so those terms count only with `open_payments`.
std::string unlogged_term(const Filter& filter, bool open_payments);

}  // namespace indoubt::view
