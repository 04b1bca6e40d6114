// SPDX-License-Identifier: GPL-3.0-or-later
// By how much an account, or several together, are wrong: the one place where that is said.
#pragma once
#include <string>

#include "base/text.h"

namespace indoubt::view {

// "120.00 EUR too much". `amount` is without a sign, written as its reader writes amounts.
inline Text off_by(const std::string& amount, bool has_too_much) {
    return has_too_much ? msg("%1 too much", amount) : msg("%1 too little", amount);
}

}  // namespace indoubt::view
