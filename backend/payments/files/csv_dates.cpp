// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_dates.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <iterator>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/plain_text.h"
#include "base/time_text.h"
#include "payments/files/letters.h"
#include "payments/files/text.h"

namespace indoubt::workload {

namespace {

constexpr std::array<std::string_view, 12> month_names{"january januar janvier enero gennaio januari janeiro janner",
                                                       "february februar fevrier febrero febbraio februari fevereiro",
                                                       "march marz maerz mrz mars marzo maart mrt marco",
                                                       "april avril abril aprile",
                                                       "may mai mayo maggio mei maio",
                                                       "june juni juin junio giugno junho",
                                                       "july juli juillet julio luglio julho",
                                                       "august aout agosto augustus",
                                                       "september septembre septiembre settembre setembro",
                                                       "october oktober octobre octubre ottobre outubro",
                                                       "november novembre noviembre novembro",
                                                       "december dezember decembre diciembre dicembre dezembro"};
constexpr std::string_view weekdays =
    "monday tuesday wednesday thursday friday saturday sunday montag dienstag mittwoch donnerstag freitag samstag sonnabend sonntag "
    "lundi mardi mercredi jeudi vendredi samedi dimanche lunes martes miercoles jueves viernes sabado domingo "
    "lunedi martedi mercoledi giovedi venerdi sabato domenica maandag dinsdag woensdag donderdag vrijdag zaterdag zondag "
    "segunda terca quarta quinta sexta feira";
constexpr std::string_view chinese_year = "年",
                           chinese_units[] = {"月", "日", "号", "星", "周"};  // the last two begin the names of weekdays
constexpr std::string_view words_between = " de del di of the den der le el er st nd rd th ter ";

constexpr int first_likely_year = 2020;  // earlier years are implausible for a payment
constexpr std::int64_t half_a_year_ns = 182 * std::int64_t{86'400'000'000'000}, a_month_ns = 31 * std::int64_t{86'400'000'000'000};
constexpr int serial_of_1970 = 25569;                     // spreadsheets count days from the end of 1899
constexpr int serial_least = 36526, serial_most = 73050;  // 2000 to 2099

struct Number {
    int value = 0;
    std::size_t digits = 0;
};

struct Day {
    int year = 0, month = 0, day = 0;
};

std::string text_of(const Day& one) {
    using namespace std::chrono;
    if (one.month < 1 || one.day < 1) return {};
    const year_month_day date{year(one.year), month(static_cast<unsigned>(one.month)), day(static_cast<unsigned>(one.day))};
    if (!date.ok() || one.year < 1970 || one.year > 2261) return {};
    return base::date_text(sys_days(date).time_since_epoch().count());
}

// Explains a day beyond the end of its month: "February 2027 has 28 days". Empty in any other case.
Text too_few_days(const Day& one) {
    if (one.month < 1 || one.month > 12 || one.day < 29 || one.day > 31) return {};
    int last = 31;
    while (text_of({one.year, one.month, last}).empty())
        if (--last < 28) return {};
    if (one.day <= last) return {};
    switch (one.month) {
        case 2:
            return msg("February %1 has %2 days", one.year, last);
        case 4:
            return msg("April %1 has %2 days", one.year, last);
        case 6:
            return msg("June %1 has %2 days", one.year, last);
        case 9:
            return msg("September %1 has %2 days", one.year, last);
        default:
            return msg("November %1 has %2 days", one.year, last);
    }
}

// An empty Day means that the text cannot be read in that order.
DateReadings readings_of(const Day& day_first, const Day& month_first, const Day& year_first) {
    DateReadings read{text_of(day_first), text_of(month_first), text_of(year_first)};
    for (const Day* one : {&day_first, &month_first, &year_first})
        if (read.either().empty() && read.fault.empty()) read.fault = too_few_days(*one);
    return read;
}

DateReadings certain(const Day& one) { return readings_of(one, one, one); }

// Whether `word` is a word in `list` or a prefix of one.
bool is_one_of(std::string_view word, std::string_view list, std::size_t least) {
    if (word.size() < least) return false;
    for (std::size_t at = list.find(word); at != list.npos; at = list.find(word, at + 1))
        if (at == 0 || list[at - 1] == ' ') return true;
    return false;
}

int month_named(std::string_view word) {
    int month = 0;
    for (std::size_t i = 0; i < month_names.size(); ++i) {
        if (!is_one_of(word, month_names[i], 3)) continue;
        if (month != 0) return 0;  // "jui" is June or July
        month = static_cast<int>(i) + 1;
    }
    return month;
}

// A two-digit year may come first or last. A year before first_likely_year is accepted only if there is no other reading. 31.02.26 is
// treated as a typing error, not as a date in 2031.
DateReadings in_some_order(const Number& a, const Number& b, const Number& c, bool points) {
    if (a.digits == 4) return certain({a.value, b.value, c.value});
    if (c.digits == 3 || c.digits > 4 || a.digits > 2 || b.digits > 2) return {};
    const int last = c.digits == 4 ? c.value : 2000 + c.value, first = 2000 + a.value;
    const Day day_first{last, b.value, a.value}, month_first = points ? Day() : Day{last, a.value, b.value};
    if (c.digits == 4 || a.digits == 1 || first < first_likely_year) return readings_of(day_first, month_first, {});
    const Day year_first{first, b.value, c.value};
    if (last < first_likely_year && !text_of(year_first).empty()) return readings_of({}, {}, year_first);
    for (const Day* one : {&day_first, &year_first})
        if (Text fault = too_few_days(*one); !fault.empty()) return {"", "", "", std::move(fault)};
    return readings_of(day_first, month_first, year_first);
}

// "20261218", "18122026", "181226", "46374".
DateReadings from_digits(const Number& number) {
    const int n = number.value;
    if (number.digits == 8) {
        DateReadings year_first = certain({n / 10000, n / 100 % 100, n % 100});
        if (!year_first.either().empty() || !year_first.fault.empty()) return year_first;
        return in_some_order({n / 1000000, 2}, {n / 10000 % 100, 2}, {n % 10000, 4}, false);
    }
    if (number.digits == 6) return in_some_order({n / 10000, 2}, {n / 100 % 100, 2}, {n % 100, 2}, false);
    if (number.digits != 5 || n < serial_least || n > serial_most) return {};
    const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(n - serial_of_1970))};
    return certain({static_cast<int>(date.year()), static_cast<int>(static_cast<unsigned>(date.month())),
                    static_cast<int>(static_cast<unsigned>(date.day()))});
}

