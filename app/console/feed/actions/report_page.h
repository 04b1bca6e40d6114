// SPDX-License-Identifier: GPL-3.0-or-later
// The charts of a report as pictures, for a page that cannot draw SVG itself. GUI thread.
#pragma once
#include <QImage>
#include <QList>

#include "client/report/report.h"

namespace indoubt::console::feed {

QList<QImage> picturesOf(const report::Report& report);

}  // namespace indoubt::console::feed
