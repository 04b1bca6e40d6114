// SPDX-License-Identifier: GPL-3.0-or-later
// The daily report as rows of figures. The document, the CSV file, JSON and the console's charts all show these rows.
#pragma once
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "client/api/settlement_calls.h"
#include "client/report/calendar_day.h"
#include "client/report/words.h"
#include "payments/statements/statement.h"
#include "view/fold/view.h"
#include "view/summary/day_summary.h"

namespace indoubt::report {

struct DayRow {
    std::string key;  // for programs
    Text label;
    std::string filter;  // lists its payments; empty: no filter does
    summary::Volumes volumes = {}, last_week = {};
    std::optional<summary::RiskSelection> risk = {};  // for read_assessed()

    std::vector<base::Currency> currencies() const;  // of either day
    std::string filter_in(base::Currency currency) const;
};

struct DaySection {
    std::string id;  // for programs
    Text title, column;
    bool compared = true;  // the rows have last week's figures
    std::vector<DayRow> rows = {};
    std::vector<Text> remarks = {};
    Text counted = msg("Payments");
    view::Scope scope = view::Scope::attempts;  // of the rows' filters
    bool complete = true;                       // apart from DayReport::complete_until
};

struct DayReport {
    CalendarDay day;
    Reader reader;
    std::string zone;  // "Europe/Berlin", or "UTC+01:00" if it has no name
    view::View nodes;
    bool in_progress = false;  // last week's figures then end at the same clock time
    summary::DaySummary figures, last_week;
    summary::RangeSummary range;             // for the outages and the rejected submissions
    client::PositionList positions;          // now
    Text positions_unknown;                  // why they could not be read
    statements::DifferenceList differences;  // open now
    view::CompleteUntil complete_until;
    std::vector<DaySection> sections;

    const DaySection& section(std::string_view id) const;  // it must exist
};

// `day` is as in CalendarDay::parse(). It blocks, so it is not for a GUI's thread.
base::Result<DayReport> read_day(client::OperatorClient& client, const std::string& day, const Reader& reader,
                                 const std::stop_token& stop = {});

}  // namespace indoubt::report
