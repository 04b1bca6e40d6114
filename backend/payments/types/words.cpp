// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/types/words.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/strings.h"
#include "payments/types/type.h"

namespace indoubt::types {

namespace {

struct TypeWords {
    std::string_view type, title, done;
};
constexpr TypeWords type_words[] = {
    {"transfer", translatable("Transfer"), translatable("paid")},
    {"trade", translatable("Trade"), translatable("settled")},
    {"variation-margin", translatable("Variation margin"), translatable("paid")},
    {"top-up", translatable("Top up"), translatable("topped up")},
    {"withdraw", translatable("Withdraw"), translatable("withdrawn from the wallet")},
    {"deposit", translatable("Deposit"), translatable("deposited")},
    {"cash", translatable("Cash withdrawal"), translatable("paid out in cash")},
    {"card-authorise", translatable("Card authorisation"), translatable("authorised")},
    {"card-capture", translatable("Capture"), translatable("captured")},
    {"card-capture-part", translatable("Partial capture"), translatable("partially captured")},
    {"card-release", translatable("Release funds"), translatable("released")},
    {"refund", translatable("Refund"), translatable("refunded")},
    {"return", translatable("Return"), translatable("returned")},
    {"fee", translatable("Fee"), translatable("charged")},
    {"correct", translatable("Correction"), translatable("corrected")},
    {"clearing-window", translatable("Clearing window"), translatable("became due between banks")},
    {"settlement", translatable("Interbank settlement"), translatable("settled between banks")},
    {"settlement-funding", translatable("Settlement funding"), translatable("funded for settlement")},
    {"guarantee-funding", translatable("Guarantee fund contribution"), translatable("paid into the guarantee fund")},
    {"guarantee-cover", translatable("Guarantee fund cover"), translatable("paid by the guarantee fund")},
    {"guarantee-repayment", translatable("Guarantee fund repayment"), translatable("repaid to the guarantee fund")},
    {"settlement.correction", translatable("Settlement correction"), translatable("corrected between banks")},
    {"settlement.adjustment", translatable("Settlement adjustment"), translatable("adjusted between banks")},
};

// ISO 20022, external return reason codes.
constexpr std::pair<std::string_view, std::string_view> return_reasons[] = {
    {"AC01", translatable("incorrect account number")},  {"AC04", translatable("account closed")},
    {"AC06", translatable("account blocked")},           {"AG01", translatable("not allowed on this account")},
    {"AM05", translatable("duplicate payment")},         {"AM09", translatable("wrong amount")},
    {"CUST", translatable("requested by the customer")}, {"FOCR", translatable("recalled by the debtor's bank")},
    {"MD07", translatable("customer deceased")},         {"MS03", translatable("reason not specified by the bank")},
    {"RR04", translatable("regulatory reason")},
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
    return base::verbatim(base::capitalized(as_words(type)));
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
