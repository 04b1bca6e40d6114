// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/summary_json.h"

#include <algorithm>
#include <string>

#include "cli/common/completeness.h"
#include "cli/common/json.h"

namespace indoubt::cli {

namespace {

Json instant_or_null(std::int64_t hlc) { return hlc == 0 ? Json() : Json(view::utc_text(hlc)); }

// Amounts are decimal text, because a sum may not fit in 64 bits.
Json with_figure(Json object, const summary::Figure& figure) {
    Json by_currency = Json::object();
    for (const summary::Sum& sum : figure.money) {
        std::string digits = base::wide_sum_text(sum.minor, sum.currency);
        digits.resize(digits.find(' '));
        std::erase(digits, ',');
        by_currency[sum.currency.code()] = digits;
    }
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
                                                                    : "open";
    const Json reason = total.refusal == events::Refusal::none ? Json() : Json(std::string(events::word(total.refusal)));
    return with_figure({{"outcome", outcome}, {"reason", reason}}, total.figure);
}

Json action_line_json(const summary::ActionLine& line) {
    return {{"time", instant_or_null(line.order.hlc)}, {"actor", line.order.actor},
            {"action", line.order.action.english()},   {"payments", line.payments},
            {"reason", line.order.reason.english()},   {"ticket", line.order.ticket}};
}

}  // namespace

Json summary_json(summary::Span span, const summary::RangeSummary& range) {
    summary::Figure waited;
    for (const summary::StateTotal& state : range.waited) waited.add(state.figure);
    std::uint64_t rejected = 0;
    for (const summary::Count& reason : range.rejected) rejected += reason.count;
    const auto counted_cause = [](const summary::CauseTotal& cause) { return with_figure(past_cause_json(cause), cause.waited); };
    return {{"from", instant_or_null(span.from_hlc)},
            {"until", instant_or_null(span.until_hlc)},
            {"totals", list_of(range.totals, outcome_total_json)},
            {"waited", with_figure(Json::object(), waited)},
            {"rejected", rejected},
            {"causes", list_of(range.causes, counted_cause)},
            {"cause_count", range.cause_count},
            {"actions", list_of(range.actions.lines, action_line_json)},
            {"action_records", range.actions.records},
            {"complete_until", to_json(range.complete_until)}};
}

Json incidents_json(const summary::RangeSummary& found) {
    Json incidents = Json::array();
    for (auto one = found.incidents.rbegin(); one != found.incidents.rend(); ++one)
        incidents.push_back({{"from", instant_or_null(one->from_hlc)},
                             {"until", instant_or_null(one->until_hlc)},
                             {"causes", list_of(one->causes, past_cause_json)},
                             {"cause_count", one->cause_count}});
    return {{"incidents", incidents}, {"matched", found.incident_count}, {"complete_until", to_json(found.complete_until)}};
}

}  // namespace indoubt::cli
