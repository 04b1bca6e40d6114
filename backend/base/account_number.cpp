// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/account_number.h"

#include <algorithm>
#include <iterator>

#include "base/plain_text.h"
#include "base/strings.h"

namespace indoubt::base {

namespace {

constexpr std::size_t iban_most = 34, iban_least = 15;

struct Country {
    char code[3];
    int length;
};
// IBAN Registry, release 100, published by SWIFT, the registration authority of ISO 13616 (iso13616.org). Territories that write the
// code of another country (French ones FR, Jersey GB, the Aland Islands FI) have no entry of their own there.
constexpr Country countries[] = {{"AD", 24}, {"AE", 23}, {"AL", 28}, {"AT", 20}, {"AZ", 28}, {"BA", 20}, {"BE", 16}, {"BG", 22}, {"BH", 22},
                                 {"BI", 27}, {"BR", 29}, {"BY", 28}, {"CH", 21}, {"CR", 22}, {"CY", 28}, {"CZ", 24}, {"DE", 22}, {"DJ", 27},
                                 {"DK", 18}, {"DO", 28}, {"EE", 20}, {"EG", 29}, {"ES", 24}, {"FI", 18}, {"FK", 18}, {"FO", 18}, {"FR", 27},
                                 {"GB", 22}, {"GE", 22}, {"GI", 23}, {"GL", 18}, {"GR", 27}, {"GT", 28}, {"HN", 28}, {"HR", 21}, {"HU", 28},
                                 {"IE", 22}, {"IL", 23}, {"IQ", 23}, {"IS", 26}, {"IT", 27}, {"JO", 30}, {"KW", 30}, {"KZ", 20}, {"LB", 28},
                                 {"LC", 32}, {"LI", 21}, {"LT", 20}, {"LU", 20}, {"LV", 21}, {"LY", 25}, {"MC", 27}, {"MD", 24}, {"ME", 22},
                                 {"MK", 19}, {"MN", 20}, {"MR", 27}, {"MT", 31}, {"MU", 30}, {"NI", 28}, {"NL", 18}, {"NO", 15}, {"OM", 23},
                                 {"PK", 24}, {"PL", 28}, {"PS", 29}, {"PT", 25}, {"QA", 29}, {"RO", 24}, {"RS", 22}, {"RU", 33}, {"SA", 24},
                                 {"SC", 31}, {"SD", 18}, {"SE", 24}, {"SI", 19}, {"SK", 24}, {"SM", 27}, {"SO", 23}, {"ST", 25}, {"SV", 28},
                                 {"TL", 23}, {"TN", 24}, {"TR", 26}, {"UA", 29}, {"VA", 22}, {"VG", 24}, {"XK", 20}, {"YE", 30}};

bool digit(char c) { return c >= '0' && c <= '9'; }
bool letter(char c) { return c >= 'A' && c <= 'Z'; }

int remainder_of(std::string_view number) {
    int rest = 0;
    for (std::size_t i = 0; i < number.size(); ++i) {
        const char c = number[(i + 4) % number.size()];  // country and check digits come last
        rest = digit(c) ? (rest * 10 + (c - '0')) % 97 : (rest * 100 + (c - 'A' + 10)) % 97;
    }
    return rest;
}

bool of_clearing_system(std::string_view code) {
    return code.size() > 5 && std::all_of(code.begin(), code.begin() + 5, letter) && digit(code.back());
}

std::string country_of(std::string_view bank) {
    const std::string code = bank_code(bank);
    if (looks_like_bic(code)) return code.substr(4, 2);
    return of_clearing_system(code) ? code.substr(0, 2) : "";  // they are named by country: USABA021000021
}

bool has_iban_shape(std::string_view number) {
    if (!begins_like_iban(number)) return false;
    const auto length = static_cast<std::size_t>(iban_length(number.substr(0, 2)));
    if (length == 0 || number.size() < std::min(iban_least, length - 3)) return false;
    return std::all_of(number.begin(), number.end(), [](char c) { return digit(c) || letter(c); });
}

// The number has the shape of an IBAN, but no typing error explains its letters. X is not counted, because it masks digits.
bool is_identifier(std::string_view number) {
    constexpr std::size_t uuid_digits = 32, mistyped_letters_most = 2;
    const std::string_view rest = number.substr(4);
    const auto letters = static_cast<std::size_t>(std::ranges::count_if(rest, [](char c) { return letter(c) && c != 'X'; }));
    const bool hexadecimal = number.find_first_not_of("0123456789ABCDEF") == std::string_view::npos;
    if (hexadecimal ? number.size() != uuid_digits && letters <= mistyped_letters_most : 2 * letters <= rest.size()) return false;
    return number.size() != static_cast<std::size_t>(iban_length(number.substr(0, 2))) || remainder_of(number) != 1;
}

// Earlier versions also joined identifiers that begin like an IBAN, and may have opened an account under that spelling.
std::string joined_number(std::string_view written, bool keep_identifiers) {
    const std::string plain = plain_text(written);
    const std::string_view text = unguarded(plain);
    std::string joined;
    bool in_groups = true;  // with nothing but blanks between them
    for (const char c : text) {
        if (digit(c) || letter(upper(c)))
            joined += upper(c);
        else if (std::string_view(" -.:_/").find(c) == std::string_view::npos)
            return std::string(text);
        else
            in_groups = in_groups && c == ' ';
    }
    const std::string_view bare = std::string_view(joined).substr(joined.starts_with("IBAN") ? 4 : 0);
    if (has_iban_shape(bare)) return std::string(keep_identifiers && bare == joined && is_identifier(bare) ? text : bare);
    return in_groups && begins_like_iban(joined) ? joined : std::string(text);
}

}  // namespace

std::string account_number(std::string_view written) { return joined_number(written, true); }

int iban_length(std::string_view country) {
    const auto found = std::find_if(std::begin(countries), std::end(countries), [&](const Country& one) { return one.code == country; });
    return found == std::end(countries) ? 0 : found->length;
}

bool begins_like_iban(std::string_view number) {
    return number.size() >= 5 && number.size() <= iban_most && letter(number[0]) && letter(number[1]) && digit(number[2]) &&
           digit(number[3]);
}

// Matches 6.22202E+18, also with a decimal comma.
bool shortened(std::string_view number) {
    const std::size_t e = number.find_first_of("Ee");
    if (e == number.npos || e < 3 || !digit(number[0]) || (number[1] != '.' && number[1] != ',')) return false;
    std::string_view power = number.substr(e + 1);
    if (power.starts_with('+')) power.remove_prefix(1);
    const auto digits = [](std::string_view part) { return !part.empty() && std::all_of(part.begin(), part.end(), digit); };
    return digits(number.substr(2, e - 2)) && digits(power);
}

bool looks_like_iban(std::string_view number) { return has_iban_shape(number) && !is_identifier(number); }

bool is_iban(std::string_view number) { return looks_like_iban(number) && number_fault(number).empty(); }

bool means_iban(std::string_view number, std::string_view bank) {
    if (!looks_like_iban(number)) return false;
    const std::string country = country_of(bank);
    return country.empty() || iban_length(country) > 0;
}

Text number_fault(std::string_view number) {
    if (shortened(number)) return msg("a spreadsheet has shortened the number");
    if (!looks_like_iban(number)) return {};
    const int length = iban_length(number.substr(0, 2));
    if (number.size() != static_cast<std::size_t>(length))
        return msg("it has %1 characters, but an IBAN of %2 has %3", number.size(), number.substr(0, 2), length);
    return remainder_of(number) == 1 ? Text() : msg("its check digits are wrong");
}

std::string make_iban(const std::string& country, const std::string& rest) {
    const int check = 98 - remainder_of(country + "00" + rest);
    return country + (check < 10 ? "0" : "") + std::to_string(check) + rest;
}

std::string made_up_iban(const std::string& bic, std::uint64_t number) {
    const std::string country = bic.substr(4, 2);
    const std::size_t letters = country == "NL" || country == "IE" || country == "GB" ? 4 : country == "IT" ? 1 : 0;
    const std::size_t size = static_cast<std::size_t>(iban_length(country)) - 4 - letters;
    std::string digits = std::to_string(number);
    digits = digits.size() < size ? std::string(size - digits.size(), '0') + digits : digits.substr(digits.size() - size);
    return make_iban(country, bic.substr(0, letters) + digits);
}

std::string bank_code(std::string_view bank) {
    std::string out;
    for (const char c : bank)
        if (digit(c) || letter(upper(c))) out += upper(c);
    if (out.size() == 11 && out.ends_with("XXX")) out.resize(8);
    return out;
}

bool looks_like_bic(std::string_view text) {
    if (text.size() != 8 && text.size() != 11) return false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = upper(text[i]);
        if (!(letter(c) || ((i < 4 || i > 5) && digit(c)))) return false;
    }
    return true;
}

