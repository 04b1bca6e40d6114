// SPDX-License-Identifier: GPL-3.0-or-later
// An argument that has an amount and its currency, such as "1000EUR" or "1000 eur".
#pragma once
#include <algorithm>
#include <string>

#include "base/money.h"
#include "base/strings.h"

namespace indoubt::cli {

struct AmountGiven {
    std::string number;  // empty if only a currency was given
    base::Result<base::Currency> currency;
};

inline AmountGiven split_amount(const std::string& text) {
    const auto letters = std::ranges::find_if(text, [](char c) { return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); });
    std::string number(text.begin(), letters);
    std::erase(number, ' ');
    return {number, base::Currency::parse(base::upper(std::string(letters, text.end())))};
}

}  // namespace indoubt::cli
