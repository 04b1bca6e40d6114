// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/written_time.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <ctime>
#include <iterator>

#include "base/time_text.h"
#include "view/fold/text_match.h"

namespace indoubt::view {
namespace {

constexpr std::int64_t one_second = 1'000'000'000, day_s = 86400, day = day_s * one_second;

std::int64_t seconds_of(std::int64_t ns) { return ns / one_second - (ns % one_second < 0); }

bool read_digits(std::string_view& text, std::size_t count, std::int64_t most, std::int64_t& value) {
    value = 0;
    if (text.size() < count) return false;
    for (std::size_t i = 0; i < count; ++i) {
        if (!is_digit(text[i])) return false;
        value = value * 10 + (text[i] - '0');
    }
    text.remove_prefix(count);
    return value <= most;
}

bool skip(std::string_view& text, std::string_view what) {
    if (!text.starts_with(what)) return false;
    text.remove_prefix(what.size());
    return true;
}

// Returns 1 to 12, or 0 if there is no month. `size` receives the number of characters read.
std::int64_t read_month(std::string_view text, std::size_t& size) {
    static constexpr std::string_view names[] = {"january", "february", "march",     "april",   "may",      "june",
                                                 "july",    "august",   "september", "october", "november", "december"};
    const std::string word = lower(text.substr(0, text.find_first_of(" ,")));
    size = word.size();
    for (std::size_t i = 0; i < std::size(names); ++i)
        if (word.size() >= 3 && (word == names[i] || word == names[i].substr(0, 3))) return static_cast<std::int64_t>(i) + 1;
    return 0;
}

std::int64_t read_some_digits(std::string_view& text, std::size_t most) {
    std::int64_t value = 0;
    for (; most > 0 && !text.empty() && is_digit(text[0]); --most, text.remove_prefix(1)) value = value * 10 + (text[0] - '0');
    return value;
}

// "21 Nov", "21 Nov 2026", "2026年11月21日". Year 0: it is not named.
bool read_spoken_date(std::string_view& text, std::int64_t& y, std::int64_t& m, std::int64_t& d) {
    const std::int64_t first = read_some_digits(text, 4);
    if (std::size_t size = 0; skip(text, " ")) {
        d = first;
        m = read_month(text, size);
        text.remove_prefix(size);
        if (text.size() >= 5 && text[0] == ' ' && std::all_of(text.begin() + 1, text.begin() + 5, is_digit))
            text.remove_prefix(1), y = read_some_digits(text, 4);
        return m != 0;
    }
    const bool year_named = skip(text, "年");
    y = year_named ? first : 0;
    m = year_named ? read_some_digits(text, 2) : first;
    if (!skip(text, "月")) return false;
    d = read_some_digits(text, 2);
    return skip(text, "日");
}

// "2026-11-20" or a form above, within the range of 64-bit nanoseconds.
std::optional<std::int64_t> read_date(std::string_view& text, bool& of_year) {
    std::int64_t y = 0, m = 0, d = 0;
    if (text.size() > 4 && text[4] == '-') {
        if (!read_digits(text, 4, 9999, y) || !skip(text, "-") || !read_digits(text, 2, 12, m) || !skip(text, "-") ||
            !read_digits(text, 2, 31, d))
            return std::nullopt;
    } else {
        if (!read_spoken_date(text, y, m, d)) return std::nullopt;
        of_year = y == 0;
        if (of_year) y = 2000;
        if (text.starts_with(", ")) text.remove_prefix(1);
    }
    using namespace std::chrono;
    const year_month_day date(year(static_cast<int>(y)), month(static_cast<unsigned>(m)), std::chrono::day(static_cast<unsigned>(d)));
    if (!date.ok()) return std::nullopt;
    return std::clamp<std::int64_t>(sys_days(date).time_since_epoch().count(), -100'000, 100'000) * view::day;
}

// "09:15", "9:15", "09:15:30", "09:15:30.221": since midnight.
std::optional<Stretch> read_clock(std::string_view& text) {
    std::int64_t hours = 0, minutes = 0, seconds = 0;
    if (!read_digits(text, text.size() > 1 && text[1] == ':' ? 1 : 2, 23, hours) || !skip(text, ":") || !read_digits(text, 2, 59, minutes))
        return std::nullopt;
    const std::int64_t minute = (hours * 60 + minutes) * 60 * one_second;
    if (!skip(text, ":")) return Stretch{minute, minute + 60 * one_second - 1};
    if (!read_digits(text, 2, 59, seconds)) return std::nullopt;
    std::int64_t from = minute + seconds * one_second, unit = one_second;
    // Some lists separate milliseconds from microseconds: "30.221.507".
    while (text.size() > 1 && text[0] == '.' && is_digit(text[1]) && unit > 1) {
        text.remove_prefix(1);
        for (; !text.empty() && is_digit(text[0]) && unit > 1; text.remove_prefix(1)) from += (text[0] - '0') * (unit /= 10);
    }
    return Stretch{from, from + unit - 1};
}

// "Z", "UTC", "+01:00", "+0100" or "+01", optionally after a space. Returns false for any other text.
bool read_zone(std::string_view text, std::optional<std::int64_t>& offset_s) {
    if (text.empty()) return true;
    skip(text, " ");
    if (text == "Z" || text == "z" || text == "UTC") return offset_s = 0, true;
    const bool west = skip(text, "-") || skip(text, "\u2212");  // the console writes a true minus
    if (!west && !skip(text, "+")) return false;
    std::int64_t hours = 0, minutes = 0;
    if (!read_digits(text, 2, 14, hours)) return false;
    skip(text, ":");
    if (!text.empty() && !read_digits(text, 2, 59, minutes)) return false;
    offset_s = (west ? -60 : 60) * (hours * 60 + minutes);
    return text.empty();
}

}  // namespace

std::int64_t local_zone(std::int64_t utc_s) {
    const std::time_t at = utc_s;
    std::tm local{};
    return ::localtime_r(&at, &local) ? local.tm_gmtoff : 0;
}

std::int64_t shown_ns(std::int64_t utc_ns, Zone zone) { return zone ? utc_ns + zone(seconds_of(utc_ns)) * one_second : utc_ns; }

std::int64_t first_shown(std::int64_t shown, Zone zone) {
    if (!zone) return shown;
    const std::int64_t wanted = seconds_of(shown), before = zone(wanted - day_s), after = zone(wanted + day_s);
    std::int64_t from = wanted - std::max(before, after), to = wanted - std::min(before, after);
    const auto reached = [&](std::int64_t utc_s) { return utc_s + zone(utc_s) >= wanted; };
    if (reached(from)) to = from;
    while (from < to) {
        const std::int64_t middle = from + (to - from) / 2;
        if (reached(middle))
            to = middle;
        else
            from = middle + 1;
    }
    return to * one_second + (to + zone(to) == wanted ? shown - wanted * one_second : 0);
}

std::vector<Stretch> utc_of(Stretch shown, Zone zone) {
    if (!zone) return {shown};
    std::int64_t from = seconds_of(shown.from) - day_s, to = seconds_of(shown.to) + day_s;
    const std::int64_t before = zone(from), after = zone(to);
    if (before == after) return {{shown.from - before * one_second, shown.to - before * one_second}};
    while (to - from > 1) {  // bisects to the second at which the offset changes
        const std::int64_t middle = from + (to - from) / 2;
        (zone(middle) == before ? from : to) = middle;
    }
    std::vector<Stretch> all;
    const Stretch first{shown.from - before * one_second, std::min(shown.to - before * one_second, to * one_second - 1)};
    const Stretch last{std::max(shown.from - after * one_second, to * one_second), shown.to - after * one_second};
    for (const Stretch& one : {first, last})
        if (one.from <= one.to) all.push_back(one);
    return all;
}

WrittenTime WrittenTime::at_offset(std::int64_t seconds) const {
    WrittenTime utc = *this;
    utc.offset_s = 0;
    utc.covers.from -= seconds * one_second;
    if (of_day) utc.covers.from = (utc.covers.from % day + day) % day;
    utc.covers.to = utc.covers.from + (covers.to - covers.from);
    return utc;
}

bool is_month(std::string_view word) {
    std::size_t size = 0;
    return read_month(word, size) != 0;
}

std::int64_t in_last_year(std::int64_t ns, std::int64_t now) {
    using namespace std::chrono;
    const auto days_of = [](std::int64_t at) { return sys_days(days(at / view::day - (at % view::day < 0))); };
    const year_month_day of_2000(days_of(ns));
    for (year y = year_month_day(days_of(now)).year();; --y) {
        const year_month_day date(y, of_2000.month(), of_2000.day());  // the 29 February is not in every year
        if (date.ok() && sys_days(date) <= days_of(now)) return ns + (sys_days(date) - sys_days(of_2000)).count() * view::day;
    }
}

std::optional<WrittenTime> read_time(std::string_view text) {
    WrittenTime time;
    constexpr std::size_t ns_digits = 19;
    if (text.size() == ns_digits && std::ranges::all_of(text, is_digit)) {
        std::int64_t ns = 0;
        if (std::from_chars(text.data(), text.data() + text.size(), ns).ec != std::errc{}) return std::nullopt;
        time.covers = {ns, ns};
        time.offset_s = 0;
        return time;
    }
    std::int64_t midnight = 0;
    if (!(text.size() > 2 && (text[2] == ':' || text[1] == ':'))) {
        const auto date = read_date(text, time.of_year);
        if (!date) return std::nullopt;
        midnight = *date;
        time.covers = {midnight, midnight + day - 1};
        const bool clock = text.size() > 3 && (text[0] == 'T' || text[0] == 't' || text[0] == ' ') && is_digit(text[1]);
        if (!clock) return read_zone(text, time.offset_s) ? std::optional(time) : std::nullopt;
        text.remove_prefix(1);
    } else {
        time.of_day = true;
    }
    const auto clock = read_clock(text);
    if (!clock || !read_zone(text, time.offset_s)) return std::nullopt;
    time.covers = {midnight + clock->from, midnight + clock->to};
    return time;
}

std::string time_text(std::int64_t utc_ns, Zone zone) {
    if (utc_ns == 0) return {};
    return base::local_text(utc_ns, zone ? zone(seconds_of(utc_ns)) : 0, "%Y-%m-%d %H:%M:%E3S %Ez");
}

}  // namespace indoubt::view
