// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/calendar_day.h"

#include <string_view>

#include "base/time_text.h"
#include "base/time_zone.h"
#include "view/fold/text_match.h"

namespace indoubt::report {

namespace {

constexpr std::int64_t clock_hour_ns = 3'600'000'000'000, clock_day_ns = 24 * clock_hour_ns;
constexpr std::int64_t year_2000_ns = 10'957 * clock_day_ns;

std::string minute_text(std::int64_t ns) { return base::utc_text(ns, "%Y-%m-%dT%H:%M"); }

std::string utc_filter(std::int64_t from_ns, std::int64_t before_ns) {
    return "at:" + minute_text(from_ns) + "Z.." + minute_text(before_ns - 1) + "Z";
}

}  // namespace

base::Result<CalendarDay> CalendarDay::parse(const std::string& text, std::int64_t now_hlc, view::Zone zone) {
    const std::int64_t now = view::shown_ns(now_hlc, zone);
    const CalendarDay today(now - now % clock_day_ns, zone);
    if (view::lower(text) == "today") return today;
    if (view::lower(text) == "yesterday") return CalendarDay(today.m_midnight - clock_day_ns, zone);
    const auto time = view::read_time(text);
    if (!time || time->offset_s || time->covers.to - time->covers.from != clock_day_ns - 1)
        return base::invalid_argument(msg("\"%1\" is not a day; use today, yesterday or a date such as %2", text, today.date()));
    const CalendarDay day(time->of_year ? view::in_last_year(time->covers.from, now) : time->covers.from, zone);
    if (day.m_midnight > now) return base::invalid_argument(msg("%1 has not begun; today is %2", text, today.date()));
    if (day.m_midnight < year_2000_ns) return base::invalid_argument(msg("%1 is before the year 2000", text));
    return day;
}

std::string CalendarDay::date() const { return minute_text(m_midnight).substr(0, std::string_view("2026-11-20").size()); }

std::int64_t CalendarDay::start(std::size_t hour) const {
    return view::first_shown(m_midnight + static_cast<std::int64_t>(hour) * clock_hour_ns, m_zone);
}

std::vector<std::int64_t> CalendarDay::starts() const {
    std::vector<std::int64_t> all;
    for (std::size_t hour = 0; hour < hours; ++hour) all.push_back(start(hour));
    return all;
}

bool CalendarDay::has_clock_change() const { return start(hours) - start(0) != clock_day_ns; }

CalendarDay CalendarDay::week_before() const { return {m_midnight - 7 * clock_day_ns, m_zone}; }

std::int64_t CalendarDay::same_clock_time(std::int64_t hlc) const {
    return view::first_shown(m_midnight + view::shown_ns(hlc, m_zone) % clock_day_ns, m_zone);
}

std::string CalendarDay::filter() const { return m_zone == base::business_offset ? utc_filter(start(0), start(hours)) : "at:" + date(); }

std::string CalendarDay::filter(std::size_t hour) const {
    if ((has_clock_change() || m_zone == base::business_offset) && start(hour) < start(hour + 1))
        return utc_filter(start(hour), start(hour + 1));
    const std::int64_t shown = m_midnight + static_cast<std::int64_t>(hour) * clock_hour_ns;
    return "at:" + minute_text(shown) + ".." + minute_text(shown + clock_hour_ns - 1);
}

std::string hour_text(std::size_t hour) { return (hour < 10 ? "0" : "") + std::to_string(hour) + ":00"; }

}  // namespace indoubt::report
