// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/text.h"

#include <algorithm>
#include <chrono>
#include <ctime>

#include "base/plain_text.h"
#include "base/strings.h"
#include "base/time_text.h"
#include "base/time_zone.h"
#include "base/utf8.h"
#include "events/likeness.h"

namespace indoubt::workload {

namespace {

constexpr int kScaleDigits = 5;

bool space(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
bool digit(char c) { return c >= '0' && c <= '9'; }
bool letter(char c) { return c >= 'A' && c <= 'Z'; }

int number(std::string_view text, std::size_t at, std::size_t size) {
    int value = 0;
    for (std::size_t i = at; i < at + size; ++i) value = value * 10 + (text[i] - '0');
    return value;
}

}  // namespace

Text at_line(std::size_t line, const Text& what) { return msg("%1: %2", msg("line %1", line), what); }

base::Error error_at(std::size_t line, const Text& what) { return base::invalid_argument(at_line(line, what)); }

Text field_fault(std::string_view text, std::size_t characters_max) {
    if (std::any_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20; })) return msg("contains a control character");
    const std::size_t characters = utf8_length(text);
    return characters <= characters_max ? Text() : msg("has %1 characters, at most %2 are allowed", characters, characters_max);
}

std::size_t utf8_length(std::string_view text) {
    return static_cast<std::size_t>(
        std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; }));
}

std::string fitted(std::string_view text, std::size_t bytes_max) {
    text = text.substr(0, bytes_max);
    while (!base::valid_utf8(text)) text.remove_suffix(1);
    return std::string(text);
}

std::string collapse(std::string_view text) {
    std::string out;
    for (char c : text) {
        if (!space(c))
            out += c;
        else if (!out.empty() && out.back() != ' ')
            out += ' ';
    }
    if (!out.empty() && out.back() == ' ') out.pop_back();
    return out;
}

std::string compact_account(std::string_view text) {
    std::string out;
    for (char c : text)
        if (!space(c)) out += base::upper(c);
    bool iban = out.size() >= 5 && out.size() <= 34;
    for (std::size_t i = 0; iban && i < out.size(); ++i) iban = i < 2 ? letter(out[i]) : i < 4 ? digit(out[i]) : letter(out[i]) || digit(out[i]);
    return iban ? out : collapse(text);
}

std::string exact_account(std::string_view text, const std::string& number) {
    if (text == number || base::is_iban(number)) return {};
    const std::string exact(base::unguarded(base::plain_text(text)));
    return exact == number ? "" : exact;
}

std::string bare_number(std::string_view text) { return base::account_number(base::read_account(text).number); }

std::optional<std::string> parse_date(std::string_view text) {
    if (text.size() < 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
    for (std::size_t i : {0, 1, 2, 3, 5, 6, 8, 9})
        if (!digit(text[i])) return std::nullopt;
    if (text.size() > 10 && text[10] != 'T' && text[10] != 'Z' && text[10] != '+' && text[10] != '-') return std::nullopt;
    using namespace std::chrono;
    const year_month_day date(year(number(text, 0, 4)), month(static_cast<unsigned>(number(text, 5, 2))),
                              day(static_cast<unsigned>(number(text, 8, 2))));
    // Nanoseconds since 1970 in 64 bits end in 2262.
    if (!date.ok() || date.year() < year(1970) || date.year() > year(2261)) return std::nullopt;
    return std::string(text.substr(0, 10));
}

std::int64_t end_of_day_ns(std::string_view date) {
    constexpr std::int64_t day_s = 86'400;
    return base::business_time_to_utc((events::day_of(date).value_or(0) + 1) * day_s - 1) * 1'000'000'000;
}

std::string date_of_ns(std::int64_t utc_ns) { return events::date_text(events::day_of_ns(utc_ns)); }

std::string date_time_of_ns(std::int64_t utc_ns) { return base::utc_text(utc_ns, base::iso_second); }

void DecimalSum::add(std::int64_t minor, int minor_digits) {
    Wide scaled = minor;
    for (int i = minor_digits; i < kScaleDigits; ++i) scaled *= 10;
    m_scaled += scaled;
}

bool DecimalSum::is_decimal(std::string_view text) {
    std::size_t digits = 0, points = 0;
    for (char c : text) {
        if (digit(c))
            ++digits;
        else if (c != '.' || ++points > 1)
            return false;
    }
    return digits > 0 && digits <= 18;
}

std::optional<DecimalSum::Wide> DecimalSum::parse(std::string_view decimal) {
    if (!is_decimal(decimal)) return std::nullopt;
    Wide value = 0;
    int decimals = -1;
    for (char c : decimal) {
        if (c == '.') {
            decimals = 0;
            continue;
        }
        if (decimals == kScaleDigits) {
            if (c != '0') return std::nullopt;  // finer than any currency: it cannot be our sum
            continue;
        }
        value = value * 10 + (c - '0');
        if (decimals >= 0) ++decimals;
    }
    for (int i = std::max(decimals, 0); i < kScaleDigits; ++i) value *= 10;
    return value;
}

bool DecimalSum::equals(std::string_view decimal) const {
    const auto value = parse(decimal);
    return value && *value == m_scaled;
}

std::string DecimalSum::text() const {
    std::string digits;
    for (Wide rest = m_scaled; rest > 0 || digits.size() <= kScaleDigits; rest /= 10)
        digits += static_cast<char>('0' + static_cast<int>(rest % 10));
    std::reverse(digits.begin(), digits.end());
    digits.insert(digits.end() - kScaleDigits, 1, '.');
    while (digits.ends_with('0') && digits.size() - digits.find('.') > 3) digits.pop_back();
    return digits;
}

}  // namespace indoubt::workload
