// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that nobody took in a stretch of time. They never began, so no payment tells of them.
#pragma once
#include "base/text.h"
#include "client/report/words.h"

namespace indoubt::report {

struct Rejections {
    std::vector<Text> sentences;  // how many, for each reason
    std::vector<Step> steps;      // when that began
};

// Out of all that the history has (client::HistorySpan::marks).
Rejections rejected_in(const std::vector<events::Event>& marks, Span span);

}  // namespace indoubt::report
