// SPDX-License-Identifier: GPL-3.0-or-later
// Prepares the values of a small chart for drawing. Pure functions, tested without a window.
#pragma once
#include <QVector>

namespace indoubt::console::plots {

struct Line {
    QVector<double> seconds, values;
};
// The line through the values. NaN breaks it. A value between two gaps gets a short segment, because otherwise only its label would be
// visible.
Line lineOf(const QVector<double>& timesMs, const QVector<double>& values);

// The top of the scale, ignoring outliers: one value in ten may lie above it if including it would flatten the others.
double usualMost(QVector<double> values);

}  // namespace indoubt::console::plots