bool looks_like_bank(std::string_view text) {
    const std::string code = bank_code(text);
    const auto first = std::find_if(code.begin(), code.end(), digit);  // the clearing system is missing, or is not given by its code
    const bool numbered = code.end() - first >= 3 && std::all_of(first, code.end(), digit);
    return looks_like_bic(text) || of_clearing_system(code) || numbered;
}

AccountName parts_of(std::string_view name) {
    const std::size_t at = name.rfind('@');
    const std::string_view bank = at == name.npos ? std::string_view() : name.substr(at + 1);
    // pay.me@somewhere is one name, not NUMBER@BANK
    const bool named = at != name.npos && at > 0 && !bank.empty() && bank_code(bank) == bank;
    return named ? AccountName{std::string(name.substr(0, at)), std::string(bank)} : AccountName{std::string(name), ""};
}

AccountName read_account(std::string_view written) {
    const std::string plain = plain_text(written);
    AccountName name = parts_of(unguarded(plain));
    if (const std::size_t at = name.number.rfind('@'); name.bank.empty() && at != std::string::npos && at > 0)
        if (const std::string bank = name.number.substr(at + 1); looks_like_bic(bank)) name = {name.number.substr(0, at), bank_code(bank)};
    if (std::string iban = account_number(name.number); is_iban(iban) || means_iban(iban, name.bank)) name.number = std::move(iban);
    return name;
}

std::vector<AccountName> readings_of(std::string_view written) {
    std::vector<AccountName> readings;
    const AccountName read = read_account(written);
    for (AccountName name :
         {parts_of(written), parts_of(account_number(written)), read, AccountName{joined_number(read.number, false), read.bank}}) {
        if (is_iban(name.number)) name.bank.clear();
        if (std::ranges::find(readings, name) == readings.end()) readings.push_back(std::move(name));
    }
    return readings;
}

}  // namespace indoubt::base
