// SPDX-License-Identifier: GPL-3.0-or-later
// A day in the reader's time zone. It always has 24 clock hours: one that a clock change skips is empty, and one that repeats is longer.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "view/fold/written_time.h"
#include "view/summary/range_summary.h"

namespace indoubt::report {

class CalendarDay {
  public:
    static constexpr std::size_t hours = 24;

    CalendarDay() = default;
    // Accepts "today", "yesterday" and the dates of the filter language. The day must have begun.
    static base::Result<CalendarDay> parse(const std::string& text, std::int64_t now_hlc, view::Zone zone);

    std::string date() const;  // "2026-11-20"
    summary::Span span() const { return {start(0), start(hours) - 1}; }
    std::int64_t start(std::size_t hour) const;
    std::vector<std::int64_t> starts() const;
    bool has_clock_change() const;

    CalendarDay week_before() const;
    std::int64_t same_clock_time(std::int64_t hlc) const;  // when the clock shows on this day what it shows at `hlc`

    // Filter terms for the payments that began then, for a reader in the same zone. Those of the cluster's day hold in every zone.
    std::string filter() const;
    std::string filter(std::size_t hour) const;

  private:
    CalendarDay(std::int64_t midnight, view::Zone zone) : m_midnight(midnight), m_zone(zone) {}

    std::int64_t m_midnight = 0;  // as view::shown_ns() counts
    view::Zone m_zone = nullptr;
};

std::string hour_text(std::size_t hour);  // "09:00"

}  // namespace indoubt::report
