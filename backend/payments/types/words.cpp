// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/words.h"

#include <algorithm>
#include <string>
#include <utility>

#include "payments/types/type.h"

namespace indoubt::types {

namespace {

struct TypeWords {
    std::string_view type, title, done;
};
constexpr TypeWords type_words[] = {
    {"transfer", translatable("Transfer"), translatable("paid")},
    {"top-up", translatable("Top up"), translatable("topped up")},
    {"withdraw", translatable("Withdraw"), translatable("withdrawn from the wallet")},
    {"deposit", translatable("Deposit"), translatable("deposited")},
    {"cash", translatable("Cash"), translatable("paid out in cash")},
    {"card-authorise", translatable("Authorise a card"), translatable("authorised")},
    {"card-capture", translatable("Capture"), translatable("captured")},
    {"card-capture-part", translatable("Capture a part"), translatable("captured in part")},
    {"card-release", translatable("Release the money"), translatable("released")},
    {"refund", translatable("Refund"), translatable("refunded")},
    {"return", translatable("Return"), translatable("returned")},
    {"fee", translatable("Fee"), translatable("charged")},
    {"correct", translatable("Correct"), translatable("corrected")},
    {"clearing-window", translatable("Clearing window"), translatable("fell due between banks")},
    {"settlement", translatable("Settlement between banks"), translatable("settled between banks")},
    {"settlement-funding", translatable("Money for settlement"), translatable("brought in for settlement")},
    {"guarantee-funding", translatable("Money for the guarantee fund"), translatable("brought into the guarantee fund")},
    {"guarantee-cover", translatable("Cover by the guarantee fund"), translatable("paid by the guarantee fund")},
    {"guarantee-repayment", translatable("Repayment to the guarantee fund"), translatable("repaid to the guarantee fund")},
};

// ISO 20022, external return reason codes.
constexpr std::pair<std::string_view, std::string_view> return_reasons[] = {
    {"AC01", translatable("wrong account number")},      {"AC04", translatable("the account is closed")},
    {"AC06", translatable("the account is blocked")},    {"AG01", translatable("not allowed on this account")},
    {"AM05", translatable("it was paid twice")},         {"AM09", translatable("wrong amount")},
    {"CUST", translatable("the customer asked for it")}, {"FOCR", translatable("the payer's bank recalled it")},
    {"MD07", translatable("the customer has died")},     {"MS03", translatable("the bank gives no reason")},
    {"RR04", translatable("a regulation demands it")},
};

std::string as_words(std::string_view type) {
    std::string text(type);
    std::replace(text.begin(), text.end(), '-', ' ');
    return text;
}

}  // namespace

Text done_word(const events::Payment& payment) {
    for (const TypeWords& words : type_words)
        if (words.type == type_of(payment)) return base::term(words.done);
    return base::verbatim(as_words(payment.type));
}

Text title(std::string_view type) {
    for (const TypeWords& words : type_words)
        if (words.type == type) return base::term(words.title);
    std::string own = as_words(type);
    if (!own.empty() && own.front() >= 'a' && own.front() <= 'z') own.front() = static_cast<char>(own.front() - 'a' + 'A');
    return base::verbatim(own);
}

std::vector<std::string_view> usual_reason_codes() {
    std::vector<std::string_view> codes;
    for (const auto& [code, words] : return_reasons) codes.push_back(code);
    return codes;
}

Text reason_words(std::string_view code) {
    for (const auto& [known, words] : return_reasons)
        if (known == code) return base::term(words);
    return {};
}

}  // namespace indoubt::types
