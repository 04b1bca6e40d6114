// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/duration_text.h"

#include <array>
#include <cstddef>

namespace indoubt::base {

namespace {

enum class TimeUnit : std::uint8_t { ns, us, ms, s, min, h, d };

struct DurationParts {
    std::string number;
    TimeUnit unit = TimeUnit::s;
    std::int64_t rest = 0;  // In the next smaller unit; not shown if 0.
};

struct UnitOfTime {
    std::int64_t ns;
    const char* pattern;
    const char* pattern_with_rest = nullptr;
};
constexpr std::array<UnitOfTime, 7> units_of_time{{{1, translatable("%1 ns")},
                                                   {1'000, translatable("%1 us")},
                                                   {1'000'000, translatable("%1 ms")},
                                                   {1'000'000'000, translatable("%1 s")},
                                                   {60'000'000'000, translatable("%1 min"), translatable("%1 min %2 s")},
                                                   {3'600'000'000'000, translatable("%1 h"), translatable("%1 h %2 min")},
                                                   {86'400'000'000'000, translatable("%1 d"), translatable("%1 d %2 h")}}};

const UnitOfTime& unit_of_time(TimeUnit unit) { return units_of_time.at(static_cast<std::size_t>(unit)); }
TimeUnit next_smaller(TimeUnit unit) { return static_cast<TimeUnit>(static_cast<int>(unit) - 1); }

Text text_of_parts(const DurationParts& parts) {
    const UnitOfTime& unit = unit_of_time(parts.unit);
    return parts.rest == 0 ? msg(unit.pattern, parts.number) : msg(unit.pattern_with_rest, parts.number, parts.rest);
}

DurationParts duration_parts(std::int64_t ns) {
    if (ns <= 0) return {"0", TimeUnit::s};
    TimeUnit unit = TimeUnit::d;
    while (ns < unit_of_time(unit).ns) unit = next_smaller(unit);
    const std::int64_t size = unit_of_time(unit).ns, whole = ns / size;
    if (unit > TimeUnit::s) return {std::to_string(whole), unit, ns % size / unit_of_time(next_smaller(unit)).ns};
    if (unit == TimeUnit::s && whole >= 10) return {std::to_string(whole), unit};  // Truncated, as a clock shows seconds.
    const std::int64_t tenths = (ns * 10 + size / 2) / size;
    if (tenths >= 100 || tenths % 10 == 0) return {std::to_string((tenths + 5) / 10), unit};
    return {std::to_string(tenths / 10) + "." + std::to_string(tenths % 10), unit};
}

DurationParts exact_duration_parts(std::int64_t ns) {
    TimeUnit unit = TimeUnit::h;
    while (unit != TimeUnit::ms && ns % unit_of_time(unit).ns != 0) unit = next_smaller(unit);
    return {std::to_string(ns / unit_of_time(unit).ns), unit};
}

}  // namespace

Text duration_text(std::int64_t ns) { return text_of_parts(duration_parts(ns)); }

Text short_duration_text(std::int64_t ns) {
    if (ns < 0) return "-" + short_duration_text(-ns);
    const DurationParts parts = duration_parts(ns);
    return text_of_parts({parts.number, parts.unit});
}

Text exact_duration_text(std::int64_t ns) { return text_of_parts(exact_duration_parts(ns)); }

std::string duration_literal(std::int64_t ns) {
    const DurationParts parts = exact_duration_parts(ns);
    return parts.number + (parts.unit == TimeUnit::h ? "h" : parts.unit == TimeUnit::min ? "m" : parts.unit == TimeUnit::s ? "s" : "ms");
}

}  // namespace indoubt::base
