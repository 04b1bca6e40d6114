// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/copy_time.h"

#include <algorithm>
#include <cstddef>
#include <regex>
#include <string>
#include <utility>

#include "base/plain_text.h"
#include "base/text.h"
#include "view/fold/text_match.h"

namespace indoubt::recovery {

namespace {

// Rewrites quoted times, 2026/11/20, and the output of `date` and `date -R` into forms that view::read_time accepts.
std::string in_known_form(std::string text) {
    constexpr std::size_t time_size_max = 100;
    if (text.size() > time_size_max) return text;
    static const std::pair<std::regex, const char*> rules[] = {
        {std::regex(R"(^["'](.*)["']$)"), "$1"},
        {std::regex(R"(^(\d{4})[/.](\d\d)[/.](\d\d))"), "$1-$2-$3"},
        {std::regex("^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? "), ""},
        {std::regex(R"(^([A-Za-z]{3}) +(\d\d?) ([\d:]+ \S+) (\d{4})$)"), "$2 $1 $4 $3"},
        {std::regex(" GMT$"), " UTC"},
    };
    for (const auto& [pattern, replacement] : rules) text = std::regex_replace(text, pattern, replacement);
    return text;
}

}  // namespace

base::Result<std::int64_t> read_copy_time(std::string_view typed, std::int64_t now_ms, view::Zone zone) {
    constexpr std::int64_t ns_per_ms = 1'000'000, ns_per_s = 1'000'000'000, ns_per_day = 86'400 * ns_per_s;
    constexpr std::int64_t clock_difference_ms = 60'000;
    const std::string text = base::plain_text(typed);
    if (view::lower(text) == "now") return now_ms;
    const auto time = view::read_time(in_known_form(text));
    const auto invalid = [&] {
        return base::invalid_argument(
            msg("\"%1\" is not a valid time of a copy; write it like 2026-11-20 14:05, 2026-11-20T13:05:00Z, 14:05 or now", text));
    };
    if (!time) return invalid();
    const std::int64_t now_ns = now_ms * ns_per_ms;
    const std::int64_t now_shown = time->offset_s ? now_ns + *time->offset_s * ns_per_s : view::shown_ns(now_ns, zone);
    std::int64_t shown = time->covers.from;
    if (time->of_day) shown += now_shown - now_shown % ns_per_day;
    if (time->of_year) shown = view::in_last_year(shown, now_shown);
    const std::int64_t copied_ms = (time->offset_s ? shown - *time->offset_s * ns_per_s : view::first_shown(shown, zone)) / ns_per_ms;
    if (copied_ms <= 0) return invalid();
    if (copied_ms > now_ms + clock_difference_ms)
        return base::invalid_argument(msg("the time of the copy, %1, is in the future; give its date and time zone, such as +01:00",
                                          view::time_text(copied_ms * ns_per_ms, zone)));
    return std::min(copied_ms, now_ms);
}

}  // namespace indoubt::recovery
