// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/currency_words.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <string>

#include "base/account_number.h"
#include "base/plain_text.h"
#include "base/strings.h"
#include "payments/files/letters.h"

namespace indoubt::workload {

namespace {

using base::Currency;

struct CurrencyWord {
    std::string_view word, code;
};
// In the form that base::plain_text() returns, in upper case.
constexpr CurrencyWord currency_words[] = {
    {"€", "EUR"},    {"EURO", "EUR"},   {"EUROS", "EUR"},    {"欧元", "EUR"}, {"$", "USD"},    {"US$", "USD"},  {"USD$", "USD"},
    {"美元", "USD"}, {"£", "GBP"},      {"英镑", "GBP"},     {"SFR", "CHF"},  {"FR", "CHF"},   {"RMB", "CNY"},  {"CN¥", "CNY"},
    {"元", "CNY"},   {"人民币", "CNY"}, {"人民币元", "CNY"}, {"YUAN", "CNY"}, {"円", "JPY"},   {"日元", "JPY"}, {"YEN", "JPY"},
    {"JP¥", "JPY"},  {"R$", "BRL"},     {"₹", "INR"},        {"₩", "KRW"},    {"₽", "RUB"},  {"₺", "TRY"},    {"₴", "UAH"},
    {"zł", "PLN"},   {"ZŁ", "PLN"},     {"HK$", "HKD"},      {"港币", "HKD"}, {"港幣", "HKD"}, {"歐元", "EUR"}, {"美金", "USD"},
    {"A$", "AUD"},   {"C$", "CAD"},     {"NZ$", "NZD"},      {"S$", "SGD"},   {"AU$", "AUD"},  {"CA$", "CAD"},  {"NT$", "TWD"},
    {"MX$", "MXN"},
};

// Currency codes that are not also ordinary words of a heading in any supported language.
constexpr std::string_view in_headings =
    "EUR USD GBP CHF CNY JPY SEK NOK DKK ISK PLN CZK HUF RON BRL MXN AUD NZD HKD SGD INR KRW ZAR AED SAR";

constexpr std::string_view small_words = " Euro Euros euro euros eur usd gbp chf cny rmb ";

struct Home {
    std::string_view countries, code;
};
constexpr Home homes[] = {
    {"AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM VA XK", "EUR"},
    {"CH LI", "CHF"},
    {"GB", "GBP"},
    {"DK FO GL", "DKK"},
    {"NO", "NOK"},
    {"SE", "SEK"},
    {"IS", "ISK"},
    {"PL", "PLN"},
    {"CZ", "CZK"},
    {"HU", "HUF"},
    {"RO", "RON"},
    {"BR", "BRL"},
};

}  // namespace

Currency currency_named(std::string_view written, bool chinese) {
    std::string word = base::upper(base::plain_text(written));
    if (word.size() > 1 && word.ends_with('.')) word.pop_back();
    if (const auto code = Currency::parse(word)) return *code;
    if (chinese && (word == "¥" || word == "￥")) return Currency::of("CNY");
    const auto found =
        std::find_if(std::begin(currency_words), std::end(currency_words), [&](const CurrencyWord& one) { return one.word == word; });
    return found == std::end(currency_words) ? Currency() : Currency::of(found->code);
}

Currency currency_in_heading(std::string_view text, bool chinese) {
    const std::string plain = base::plain_text(text);
    Currency found;
    bool dollar = false;
    for (std::size_t from = 0, end = 0; from < plain.size(); from = end + 1) {
        end = std::min(plain.find_first_of(" ,;:()[]/", from), plain.size());
        const std::string word = plain.substr(from, end - from);
        const bool code = word.size() == 3 && word[0] >= 'A' && word[0] <= 'Z';
        if (word.empty() || (code && word != "RMB" && in_headings.find(word) == in_headings.npos)) continue;
        const bool sign = code || (word[0] & 0x80) != 0 || word.ends_with('$') || small_words.find(" " + word + " ") != small_words.npos;
        const Currency one = sign ? currency_named(word, chinese) : Currency();
        if (one.empty()) continue;
        if (word == "$") {
            dollar = true;
            continue;
        }
        if (!found.empty() && found != one) return {};
        found = one;
    }
    if (dollar && found.empty()) return Currency::of("USD");
    return !dollar || uses_dollar_sign(found) ? found : Currency();
}

std::string_view minor_unit_code(std::string_view text) {
    const auto is_letter = [](char c) { return base::lower(c) != base::upper(c); };
    for (const auto letters : text | std::views::chunk_by([&](char a, char b) { return is_letter(a) == is_letter(b); })) {
        const std::string_view word(letters);
        if (word.size() != 3 || !is_letter(word[0])) continue;
        const std::string code = base::upper(word);
        const bool is_mixed = word != code && word.substr(1) != base::lower(word.substr(1));
        if (code == "GBX" || (is_mixed && Currency::parse(code))) return word;
    }
    return {};
}

bool has_bare_dollar(std::string_view text) {
    const std::string plain = base::plain_text(text);
    if (plain.find('$') == plain.npos || currency_in_heading(plain, false) != Currency::of("USD")) return false;
    return std::ranges::none_of(words_of(folded(plain)), [](std::string_view word) { return word == "us" || word == "usd"; });
}

bool uses_dollar_sign(Currency iso) {
    return !iso.empty() && lists_word(
                               " AUD BBD BMD BND BSD BZD CAD FJD GYD HKD JMD KYD LRD NAD NZD SBD SGD SRD TTD TWD USD XCD "
                               "ARS CLP COP CUP DOP MXN UYU ",
                               iso.code());
}

Currency dollar_at_end(std::string_view heading) {
    heading = base::trimmed_end(heading, " ()[]$.:");
    const std::string_view word = heading.substr(heading.find_last_of(" ([$_") + 1);
    const Currency named = currency_named(word, false);
    return uses_dollar_sign(named) && named.code() == word ? named : Currency();
}

Currency currency_of_iban(std::string_view number) {
    if (!base::looks_like_iban(number)) return {};
    const auto home = std::find_if(std::begin(homes), std::end(homes),
                                   [&](const Home& one) { return one.countries.find(number.substr(0, 2)) != one.countries.npos; });
    return home == std::end(homes) ? Currency() : Currency::of(home->code);
}

}  // namespace indoubt::workload
