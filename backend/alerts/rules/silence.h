// SPDX-License-Identifier: GPL-3.0-or-later
// How operators respond to an alert. A silence suppresses its notifications, and an acknowledgement says who is handling it.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::rules {

inline constexpr std::string_view all_alerts = "*";
inline constexpr std::size_t silences_max = 100, acknowledgements_max = 200;
inline constexpr std::int64_t silence_days_max = 30;

struct Silence {
    std::string alert;  // a rule, a built-in rule at one node, or all_alerts
    std::int64_t since_ns = 0, until_ns = 0;
    std::string actor, reason;
    friend bool operator==(const Silence&, const Silence&) = default;
};
// Of the silences that match the alert, the one that ends last. Null if none matches.
const Silence* last_silence(const std::vector<Silence>& silences, std::string_view alert);

struct Acknowledgement {
    std::string cause;       // view::Cause::place()
    std::int64_t at_ns = 0;  // A cause that begins later is not acknowledged.
    std::string actor, reason;
    friend bool operator==(const Acknowledgement&, const Acknowledgement&) = default;
};

}  // namespace indoubt::rules
