// SPDX-License-Identifier: GPL-3.0-or-later
// An upper bound of what each application has authorised today, which the gateways share. An authorisation leaves no record at its
// payee's bank, so a new primary cannot find it while the host of its payer's bank and its coordinator is unreachable. These functions
// block.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "base/money.h"
#include "service/host/host.h"

namespace indoubt::operators {

inline constexpr std::string_view authorisation_bounds_file = "authorised.txt";

// Returns 0 if the application has no bound for this day and currency.
Result<std::int64_t> read_authorisation_bound(const Host& host, const std::string& application, events::Day day, base::Currency currency);
// It also drops the bounds of earlier days.
Result<> save_authorisation_bound(Host& host, const std::string& application, events::Day day, base::Amount bound);

}  // namespace indoubt::operators
