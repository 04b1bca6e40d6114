// SPDX-License-Identifier: GPL-3.0-or-later
// Arranges the figures of a day into the sections of its report, and gives each row the filter that lists its payments.
#pragma once
#include <vector>

#include "client/report/day.h"

namespace indoubt::report {

std::vector<DaySection> day_sections(const DayReport& report);

// The terms that select the finished payments that are paid (COMMIT) or unpaid (ABORT), or else the unresolved ones.
std::string outcome_terms(const DayReport& report, events::Outcome outcome);

// A term to append to a filter, with its leading space.
std::string day_term(const std::string& field, const std::string& value);

}  // namespace indoubt::report
