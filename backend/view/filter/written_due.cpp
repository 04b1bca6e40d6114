// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/written_due.h"

#include <string>

#include "base/text.h"
#include "events/record.h"
#include "view/filter/filter_node.h"
#include "view/filter/written_limit.h"
#include "view/fold/text_match.h"

namespace indoubt::view {

namespace {

constexpr std::int64_t due_day_ns = 86'400'000'000'000, due_year_ns = 365 * due_day_ns;

// "tomorrow 9:00" is 9:00, a day later.
bool takes_tomorrow(std::string& text) {
    for (const std::string_view word : {"tomorrow", "\u660e\u5929"})
        if (text.starts_with(word)) {
            text = without_blanks(std::string_view(text).substr(word.size()));
            return true;
        }
    return false;
}

// "in 10 min", "10m", "2 hours later"; in Chinese the word follows the duration.
std::optional<std::int64_t> written_from_now(std::string_view text) {
    if (text.starts_with("in ")) text.remove_prefix(3);
    for (const std::string_view after : {" later", "\u4e4b\u540e", "\u4ee5\u540e", "\u540e"})
        if (text.ends_with(after)) {
            text.remove_suffix(after.size());
            break;
        }
    const auto ns = written_duration_ns(text);
    return ns && *ns <= 10 * due_year_ns ? ns : std::nullopt;
}

}  // namespace

base::Result<std::int64_t> read_due(std::string_view written, std::int64_t now_ns, Zone zone) {
    const std::string given(without_blanks(written));
    std::string text = lower(given);
    if (text == "none" || text == "\u65e0") return events::OperatorNote::look_no_more;
    if (const auto ahead = written_from_now(text); ahead && *ahead > 0) return now_ns + *ahead;
    const bool tomorrow = takes_tomorrow(text);
    auto time = read_time(tomorrow ? std::string_view(text) : std::string_view(given));
    if (!time || (tomorrow && !time->of_day))
        return base::invalid_argument(
            msg("invalid reminder time \"%1\": write 14:00, 10 min, tomorrow 9:00, 2026-12-22T09:00 or none", given));
    const Zone in = time->offset_s ? nullptr : zone;
    if (time->offset_s) time = time->at_offset(*time->offset_s);
    std::int64_t shown = time->covers.from;
    if (time->of_day) shown += shown_ns(now_ns, in) / due_day_ns * due_day_ns + (tomorrow ? due_day_ns : 0);
    std::int64_t at = first_shown(shown, in);
    if (time->of_year) {  // the next such day; the 29 February is up to eight years ahead
        at = 0;
        for (int years = 0; at <= now_ns && years <= 9; ++years)
            at = first_shown(in_last_year(shown, shown_ns(now_ns, in) + years * due_year_ns), in);
    }
    if (at <= now_ns) return base::invalid_argument(msg("\"%1\" is in the past; write a future time, such as tomorrow 9:00", given));
    return at;
}

}  // namespace indoubt::view
