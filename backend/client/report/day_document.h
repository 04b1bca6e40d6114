// SPDX-License-Identifier: GPL-3.0-or-later
// The daily report as a document for people and as a CSV file. Pure functions; any thread.
#pragma once
#include <string>
#include <vector>

#include "base/csv_writer.h"
#include "client/report/day.h"

namespace indoubt::report {

Report day_document(const DayReport& report);
// One line for each row and currency, and one for the latency of each hour. It is the same in every language.
std::string day_csv(const DayReport& report, const base::CsvStyle& style);

std::vector<Text> day_headlines(const DayReport& report, bool with_attempts = true);
std::vector<Text> day_notes(const DayReport& report);  // what the figures cover, and what they are compared with
std::vector<Text> latency_sentences(const summary::Latency& now, const summary::Latency& before);
std::string change_text(base::WideSum now, base::WideSum before);  // "+12%"; empty if there was nothing before

}  // namespace indoubt::report
