// SPDX-License-Identifier: GPL-3.0-or-later
// A bar or line chart of a time range in a report. It is drawn as SVG, so that the page is self-contained, and uses patterns as well as
// colours, so that it prints in greyscale. Its caption describes it in words. Pure functions; any thread.
#pragma once
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"

namespace indoubt::report {

struct Series {
    enum class Look : unsigned char { full, hollow, grey, line, dashed };  // the first three are stacked bars
    Text name;
    Look look = Look::full;
    std::vector<double> values;  // negative: no value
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
    std::vector<Mark> ticks;                               // labels of the time axis
    std::vector<std::pair<double, double>> troubles = {};  // ranges with a grey background
    Text trouble = {};                                     // the legend for those ranges: "something was wrong"
    bool durations = false;                                // the values are in ms, on a logarithmic scale
};

inline constexpr int plot_width = 680, plot_height = 190;
std::string svg(const Plot& plot);

}  // namespace indoubt::report
