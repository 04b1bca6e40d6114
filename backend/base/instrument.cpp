// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/instrument.h"

#include "base/plain_text.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace indoubt::base {
namespace {

// From the lowest digit up, the value has the decimals, whether it is an ISIN, and eleven characters. An ISIN's check digit is derived.
constexpr std::string_view code_alphabet = " -.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ", code_letters = code_alphabet.substr(13);
constexpr std::size_t packed_characters = 11;
constexpr std::uint64_t decimals_radix = instrument_decimals_max + 1;
constexpr std::uint64_t first_instrument = 1'000'000'000'000'000'000;  // Every value has 19 digits, and is below 2^63.

// ISO 6166: each letter becomes two digits, and the Luhn formula applies to the result.
char isin_check_digit(std::string_view body) {
    std::string digits;
    for (const char c : body) digits += std::to_string(c <= '9' ? c - '0' : c - 'A' + 10);
    int sum = 0;
    for (std::size_t i = 0; i < digits.size(); ++i) {
        const int weighted = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 2 : 1);
        sum += weighted / 10 + weighted % 10;
    }
    return static_cast<char>('0' + (10 - sum % 10) % 10);
}

}  // namespace

std::string normal_code(std::string_view typed) { return upper(plain_text(typed)); }

Result<Currency> make_instrument(std::string_view code, int decimals) {
    const bool isin =
        code.size() == packed_characters + 1 && code.find_first_not_of(code_letters) >= 2 && code.find_first_of("-.") == code.npos;
    const bool well_formed = code.find_first_not_of(code_alphabet.substr(1)) == code.npos && code.find_first_not_of("-.") == 0;
    if (!well_formed || (code.size() > packed_characters && !isin))
        return invalid_argument(
            msg("\"%1\" is neither an ISIN nor a code of up to 11 letters, digits, full stops and hyphens", beginning(code, 40)));
    if (isin && code.back() != isin_check_digit(code.substr(0, packed_characters)))
        return invalid_argument(msg("the ISIN %1 has a wrong check digit", code));
    if (code.size() == packed_characters && code.find_first_not_of(code_letters) == 2 && code.find_last_not_of("0123456789") == 1)
        return invalid_argument(msg("%1 looks like an ISIN that lacks a digit", code));
    if (code.find_first_of(code_letters) == code.npos || Currency::parse_any(code))
        return invalid_argument(msg("%1 would be mistaken for a currency or a number; add its exchange, as in 600519.SH or AMD.US", code));
    if (decimals < 0 || decimals > instrument_decimals_max)
        return invalid_argument(msg("an instrument can have 0 to %1 decimals", instrument_decimals_max));
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < packed_characters; ++i)
        value = value * code_alphabet.size() + (i < code.size() ? code_alphabet.find(code[i]) : 0);
    return Currency::from_packed(first_instrument + (value * 2 + (isin ? 1 : 0)) * decimals_radix + static_cast<std::uint64_t>(decimals));
}

std::string instrument_code(Currency instrument) {
    const std::uint64_t flagged = (instrument.packed() - first_instrument) / decimals_radix;
    std::string code;
    for (std::uint64_t value = flagged / 2; value != 0; value /= code_alphabet.size())
        if (const std::size_t index = value % code_alphabet.size(); index != 0) code.insert(0, 1, code_alphabet[index]);
    return flagged % 2 == 1 ? code + isin_check_digit(code) : code;
}

int instrument_decimals(Currency instrument) { return static_cast<int>((instrument.packed() - first_instrument) % decimals_radix); }

std::string instrument_id(Currency instrument) {
    return instrument_code(instrument) + ":" + std::to_string(instrument_decimals(instrument));
}

Result<Currency> parse_instrument_id(std::string_view id) {
    if (id.size() < 3 || id[id.size() - 2] != ':' || !valid_utf8(id))
        return invalid_argument(msg("an instrument is written as its code and its decimals, such as DE0007164600:0"));
    return make_instrument(id.substr(0, id.size() - 2), id.back() - '0');
}

Result<Currency> parse_unit(std::string_view currency_or_id) {
    return currency_or_id.find(':') == currency_or_id.npos ? Currency::parse_any(currency_or_id) : parse_instrument_id(currency_or_id);
}

std::string unit_sort_text(Currency unit) { return unit.is_instrument() ? "~" + std::to_string(unit.packed()) : unit.code(); }

Currency unit_of_sort_text(const std::string& text) {
    return text.starts_with('~') ? Currency::from_packed(std::strtoull(text.c_str() + 1, nullptr, 10)) : Currency::of(text);
}

}  // namespace indoubt::base
