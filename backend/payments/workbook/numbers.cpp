// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/workbook/numbers.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>

#include "base/time_text.h"

namespace indoubt::workbook {

// ECMA-376 part 1, 18.8.30. The formats from 27 to 36 and from 50 on depend on the language.
NumberFormat built_in_format(unsigned id) {
    const auto within = [id](unsigned first, unsigned last) { return id >= first && id <= last; };
    if (within(9, 10)) return {NumberFormat::Kind::percent};
    if (within(14, 22) || within(27, 36) || within(45, 47) || within(50, 58) || within(71, 81)) return {NumberFormat::Kind::date};
    return {};
}

// Only the first section counts, which is that of positive numbers.
NumberFormat parse_format(std::string_view code) {
    NumberFormat format;
    std::string symbols;
    std::size_t literal_start = 0, symbols_before_separator = 0;
    const auto take = [&code](std::size_t size) {
        const std::string_view taken = code.substr(0, size);
        code.remove_prefix(taken.size());
        return taken;
    };
    const auto character = [&] {
        std::size_t size = 1;
        while (size < code.size() && (code[size] & 0xc0) == 0x80) ++size;
        return take(size);
    };
    const auto until = [&](char end) {
        const std::string_view taken = take(code.find(end));
        take(1);
        return taken;
    };
    while (!code.empty() && code.front() != ';') {
        if (code.starts_with("General") || code.starts_with("GENERAL") || code.starts_with("general")) {
            take(7);
            continue;
        }
        // Some programs write a currency code without quotes.
        if (const auto word = code.substr(0, code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"));
            word.size() == 3 && word.find_first_not_of("YMDHS") != word.npos) {
            format.pattern += take(3);
            continue;
        }
        const std::string_view next = character();
        if (next == "\"") {
            format.pattern += until('"');
        } else if (next == "\\") {
            format.pattern += character();
        } else if (next == "_" || next == "*") {
            character();  // padding
        } else if (next == "[") {
            if (const auto inside = until(']'); inside.starts_with('$')) format.pattern += inside.substr(0, inside.find('-')).substr(1);
        } else if (next.find_first_of("0#?.,%@EeYyMmDdHhSs") == 0) {
            if (format.pattern.find_first_of(".,", literal_start) != std::string::npos) symbols_before_separator = symbols.size();
            symbols += next;
            if (next == "0") format.pattern += '\0';
            literal_start = format.pattern.size();
        } else {
            format.pattern += next;
        }
    }
    if (symbols.find_first_of("YyMmDdHhSs") < symbols.find_first_of("0#")) return {NumberFormat::Kind::date};
    if (symbols.ends_with(',') || symbols.contains(",.")) return {NumberFormat::Kind::scaled};
    if (symbols.contains('%')) return {NumberFormat::Kind::percent};
    format.unit = format.pattern;
    std::erase_if(format.unit, [](char c) { return c == '\0' || std::string_view(" ()+-/.,'").find(c) != std::string_view::npos; });
    if (symbols.size() < 2 || symbols.find_first_not_of('0') != symbols.npos) format.pattern.clear();
    // A literal separator imitates a decimal point: #"."00 shows 1250 as 12.50.
    if (format.pattern.empty() && symbols_before_separator > 0 && symbols.size() - symbols_before_separator < 3)
        return {NumberFormat::Kind::scaled};
    return format;
}

std::optional<double> parse_number(std::string_view text) {
    double value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(value)) return std::nullopt;
    return value;
}

std::string decimal_of(double value, bool calculated) {
    constexpr int significant = 15, decimals_min = 5, calculated_decimals = 9;
    char buffer[400];
    std::string text(buffer, std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::fixed).ptr);
    const std::size_t point = text.find('.');
    if (point == text.npos) return text;
    const int decimals = std::clamp(significant - static_cast<int>(point), decimals_min, calculated ? calculated_decimals : significant);
    if (static_cast<int>(text.size() - point - 1) <= decimals) return text;
    text = fmt::format("{:.{}f}", value, decimals);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) text.pop_back();
    return text;
}

std::string in_pattern(std::string_view digits, std::string_view pattern) {
    std::string text(pattern);
    for (auto place = text.rbegin(); place != text.rend(); ++place) {
        if (*place != '\0') continue;
        *place = digits.empty() ? '0' : digits.back();
        if (!digits.empty()) digits.remove_suffix(1);
    }
    return text.insert(pattern.find('\0'), digits);
}

std::string date_of(double days, bool from_1904) {
    constexpr long long day_seconds = 86'400, days_max = 2'957'000;  // in the year 9999
    if (days < 0 || days > days_max) return {};
    const long long seconds = std::llround(days * day_seconds), time = seconds % day_seconds;
    const auto clock = [time] { return fmt::format("{:02}:{:02}:{:02}", time / 3600, time / 60 % 60, time % 60); };
    if (seconds < day_seconds) return clock();
    const std::chrono::sys_days epoch = from_1904 ? std::chrono::year(1904) / 1 / 1 : std::chrono::year(1899) / 12 / 30;
    const std::string text = base::date_text(epoch.time_since_epoch().count() + seconds / day_seconds);
    return time == 0 ? text : text + " " + clock();
}

}  // namespace indoubt::workbook
