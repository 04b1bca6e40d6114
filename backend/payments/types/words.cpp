// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/words.h"

#include <algorithm>
#include <array>

#include "payments/types/type.h"

namespace indoubt::types {

namespace {

constexpr std::array<std::string_view, 19> known{{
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
    "clearing-window",
    "settlement",
    "settlement-funding",
    "guarantee-funding",
    "guarantee-cover",
    "guarantee-repayment",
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
    {"Release the money", "released"},
    {"Refund", "refunded"},
    {"Return", "returned"},
    {"Fee", "charged"},
    {"Correct", "corrected"},
    {"Clearing window", "fell due between banks"},
    {"Settlement between banks", "settled between banks"},
    {"Money for settlement", "brought in for settlement"},
    {"Money for the guarantee fund", "brought into the guarantee fund"},
    {"Cover by the guarantee fund", "paid by the guarantee fund"},
    {"Repayment to the guarantee fund", "repaid to the guarantee fund"},
}};

// ISO 20022, external return reason codes.
constexpr std::array<std::string_view, 11> reason_codes{{
    // untranslated: codes
    "AC01",
    "AC04",
    "AC06",
    "AG01",
    "AM05",
    "AM09",
    "CUST",
    "FOCR",
    "MD07",
    "MS03",
    "RR04",
}};

// In the same order.
constexpr std::array<std::string_view, reason_codes.size()> reasons{{
    // translated: the console shows them beside the codes
    "wrong account number",
    "the account is closed",
    "the account is blocked",
    "not allowed on this account",
    "it was paid twice",
    "wrong amount",
    "the customer asked for it",
    "the payer's bank recalled it",
    "the customer has died",
    "the bank gives no reason",
    "a regulation demands it",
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

std::span<const std::string_view> usual_reason_codes() { return reason_codes; }

std::string reason_words(std::string_view code) {
    const auto* found = std::find(reason_codes.begin(), reason_codes.end(), code);
    return found == reason_codes.end() ? std::string() : std::string(reasons[static_cast<std::size_t>(found - reason_codes.begin())]);
}

std::string title(std::string_view type) {
    if (const Words* ours = words_of(type)) return std::string(ours->title);
    std::string own = as_words(type);
    if (!own.empty() && own.front() >= 'a' && own.front() <= 'z') own.front() = static_cast<char>(own.front() - 'a' + 'A');
    return own;
}

}  // namespace indoubt::types
