// SPDX-License-Identifier: GPL-3.0-or-later
// For how long nobody's payment was decided to be committed: the one place of a report that says so. Payments that were decided before may
// have come to their end meanwhile, and the chart of what commits took has them there. Pure; any thread.
#pragma once
#include "base/text.h"
#include "client/report/paid.h"

namespace indoubt::report {

// "Longest without a decision to commit: 1 min 52 s, from 09:03:12.301 on."; empty: that was too short to speak of, or nobody paid. While
// nobody has paid yet, or pays any more, nothing is missing. `lasts`: something was wrong at the end, so perhaps nobody could.
Text pause_text(const Paid& paid, Span span, bool lasts, view::Zone zone);

}  // namespace indoubt::report
