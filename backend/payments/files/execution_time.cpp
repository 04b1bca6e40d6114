// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/execution_time.h"

#include <fmt/format.h>

#include <ctime>
#include <optional>
#include <regex>

#include "base/plain_text.h"
#include "base/time_zone.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

struct ClockTime {
    int hour = 0, minute = 0, second = 0;
    std::optional<int> offset_minutes;  // east of UTC; nothing: no offset is given
    bool unknown_zone = false;          // "CET", "EST"
};

std::optional<ClockTime> parse_clock_time(std::string_view text) {
    static const std::regex form(
        R"((\d{1,2}):(\d\d)(?::(\d\d)(?:[.,]\d+)?)? ?(?:([ap])\.?m\.?|uhr|h)? ?(z|utc|gmt)?(?:([+-])(\d\d?):?(\d\d)?)?([a-z]{3,5})?)",
        std::regex::icase);
    std::match_results<std::string_view::const_iterator> parts;
    if (!std::regex_match(text.begin(), text.end(), parts, form)) return std::nullopt;
    const auto number = [&parts](std::size_t i) { return parts[i].matched ? std::stoi(parts[i].str()) : 0; };
    ClockTime time{number(1), number(2), number(3), std::nullopt, parts[9].matched};
    if (time.hour > 24 || time.minute > 59 || time.second > 60 || (parts[4].matched && time.hour > 12)) return std::nullopt;
    if (parts[4].matched) time.hour = time.hour % 12 + (parts[4] == "p" || parts[4] == "P" ? 12 : 0);
    if (parts[5].matched || parts[6].matched) time.offset_minutes = (parts[6] == "-" ? -1 : 1) * (number(7) * 60 + number(8));
    return time;
}

// A spreadsheet writes the time as a fraction of a day behind a five-digit day number.
std::string time_of_serial_date(std::string_view text) {
    constexpr std::size_t day_digits = 5, fraction_digits = 8;
    constexpr std::int64_t whole = 100'000'000, day_seconds = 86'400;
    if (text.find_first_not_of("0123456789") != day_digits || (text[day_digits] != '.' && text[day_digits] != ',')) return {};
    std::string fraction(text.substr(day_digits + 1, fraction_digits));
    if (fraction.find_first_not_of("0123456789") != std::string::npos) return {};
    fraction.resize(fraction_digits, '0');
    const std::int64_t seconds = (std::stoll(fraction) * day_seconds + whole / 2) / whole;
    return fmt::format("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

}  // namespace

std::string time_in(std::string_view date_and_time) {
    constexpr std::size_t iso_date_size = 10, time_bytes_max = 60;
    const std::string plain = base::plain_text(date_and_time);
    const std::string_view text = base::unguarded(plain);
    std::size_t before = std::string_view::npos;
    if (text.size() > iso_date_size && text[iso_date_size] == 'T' && parse_date(text))
        before = iso_date_size;
    else if (const std::size_t colon = text.find(':'); colon != std::string_view::npos)
        before = text.substr(0, colon).find_last_of(" T");
    if (before == std::string_view::npos) return time_of_serial_date(text);
    return fitted(collapse(text.substr(before + 1)), time_bytes_max);
}

bool is_start_of_day(std::string_view time) {
    if (time.empty()) return true;
    const auto clock = parse_clock_time(time);
    return clock && clock->hour == 0 && clock->minute == 0 && clock->second == 0;
}

std::string iso_time(std::string_view time) {
    const auto clock = parse_clock_time(time);
    if (!clock || clock->unknown_zone) return {};
    std::string text = fmt::format("{:02}:{:02}:{:02}", clock->hour, clock->minute, clock->second);
    if (const auto offset = clock->offset_minutes)
        text += fmt::format("{}{:02}:{:02}", *offset < 0 ? '-' : '+', std::abs(*offset) / 60, std::abs(*offset) % 60);
    return text;
}

std::int64_t execution_ns(const std::string& date, std::string_view time) {
    const auto clock = parse_clock_time(time);
    if (!clock || clock->unknown_zone) return end_of_day_ns(date);
    std::tm fields{};
    fields.tm_year = std::stoi(date.substr(0, 4)) - 1900;
    fields.tm_mon = std::stoi(date.substr(5, 2)) - 1;
    fields.tm_mday = std::stoi(date.substr(8, 2));
    fields.tm_hour = clock->hour;
    fields.tm_min = clock->minute - clock->offset_minutes.value_or(0);
    fields.tm_sec = clock->second;
    const std::int64_t seconds = ::timegm(&fields);
    return (clock->offset_minutes ? seconds : base::business_time_to_utc(seconds)) * 1'000'000'000;
}

}  // namespace indoubt::workload
