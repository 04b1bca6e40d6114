// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/day_document.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <utility>

#include "base/duration_text.h"
#include "client/report/day_sections.h"
#include "client/report/incident.h"
#include "view/queries/payment_status.h"

namespace indoubt::report {

namespace {

constexpr std::size_t currencies_charted = 3;

Text latency_cell(std::int64_t us) { return base::duration_text(us * 1000); }

bool has_last_week(const DayReport& report) { return !report.last_week.groups.empty() || !report.last_week.risk.empty(); }

// A row takes one line for each currency, because amounts in different currencies cannot be added.
Table section_table(const DaySection& section, bool compared) {
    Table table{section.title, {{section.column}}, {}, section.remarks};
    for (const Text& title : {section.counted, msg("Amount")}) {
        table.columns.push_back({title, Of::number});
        if (compared) table.columns.insert(table.columns.end(), {{msg("Last week"), Of::number}, {msg("Difference"), Of::number}});
    }
    for (const DayRow& row : section.rows) {
        Text label = row.label;
        for (const base::Currency currency : row.currencies()) {
            const summary::Volume now = summary::volume_in(row.volumes, currency), before = summary::volume_in(row.last_week, currency);
            const auto amount = [&](base::WideSum minor) {
                return currency.empty() ? msg("unknown") : verbatim(base::wide_sum_text(minor, currency));
            };
            std::vector<Text> cells{std::exchange(label, {}), verbatim(count_text(now.count))};
            if (compared) cells.insert(cells.end(), {verbatim(count_text(before.count)), verbatim(change_text(now.count, before.count))});
            cells.push_back(amount(now.sum.minor));
            if (compared) cells.insert(cells.end(), {amount(before.sum.minor), verbatim(change_text(now.sum.minor, before.sum.minor))});
            table.rows.push_back(std::move(cells));
        }
    }
    return table;
}

Table hourly_latency_table(const DayReport& report) {
    Table table{msg("Commit latency by hour"),
                {{msg("Hour"), Of::as_is},
                 {msg("Median"), Of::number},
                 {msg("p99"), Of::number},
                 {msg("Longest"), Of::number},
                 {msg("Over 2 s"), Of::number}},
                {}};
    for (std::size_t hour = 0; hour < CalendarDay::hours; ++hour)
        if (const summary::Latency& one = report.figures.hours[hour].latency; one.count > 0)
            table.rows.push_back({verbatim(hour_text(hour)), latency_cell(one.p50_us), latency_cell(one.p99_us),
                                  latency_cell(one.longest_us), verbatim(count_text(one.slow))});
    return table;
}

Plot hourly_plot(Text title) {
    Plot plot;
    plot.title = std::move(title);
    for (std::size_t hour = 0; hour < CalendarDay::hours; hour += 3) plot.ticks.push_back({static_cast<double>(hour), hour_text(hour)});
    return plot;
}

// The amounts in `currency`, or without one the number of payments.
Plot volume_plot(const DayReport& report, base::Currency currency) {
    const auto measure = [&](const summary::Volumes& volumes) {
        return currency.empty() ? base::WideSum{summary::figure_of(volumes).count} : summary::volume_in(volumes, currency).sum.minor;
    };
    const double unit = currency.empty() ? 1 : std::pow(10, currency.minor_digits());
    Plot plot =
        hourly_plot(currency.empty() ? msg("Successful attempts per hour") : msg("%1 per hour in successful attempts", currency.code()));
    plot.series = {{verbatim(report.day.date()), Series::Look::full, {}}, {msg("Last week"), Series::Look::line, {}}};
    const std::vector<DayRow>& rows = report.section("hours").rows;
    for (std::size_t hour = 0; hour < rows.size(); ++hour) {
        const bool begun = report.day.start(hour) <= report.reader.now_hlc;
        plot.series[0].values.push_back(static_cast<double>(measure(rows[hour].volumes)) / unit);
        plot.series[1].values.push_back(begun ? static_cast<double>(measure(rows[hour].last_week)) / unit : -1);
    }
    if (!has_last_week(report)) plot.series.pop_back();
    const DayRow& peak = *std::ranges::max_element(rows, {}, [&](const DayRow& row) { return measure(row.volumes); });
    const base::WideSum most = measure(peak.volumes);
    plot.caption = {msg("The peak was %1, in the hour from %2.",
                        currency.empty() ? count_text(static_cast<std::uint64_t>(most)) : base::wide_sum_text(most, currency), peak.key)};
    return plot;
}

std::vector<Plot> day_plots(const DayReport& report) {
    if (report.figures.latency.count == 0) return {};
    std::vector<Plot> plots{volume_plot(report, {})};
    for (const DayRow& row : report.section("currencies").rows)
        if (!row.key.empty() && !row.volumes.empty() && plots.size() <= currencies_charted)
            plots.push_back(volume_plot(report, row.volumes.front().sum.currency));
    Plot& latency = plots.emplace_back(hourly_plot(msg("Commit latency")));
    latency.durations = true;
    latency.caption = latency_sentences(report.figures.latency, report.last_week.latency);
    latency.series = {{msg("median"), Series::Look::line, {}}, {msg("p99"), Series::Look::dashed, {}}};
    for (const summary::Hour& hour : report.figures.hours) {
        latency.series[0].values.push_back(hour.latency.count == 0 ? -1 : static_cast<double>(hour.latency.p50_us) / 1000);
        latency.series[1].values.push_back(hour.latency.count == 0 ? -1 : static_cast<double>(hour.latency.p99_us) / 1000);
    }
    return plots;
}

}  // namespace

std::string change_text(base::WideSum now, base::WideSum before) {
    constexpr base::WideSum percent_max = 9999;
    if (before <= 0) return {};
    const base::WideSum percent = ((now < before ? before - now : now - before) * 100 + before / 2) / before;
    const char* sign = percent > percent_max ? ">+" : percent == 0 ? "" : now < before ? "-" : "+";
    return sign + std::to_string(static_cast<int>(std::min(percent, percent_max))) + "%";
}

std::vector<Text> day_headlines(const DayReport& report, bool with_attempts) {
    std::vector<Text> sentences;
    if (!report.complete_until.exact()) sentences.push_back(view::incomplete_text(report.complete_until, report.reader.zone));
    const auto count = [&](std::size_t row) { return count_text(summary::figure_of(report.section("outcomes").rows[row].volumes).count); };
    summary::Volumes all, paid;
    for (const summary::StatusVolumes& total : report.figures.payments) {
        summary::add(all, total.volumes);
        if (view::is_paid(total.status)) summary::add(paid, total.volumes);
    }
    const summary::Figure value = summary::figure_of(paid);
    const std::string payments = count_text(summary::figure_of(all).count);
    if (!value.money.empty())
        sentences.push_back(
            msg("Payments: %1, of which %2 paid (%3).", payments, count_text(value.count), summary::sums_text(value.money)));
    else
        sentences.push_back(msg("Payments: %1, of which %2 paid.", payments, count_text(value.count)));
    if (with_attempts) sentences.push_back(msg("Attempts: %1 successful, %2 failed, %3 in progress.", count(0), count(1), count(2)));
    if (report.section("outcomes").rows.size() > 3) sentences.push_back(msg("Dismissed attempts: %1.", count(3)));
    const std::uint64_t rejected = summary::count_selected(report.figures.risk, {{}, summary::RiskResult::rejected}) +
                                   summary::count_selected(report.figures.risk, {{}, summary::RiskResult::rejected_in_review});
    const std::uint64_t held = summary::count_selected(report.figures.risk, {{}, summary::RiskResult::in_review});
    if (rejected + held > 0)
        sentences.push_back(msg("Risk control rejected %1 and holds %2 for review.", count_text(rejected), count_text(held)));
    if (!report.differences.rows.empty())
        sentences.push_back(msg("Open statement differences: %1.", count_text(report.differences.rows.size())));
    return sentences;
}

std::vector<Text> day_notes(const DayReport& report) {
    std::vector<Text> sentences;
    const CalendarDay before = report.day.week_before();
    if (report.in_progress) sentences.push_back(msg("The day is not over."));
    sentences.push_back(!has_last_week(report) ? msg("There are no payments from a week earlier to compare with.")
                        : report.in_progress   ? msg("Last week is %1, up to the same time of day.", before.date())
                                               : msg("Last week is %1.", before.date()));
    for (const CalendarDay& day : {report.day, before})
        if (day.has_clock_change())
            sentences.push_back(msg("%1 lasts %2 because of a clock change.", day.date(),
                                    base::exact_duration_text(day.start(CalendarDay::hours) - day.start(0))));
    sentences.push_back(msg("The time zone is %1.", report.zone));
    return sentences;
}

std::vector<Text> latency_sentences(const summary::Latency& now, const summary::Latency& before) {
    if (now.count == 0) return {msg("No attempt was successful.")};
    std::vector<Text> sentences{msg("Median %1, p99 %2, longest %3; %4 over 2 s.", latency_cell(now.p50_us), latency_cell(now.p99_us),
                                    latency_cell(now.longest_us), count_text(now.slow))};
    if (before.count > 0)
        sentences.push_back(msg("Last week: median %1, p99 %2.", latency_cell(before.p50_us), latency_cell(before.p99_us)));
    return sentences;
}

Report day_document(const DayReport& report) {
    Report document = report_of(msg("Daily report"), report.day.span(), report.reader);
    document.subject = report.day.date();
    document.summary = day_headlines(report);
    for (Text& note : day_notes(report)) document.summary.push_back(std::move(note));
    add_reader(document, report.nodes, report.reader, false);
    document.plots = day_plots(report);
    for (const DaySection& section : report.sections) {
        if (section.id == "currencies") continue;  // the lines of the committed payments are the same
        document.tables.push_back(section_table(section, section.compared && has_last_week(report)));
        if (section.id != "stuck") continue;
        document.tables.push_back(causes_table(report.range, report.day.span(), report.reader));
        document.tables.back().title = msg("Outages and delays");
    }
    document.tables.push_back(hourly_latency_table(report));
    return document;
}

std::string day_csv(const DayReport& report, const base::CsvStyle& style) {
    using base::csv_count;
    std::string out = style.header({"day", "section", "key", "currency", "payments", "amount", "last_week_payments", "last_week_amount",
                                    "p50_us", "p99_us", "longest_us", "slow", "complete", "filter"});
    const base::CsvCell date = base::csv_time(report.day.date());
    const std::string complete = report.complete_until.exact() ? "yes" : "no";
    for (const DaySection& section : report.sections)
        for (const DayRow& row : section.rows)
            for (const base::Currency currency : row.currencies()) {
                base::CsvCells cells{date, section.id, row.key, currency.empty() ? "" : currency.code()};
                const auto add = [&](const summary::Volume& one, bool known) {
                    cells.push_back(known ? csv_count(one.count) : "");
                    cells.push_back(known && !currency.empty() ? base::csv_number(plain_decimal(one.sum)) : "");
                };
                add(summary::volume_in(row.volumes, currency), true);
                add(summary::volume_in(row.last_week, currency), section.compared);
                cells.insert(cells.end(), {"", "", "", "", section.complete ? complete : "no", row.filter_in(currency)});
                out += style.line(cells);
            }
    const auto add_latency = [&](const std::string& key, const summary::Latency& one, const std::string& filter) {
        if (one.count == 0) return;
        out +=
            style.line({date, "latency", key, "", csv_count(one.count), "", "", "", csv_count(one.p50_us), csv_count(one.p99_us),
                        csv_count(one.longest_us), csv_count(one.slow), complete, filter + outcome_terms(report, events::Outcome::commit)});
    };
    add_latency("day", report.figures.latency, report.day.filter());
    for (std::size_t hour = 0; hour < CalendarDay::hours; ++hour)
        add_latency(hour_text(hour), report.figures.hours[hour].latency, report.day.filter(hour));
    return out;
}

}  // namespace indoubt::report
