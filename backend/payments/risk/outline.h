// SPDX-License-Identifier: GPL-3.0-or-later
// What can be said about the filter of a risk rule without a payment.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace indoubt::risk {

struct Outline {
    std::vector<std::string> accounts = {};  // as written
    std::vector<std::string> parties = {};   // those of them that must be the payer or the payee
    std::vector<std::string> types = {};
    std::string impossible_field = {};  // no value of this field satisfies the filter; empty: none was found
    bool has_sum = false;
};

// parse_condition() must have accepted the filter.
Outline outline_of(std::string_view filter);

}  // namespace indoubt::risk
