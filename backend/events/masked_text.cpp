// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/masked_text.h"

#include "base/account_number.h"

namespace indoubt::events {
namespace {

bool is_number_sign(char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); }
bool is_word_limit(const std::string& text, std::size_t at) {
    return at == 0 || !is_number_sign(text[at - 1]) || !is_number_sign(text[at]);
}

// The same characters stay as in mask_account().
void hide_middle(std::string& text, std::size_t begin, std::size_t end) {
    constexpr std::size_t kept = 4;
    for (std::size_t at = end - begin > 2 * kept ? begin + kept : begin; at + kept < end; ++at)
        if (is_number_sign(text[at])) text[at] = '*';
}

// An IBAN may be written in groups.
void hide_ibans(std::string& text) {
    constexpr std::size_t signs_min = 15, signs_max = 34;
    for (std::size_t begin = 0; begin + signs_min <= text.size(); ++begin) {
        if (!is_number_sign(text[begin]) || !is_word_limit(text, begin) || text[begin + 2] < '0' || text[begin + 2] > '9') continue;
        std::string number;
        for (std::size_t at = begin; number.size() < signs_max && (is_number_sign(text[at]) || text[at] == ' '); ++at) {
            if (text[at] == ' ') continue;
            number += text[at];
            if (number.size() >= signs_min && is_word_limit(text, at + 1) && base::is_iban(number)) hide_middle(text, begin, at + 1);
        }
    }
}

void hide_account(std::string& text, const std::string& account) {
    const std::string number = base::parts_of(account).number;
    if (mask_account(number) == number) return;
    for (std::size_t at = 0; (at = text.find(number, at)) != std::string::npos; at += number.size())
        if (is_word_limit(text, at) && is_word_limit(text, at + number.size())) hide_middle(text, at, at + number.size());
}

}  // namespace

Text mask_accounts_in(const Text& text, const Payment* payment) {
    std::string english = text.english();
    hide_ibans(english);
    if (payment) {
        for (const Leg& leg : payment->legs) hide_account(english, leg.account);
        hide_account(english, payment->debtor.account);
        hide_account(english, payment->creditor.account);
    }
    return english == text.english() ? text : Text::decoded(std::move(english), text.ids());
}

}  // namespace indoubt::events
