// SPDX-License-Identifier: GPL-3.0-or-later
// Arranges the figures of a day into the sections of its report, and gives each row the filter that lists its payments.
#pragma once
#include <vector>

#include "client/report/day.h"

namespace indoubt::report {

std::vector<DaySection> day_sections(const DayReport& report);

}  // namespace indoubt::report
