// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plots/plot_values.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace indoubt::console::plots {

Line lineOf(const QVector<double>& timesMs, const QVector<double>& values) {
    const double half = timesMs.size() > 1 ? (timesMs[1] - timesMs[0]) / 2000 : 0.5;
    const auto none = [&](qsizetype i) { return i < 0 || i >= values.size() || !std::isfinite(values[i]); };
    Line line;
    line.seconds.reserve(timesMs.size());
    line.values.reserve(timesMs.size());
    for (qsizetype i = 0; i < timesMs.size(); ++i) {
        const bool lone = !none(i) && none(i - 1) && none(i + 1);
        line.seconds << timesMs[i] / 1000 - (lone ? half : 0);
        line.values << values[i];
        if (!lone) continue;
        line.seconds << timesMs[i] / 1000 + half;
        line.values << values[i];
    }
    return line;
}

double usualMost(QVector<double> values) {
    constexpr double flat = 4;  // the others would have less than a quarter of the height
    constexpr qsizetype few = 5;
    values.removeIf([](double value) { return !std::isfinite(value); });
    if (values.isEmpty()) return 0;
    std::sort(values.begin(), values.end(), std::greater<>());
    if (values.size() < few) return values.front();  // too few values to identify outliers
    for (qsizetype above = std::max<qsizetype>(1, values.size() / 10); above > 0; --above)
        if (values[above] > 0 && values[above - 1] > flat * values[above]) return values[above];
    return values.front();
}

}  // namespace indoubt::console::plots
