// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/time_given.h"

#include "cli/common/context.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {

base::Result<std::int64_t> time_given(const std::string& option, const std::string& text, Meant meant) {
    if (text.empty()) return 0;
    auto time = view::read_time(text);
    if (!time)
        return base::invalid_argument(option + ": \"" + text + "\" is not a valid time; use 09:15, 09:15:30 or 2026-11-20T09:15:30Z");
    constexpr std::int64_t second = 1'000'000'000, day = 86400 * second;
    const view::Zone zone = time->offset_s ? nullptr : view::local_zone;
    const std::int64_t now = now_ns();
    if (time->offset_s) time = time->at_offset(*time->offset_s);
    std::int64_t shown = meant == Meant::end && time->covers.to - time->covers.from < second - 1 ? time->covers.to : time->covers.from;
    if (time->of_year) shown = view::in_last_year(shown, view::shown_ns(now, zone));
    if (time->of_day) shown += view::shown_ns(now, zone) / day * day;
    const std::int64_t at = view::first_shown(shown, zone);
    if (at > now) return base::invalid_argument(option + ": " + text + " is in the future; omit " + option + " to use the current time");
    return at;
}

}  // namespace indoubt::cli
