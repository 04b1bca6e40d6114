// SPDX-License-Identifier: GPL-3.0-or-later
#include "types/words.h"

#include <algorithm>
#include <array>

#include "types/type.h"

namespace indoubt::types {

namespace {

constexpr std::array<std::string_view, 13> known{{
    // untranslated: names
    "transfer",
    "top-up",
    "withdraw",
    "deposit",
    "cash",
    "card-authorise",
    "card-capture",
    "card-capture-part",
    "card-release",
    "refund",
    "return",
    "fee",
    "correct",
}};

struct Words {
    std::string_view title, done;
};

// In the same order.
constexpr std::array<Words, known.size()> words{{
    // translated: the console shows both beside payments
    {"Transfer", "paid"},
    {"Top up", "topped up"},
    {"Withdraw", "withdrawn from the wallet"},
    {"Deposit", "deposited"},
    {"Cash", "paid out in cash"},
    {"Authorise a card", "authorised"},
    {"Capture", "captured"},
    {"Capture a part", "captured in part"},
    {"Release", "released"},
    {"Refund", "refunded"},
    {"Return", "returned"},
    {"Fee", "charged"},
    {"Correct", "corrected"},
}};

const Words* words_of(std::string_view type) {
    const auto* found = std::find(known.begin(), known.end(), type);
    return found == known.end() ? nullptr : &words[static_cast<std::size_t>(found - known.begin())];
}

std::string as_words(std::string_view type) {
    std::string text(type);
    std::replace(text.begin(), text.end(), '-', ' ');
    return text;
}

}  // namespace

std::string done_word(const events::Payment& payment) {
    const Words* ours = words_of(type_of(payment));
    return ours ? std::string(ours->done) : as_words(payment.type);
}

std::string title(std::string_view type) {
    if (const Words* ours = words_of(type)) return std::string(ours->title);
    std::string own = as_words(type);
    if (!own.empty() && own.front() >= 'a' && own.front() <= 'z') own.front() = static_cast<char>(own.front() - 'a' + 'A');
    return own;
}

}  // namespace indoubt::types
