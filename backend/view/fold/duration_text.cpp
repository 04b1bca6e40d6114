// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/duration_text.h"

namespace indoubt::view {

std::string duration_text(std::int64_t ns) {
    if (ns < 0) return "-" + duration_text(-ns);
    static constexpr struct {
        std::int64_t ns;
        const char* unit;
    } units[] = {{86'400'000'000'000, " d"}, {3'600'000'000'000, " h"}, {60'000'000'000, " min"},
                 {1'000'000'000, " s"},      {1'000'000, " ms"},        {1'000, " us"}};
    for (const auto& unit : units) {
        if (ns < unit.ns) continue;
        if (unit.ns == 1'000'000'000 && ns >= 10 * unit.ns)
            return std::to_string(ns / unit.ns) + unit.unit;  // seconds that are full, as a clock shows them
        const std::int64_t tenths = (ns * 10 + unit.ns / 2) / unit.ns;
        if (tenths >= 100 || unit.ns >= 60'000'000'000)
            return std::to_string((tenths + (unit.ns >= 60'000'000'000 ? 0 : 5)) / 10) + unit.unit;
        return std::to_string(tenths / 10) + (tenths % 10 ? "." + std::to_string(tenths % 10) : "") + unit.unit;
    }
    return std::to_string(ns) + " ns";
}

}  // namespace indoubt::view
