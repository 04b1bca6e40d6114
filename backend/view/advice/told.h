// SPDX-License-Identifier: GPL-3.0-or-later
// What a customer was told of a payment last, for whoever takes it over or answers the next call (events/told.h).
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "events/told.h"
#include "view/fold/given_order.h"

namespace indoubt::advice {

using events::forced_and_told;
using events::told_in;
using events::told_note;

struct Told {
    std::string by;
    std::int64_t hlc = 0;
    std::vector<std::string> sentences;
};
std::optional<Told> last_told(const std::vector<view::GivenOrder>& orders);  // of one payment, in any order

}  // namespace indoubt::advice
