// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/summary_json.h"

#include <algorithm>
#include <string>

#include "cli/common/completeness.h"
#include "cli/common/json.h"
#include "client/report/day_document.h"
#include "client/report/incident.h"
#include "view/queries/payment_status.h"
#include "view/summary/incident_text.h"

namespace indoubt::cli {

namespace {

Json instant_or_null(std::int64_t hlc) { return hlc == 0 ? Json() : Json(view::utc_text(hlc)); }

// Amounts are decimal text, because a sum may not fit in 64 bits.
Json with_figure(Json object, const summary::Figure& figure) {
    Json by_currency = Json::object();
    for (const summary::Sum& sum : figure.money) by_currency[sum.currency.code()] = summary::plain_decimal(sum);
    object["payments"] = figure.count;
    object["amounts"] = by_currency;
    return object;
}

Json past_cause_json(const summary::CauseTotal& cause) {
    return {{"kind", cause.kind},
            {"node", nullable(cause.node.name())},
            {"text", cause.text.english()},
            {"since", instant_or_null(cause.since_hlc)},
            {"until", instant_or_null(cause.until_hlc)}};
}

Json outcome_total_json(const summary::Total& total) {
    const char* outcome = total.outcome == events::Outcome::commit  ? "committed"
                          : total.outcome == events::Outcome::abort ? "aborted"
                          : total.dismissed                         ? "dismissed"
                                                                    : "open";
    const Json reason = total.refusal == events::Refusal::none ? Json() : Json(std::string(events::word(total.refusal)));
    return with_figure({{"outcome", outcome}, {"reason", reason}}, total.figure);
}

Json action_line_json(const summary::ActionLine& line) {
    return {{"time", instant_or_null(line.order.hlc)}, {"actor", line.order.actor},
            {"action", line.order.action.english()},   {"payments", line.payments},
            {"reason", line.order.reason.english()},   {"ticket", line.order.ticket}};
}

Json counted_cause(const summary::CauseTotal& cause) { return with_figure(past_cause_json(cause), cause.waited); }

std::uint64_t rejected_submissions(const summary::RangeSummary& range) {
    std::uint64_t rejected = 0;
    for (const summary::Count& reason : range.rejected) rejected += reason.count;
    return rejected;
}

Json day_latency_json(const summary::Latency& latency) {
    if (latency.count == 0) return {};
    return {{"payments", latency.count},
            {"p50_us", latency.p50_us},
            {"p99_us", latency.p99_us},
            {"longest_us", latency.longest_us},
            {"slow", latency.slow}};
}

Json day_rows_json(const report::DaySection& section) {
    return list_of(section.rows, [&](const report::DayRow& row) {
        Json object = with_figure({{"key", nullable(row.key)}, {"filter", nullable(row.filter)}}, summary::figure_of(row.volumes));
        if (section.compared) object["last_week"] = with_figure(Json::object(), summary::figure_of(row.last_week));
        return object;
    });
}

Json day_positions_json(const client::CurrencyPositions& positions) {
    const auto bank_json = [](const client::BankPosition& bank) -> Json {
        return {
            {"bank", bank.bank.name()}, {"owes_minor", bank.owes_minor}, {"due_minor", bank.due_minor}, {"lacks_minor", bank.lacks_minor}};
    };
    return {{"currency", positions.currency.code()}, {"state", positions.state}, {"banks", list_of(positions.banks, bank_json)}};
}

}  // namespace

Json day_json(const report::DayReport& report) {
    const summary::DaySummary& figures = report.figures;
    Json all{{"day", report.day.date()},
             {"from", instant_or_null(report.day.span().from_hlc)},
             {"until", instant_or_null(report.day.span().until_hlc)},
             {"time_zone", report.zone},
             {"in_progress", report.in_progress},
             {"latency", day_latency_json(figures.latency)},
             {"last_week", {{"day", report.day.week_before().date()}, {"latency", day_latency_json(report.last_week.latency)}}},
             {"rejected", rejected_submissions(report.range)},
             {"on_hold", with_figure(Json::object(), {0, figures.on_hold})["amounts"]},
             {"stuck_since", instant_or_null(figures.oldest_stuck_hlc)},
             {"causes", list_of(report.range.causes, counted_cause)},
             {"cause_count", report.range.cause_count},
             {"positions", report.positions_unknown.empty() ? list_of(report.positions.currencies, day_positions_json) : Json()},
             {"differences_complete", report.differences.incomplete.empty()},
             {"review_time", figures.review_longest_ns == 0
                                 ? Json()
                                 : Json{{"median_ns", figures.review_median_ns}, {"longest_ns", figures.review_longest_ns}}},
             {"complete_until", to_json(report.complete_until)}};
    for (const report::DaySection& section : report.sections) all[section.id] = day_rows_json(section);
    for (std::size_t hour = 0; hour < figures.hours.size(); ++hour)
        all["hours"][hour]["latency"] = day_latency_json(figures.hours[hour].latency);
    return all;
}

Json impact_json(const summary::Impact& impact) {
    const auto figure = [](const summary::Figure& one) { return with_figure(Json::object(), one); };
    return {{"stuck", figure(impact.stuck)},
            {"aborted", figure(impact.aborted)},
            {"rejected", figure(impact.rejected)},
            {"delayed", figure(impact.delayed)},
            {"requests", Json{{"answered", impact.requests.answered},
                              {"failed", impact.requests.failed},
                              {"connections_refused", impact.requests.connections_refused},
                              {"complete", impact.requests.complete}}}};
}

Json summary_json(summary::Span span, const summary::RangeSummary& range) {
    summary::Figure waited;
    for (const summary::StateTotal& state : range.waited) waited.add(state.figure);
    return {{"from", instant_or_null(span.from_hlc)},
            {"until", instant_or_null(span.until_hlc)},
            {"totals", list_of(range.totals, outcome_total_json)},
            {"payments", list_of(range.payments,
                                 [](const summary::StatusTotal& total) {
                                     return with_figure({{"state", view::word(total.status)}}, total.figure);
                                 })},
            {"waited", with_figure(Json::object(), waited)},
            {"rejected", rejected_submissions(range)},
            {"causes", list_of(range.causes, counted_cause)},
            {"cause_count", range.cause_count},
            {"actions", list_of(range.actions.lines, action_line_json)},
            {"action_records", range.actions.records},
            {"complete_until", to_json(range.complete_until)}};
}

Json incidents_json(const summary::RangeSummary& found, const std::vector<summary::RangeSummary>& impacts) {
    Json incidents = Json::array();
    for (auto one = found.incidents.rbegin(); one != found.incidents.rend(); ++one)
        incidents.push_back({{"from", instant_or_null(one->from_hlc)},
                             {"until", instant_or_null(one->until_hlc)},
                             {"report_since", instant_or_null(summary::span_of(*one, 0).from_hlc)},
                             {"causes", list_of(one->causes, past_cause_json)},
                             {"cause_count", one->cause_count},
                             {"title", summary::title_of(*one)},
                             {"impact", incidents.size() < impacts.size() ? impact_json(impacts[incidents.size()].impact) : Json()}});
    return {{"incidents", incidents}, {"matched", found.incident_count}, {"complete_until", to_json(found.complete_until)}};
}

}  // namespace indoubt::cli
