// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/day.h"

#include <algorithm>
#include <utility>

#include "base/time_zone.h"
#include "client/api/statement_calls.h"
#include "client/report/day_sections.h"
#include "view/export/csv_tables.h"
#include "view/fold/xa.h"
#include "view/summary/breaks.h"

namespace indoubt::report {

std::vector<base::Currency> DayRow::currencies() const {
    summary::Volumes both = volumes;
    summary::add(both, last_week);
    std::vector<base::Currency> all;
    for (const summary::Volume& one : both) all.push_back(one.sum.currency);
    return all;
}

std::string DayRow::filter_in(base::Currency currency) const {
    if (filter.empty() || currency.empty()) return {};
    const std::string term = " currency:" + currency.code();
    return filter.ends_with(term) ? filter : filter + term;
}

const DaySection& DayReport::section(std::string_view id) const { return *std::ranges::find(sections, id, &DaySection::id); }

base::Result<DayReport> read_day(client::OperatorClient& client, const std::string& day, const Reader& reader,
                                 const std::stop_token& stop) {
    const auto parsed = CalendarDay::parse(day, reader.now_hlc, reader.zone);
    if (!parsed) return parsed.error();
    const auto info = client.info();
    if (!info) return info.error();
    if (view::has_databases(info->shape))
        return base::failed_precondition(msg("a daemon for XA databases has no payments and no daily report; use the shift report"));

    DayReport report;
    report.day = *parsed;
    report.reader = reader;
    report.zone = !reader.zone ? "UTC" : reader.zone == base::business_offset ? info->time_zone : base::machine_time_zone();
    if (const std::string start = view::iso_time(parsed->start(0), reader.zone); report.zone.empty())
        report.zone = "UTC" + start.substr(start.find_last_of("+-"));
    report.nodes = summary::Cluster(info->shape, {}).nodes;
    const Span span = report.day.span();
    report.in_progress = reader.now_hlc < span.until_hlc;
    const auto read = [&](const CalendarDay& wanted, std::int64_t until_hlc, summary::DaySummary& figures) -> base::Result<> {
        const auto found = client.summarise({{wanted.start(0), until_hlc}, false, wanted.starts()}, stop);
        if (!found) return found.error();
        if (!found->day || found->day->hours.size() != CalendarDay::hours)
            return base::data_loss(msg("cannot decode the response from the service: %1", "day"));
        figures = *found->day;
        report.complete_until = view::earlier_of(report.complete_until, found->complete_until);
        return base::Ok{};
    };
    const CalendarDay before = report.day.week_before();
    const std::int64_t before_until = report.in_progress ? before.same_clock_time(reader.now_hlc) : before.span().until_hlc;
    if (auto done = read(report.day, span.until_hlc, report.figures); !done) return done.error();
    if (auto done = read(before, before_until, report.last_week); !done) return done.error();

    auto range = client.summarise({span}, stop);
    if (!range) return range.error();
    report.range = std::move(*range);
    report.complete_until = view::earlier_of(report.complete_until, report.range.complete_until);
    if (auto positions = client::positions(client))
        report.positions = std::move(*positions);
    else
        report.positions_unknown = positions.error().message;
    if (auto differences = client.statement_calls().differences({}))
        report.differences = std::move(*differences);
    else
        report.differences.incomplete = differences.error().message;
    report.sections = day_sections(report);
    return report;
}

}  // namespace indoubt::report