// Removes the time of day, which begins at the space or T before the first colon.
std::string_view without_time(std::string_view text) {
    const std::size_t colon = text.find(':');
    if (colon == text.npos) return text;
    const std::size_t before = text.substr(0, colon).find_last_of(" T");
    return before == text.npos ? text : text.substr(0, before);
}

}  // namespace

const std::string& DateReadings::in(Readings::Dates order) const {
    return order == Readings::Dates::year_first ? year_first : order == Readings::Dates::month_first ? month_first : day_first;
}

const std::string& DateReadings::either() const { return !day_first.empty() ? day_first : !month_first.empty() ? month_first : year_first; }

const std::string& DateReadings::other() const {
    static const std::string none;
    for (const std::string* one : {&month_first, &year_first})
        if (!one->empty() && *one != either()) return *one;
    return none;
}

DateReadings without_distant_year(DateReadings date, const std::string& today) {
    const bool two_years = !date.day_first.empty() && !date.year_first.empty() && date.day_first != date.year_first;
    if (!two_years || today.empty()) return date;
    const std::int64_t ahead_ns = end_of_day_ns(date.day_first) - end_of_day_ns(today);
    const bool may_pay_early = ahead_ns < -a_month_ns && date.year_first > today;
    if (std::abs(ahead_ns) <= half_a_year_ns && !may_pay_early) date.year_first.clear();
    return date;
}

DateReadings read_date(std::string_view written) {
    const std::string plain = base::plain_text(written);
    if (plain.size() > 60) return {};
    const std::string_view text = without_time(base::unguarded(plain));
    if (const auto iso = parse_date(text)) return {*iso, *iso, *iso};
    const std::string words = folded(text);
    std::vector<Number> numbers;
    int month = 0;
    bool maybe_weekday = false;  // "mar 18 dic 2026"
    bool year_named = false;     // "26年12月28日"
    for (const std::string_view word : words_of(words)) {
        if (word[0] >= '0' && word[0] <= '9') {
            if (word.size() > 8) return {};
            numbers.push_back({std::stoi(std::string(word)), word.size()});
        } else if (const int named = month_named(word); named != 0 && (month == 0 || maybe_weekday)) {
            month = named;
            maybe_weekday = numbers.empty();
        } else if (word == chinese_year) {
            year_named = numbers.size() == 1;
        } else if (!lists_word(words_between, word) && !(numbers.empty() && is_one_of(word, weekdays, 2)) &&
                   std::none_of(std::begin(chinese_units), std::end(chinese_units),
                                [word](std::string_view unit) { return word.starts_with(unit); })) {
            return {};
        }
    }
    if (month != 0) {
        if (numbers.size() != 2) return {};
        const bool year_first = numbers[0].digits == 4;
        const Number &day = numbers[year_first ? 1 : 0], &year = numbers[year_first ? 0 : 1];
        return certain({year.digits == 4 ? year.value : 2000 + year.value, month, day.value});
    }
    if (numbers.size() == 3 && year_named && numbers[0].digits == 2) numbers[0] = {2000 + numbers[0].value, 4};
    if (numbers.size() == 3) return in_some_order(numbers[0], numbers[1], numbers[2], text.find('.') != text.npos);
    // "46374.5" is noon.
    if (numbers.size() == 1 || (numbers.size() == 2 && numbers[0].digits == 5)) return from_digits(numbers[0]);
    return {};
}

std::vector<DateReadings> single_dates_in(std::string_view sentence) {
    const std::string text = folded(sentence);
    std::vector<std::string_view> words = words_of(text);
    std::erase_if(
        words, [](std::string_view word) { return lists_word(words_between, word) || word == chinese_year || word == chinese_units[0]; });
    const auto is_year = [](std::string_view word) { return word.size() == 4 && word.starts_with("20"); };
    const std::string separator = sentence.contains('/') ? "/" : ".";
    std::vector<DateReadings> dates;
    std::optional<std::size_t> end_of_last;
    for (std::size_t at = 0; at + 3 <= words.size(); ++at) {
        if (!is_year(words[at]) && !is_year(words[at + 2])) continue;
        DateReadings date = read_date(base::join(std::span(words).subspan(at, 3), separator));
        if (date.either().empty()) continue;
        if (const bool ends_period = end_of_last && at <= *end_of_last + 1; ends_period) {
            dates.pop_back();
            end_of_last.reset();
        } else {
            dates.push_back(std::move(date));
            end_of_last = at + 3;
        }
        at += 2;
    }
    return dates;
}

Text not_a_date(std::string_view written) {
    const Text fault = read_date(written).fault;
    const std::string cell = fitted(written, 60);
    return fault.empty() ? msg("\"%1\" is not a valid date (example: 2026-11-25)", cell)
                         : msg("\"%1\" is not a valid date: %2", cell, fault);
}

}  // namespace indoubt::workload
