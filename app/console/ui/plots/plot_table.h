// SPDX-License-Identifier: GPL-3.0-or-later
// The values of a chart as a table in a window of its own.
#pragma once

#include <QList>
#include <QStringList>

#include "ui/plots/time_series_plot.h"

namespace indoubt::console::plots {

// `heads` begins with the name of the column of times.
void openTable(QWidget* parent, const QString& title, const QStringList& heads, const QList<TableRow>& rows);

}  // namespace indoubt::console::plots
