// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts that a new sandbox opens. Find them by participant and number, because a holder can have any number of accounts.
#pragma once
#include <array>
#include <cstdint>

namespace indoubt::base {

struct DemoAccount {
    const char* node;
    const char* account;
    const char* holder;
    const char* currency;
    std::int64_t posted_minor;
};

inline constexpr DemoAccount demo_payer{"A", "DE37900000010000471108", "Mara Lindholm", "EUR", 248000};
inline constexpr DemoAccount demo_payee{"B", "LU289990000000471200", "Velo Atelier", "EUR", 31075};
inline constexpr DemoAccount demo_yen{"B", "LU449990000000471300", "Sakura Import", "JPY", 1250000};
inline constexpr DemoAccount demo_fees{"C", "NL36KSTL0000471300", "Kestrel Pay fees", "EUR", 0};
inline constexpr DemoAccount demo_dinar{"C", "NL52KSTL0000471400", "Al Noor", "KWD", 812450};
inline constexpr std::array demo_accounts{demo_payer, demo_payee, demo_yen, demo_fees, demo_dinar};

// The actor as whom every version of the traffic generator opens its accounts, before it makes any payment.
inline constexpr const char* traffic_actor = "morning traffic";

}  // namespace indoubt::base
