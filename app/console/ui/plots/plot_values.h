// SPDX-License-Identifier: GPL-3.0-or-later
// What a small chart makes of its values before it draws them. Pure; tested without a window.
#pragma once
#include <QVector>

namespace indoubt::console::plots {

struct Line {
    QVector<double> seconds, values;
};
// The line through them. NaN breaks it, and a value between two gaps gets a short one of its own, or only its name would be seen.
Line lineOf(const QVector<double>& timesMs, const QVector<double>& values);

double mostOf(const QVector<double>& values);  // 0: there is none
// How high the scale has to reach for the usual ones: one value in ten may lie above it where it would press all the others flat.
double usualMost(QVector<double> values);

}  // namespace indoubt::console::plots
