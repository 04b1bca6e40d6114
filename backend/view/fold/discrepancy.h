// SPDX-License-Identifier: GPL-3.0-or-later
// By how much an account, or several together, are wrong: the one place where that is said.
#pragma once
#include <string>

namespace indoubt::view {

// "120.00 EUR too much". `amount` is without a sign, written as its reader writes amounts.
inline std::string off_by(const std::string& amount, bool has_too_much) {
    return has_too_much ? amount + " too much" : amount + " too little";
}

}  // namespace indoubt::view
