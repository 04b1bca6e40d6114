// SPDX-License-Identifier: GPL-3.0-or-later
// A chart of a report: what happened over a stretch of time, as bars or as lines. Drawn as SVG, so that a page needs nothing else, and in
// patterns besides colours, so that a print in grey says the same. Its caption says in words what is to be seen. Pure functions; any
// thread.
#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"

namespace indoubt::report {

struct Series {
    enum class Look : unsigned char { full, hollow, line, dashed };  // the first two are bars, which stand on each other
    Text name;
    Look look = Look::full;
    std::vector<double> values;  // below 0: there is none
};

struct Plot {
    Text title;
    std::vector<Text> caption;  // a sentence each, with the numbers
    std::int64_t from_s = 0, bucket_s = 1;
    std::vector<Series> series;  // of the same length
    struct Mark {
        double at = 0;  // in buckets from the left
        std::string text;
    };
    std::vector<Mark> ticks;                               // times below
    std::vector<std::pair<double, double>> troubles = {};  // grey behind the rest
    Text trouble = {};                                     // what that means: "something was wrong"
    bool durations = false;                                // values in ms, drawn by their powers of ten
};

inline constexpr int plot_width = 680, plot_height = 190;
std::string svg(const Plot& plot);

}  // namespace indoubt::report
