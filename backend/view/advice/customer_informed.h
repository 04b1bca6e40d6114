// SPDX-License-Identifier: GPL-3.0-or-later
// What a customer was told of a payment last, for whoever takes it over or answers the next call.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "view/fold/given_order.h"

namespace indoubt::advice {

struct CustomerInformed {
    std::string by;
    std::int64_t hlc = 0;
    std::vector<Text> sentences;
};
std::optional<CustomerInformed> last_informed(const std::vector<view::GivenOrder>& orders);  // of one payment, in any order

}  // namespace indoubt::advice
