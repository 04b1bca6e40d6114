// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/incident.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "base/duration_text.h"
#include "client/report/databases.h"
#include "client/report/flow_plots.h"
#include "client/report/rejections.h"
#include "view/fold/causes/why.h"
#include "view/queries/payment_status.h"
#include "view/queries/waited.h"
#include "view/summary/breaks.h"
#include "view/summary/forced.h"
#include "view/summary/incident_text.h"

namespace indoubt::report {

namespace {

using summary::Figure;
using summary::RangeSummary;

constexpr std::size_t causes_shown = 30;

Text sum_of(const Figure& figure) { return figure.money.empty() ? msg("an unknown amount") : verbatim(summary::sums_text(figure.money)); }

Text money_cell(const Figure& figure) { return verbatim(figure.money.empty() ? "-" : summary::sums_text(figure.money)); }

void add_row(Table& table, const Text& what, const Figure& figure) {
    table.rows.push_back({what, verbatim(std::to_string(figure.count)), money_cell(figure)});
}

Figure all_waited(const RangeSummary& range) {
    Figure all;
    for (const summary::StateTotal& state : range.waited) all.add(state.figure);
    return all;
}

Table figures_table(const Text& title) {
    return {title, {{msg("Current state")}, {msg("Payments"), Of::count}, {msg("Amount"), Of::number}}, {}};
}

// An alert is a symptom, so the report lists it apart from the causes.
bool is_alert(const summary::CauseTotal& one) { return one.kind == view::word(view::Cause::Kind::rule); }

// No record shows such a cause. It is inferred from the payments that no outage explains.
bool is_inferred(const summary::CauseTotal& one) {
    return one.kind == view::word(view::Cause::Kind::not_delivered) || one.kind == view::word(view::Cause::Kind::no_answer);
}

std::vector<Text> period_cells(const summary::CauseTotal& one, Span span, const Reader& reader) {
    return {verbatim(time_beside(one.since_hlc, span.until_hlc, reader.zone)),
            one.until_hlc == 0 ? msg("ongoing") : verbatim(time_beside(one.until_hlc, span.until_hlc, reader.zone)), one.text};
}

Table alerts_table(const RangeSummary& range, Span span, const Reader& reader) {
    Table table{msg("Alerts"), {{msg("Start"), Of::as_is}, {msg("End")}, {msg("Alert")}}, {}};
    std::uint64_t all = 0;
    for (const summary::CauseTotal& one : range.causes)
        if (is_alert(one) && ++all <= causes_shown) table.rows.push_back(period_cells(one, span, reader));
    if (all > causes_shown) table.remarks.push_back(msg("And %1 more.", count_text(all - causes_shown)));
    return table;
}

Table outcomes_table(const RangeSummary& range) {
    Table table = figures_table(msg("Payments delayed over 2 s or forced"));
    for (const summary::StateTotal& state : range.waited) add_row(table, state.state, state.figure);
    if (!table.rows.empty()) table.remarks.push_back(msg("Payments that failed within two seconds are not included."));
    return table;
}

Table payments_table(const RangeSummary& range, Span span, const Reader& reader) {
    Table table{msg("Affected payments"),
                {{msg("Payment"), Of::as_is},
                 {msg("Debtor"), Of::as_is},
                 {msg("Creditor"), Of::as_is},
                 {msg("Amount"), Of::number},
                 {msg("Start"), Of::as_is},
                 {msg("State")},
                 {msg("Duration")}},
                {}};
    for (const view::Transaction& t : range.first) {
        static const events::Payment unknown;
        const events::Payment& paid = t.payment ? *t.payment : unknown;
        table.rows.push_back({verbatim(t.payment ? events::best_reference(paid) : t.xid.short_text()),
                              verbatim(party_name(paid.debtor, reader)), verbatim(party_name(paid.creditor, reader)),
                              verbatim(t.payment ? events::amounts_text(paid) : ""),
                              verbatim(time_beside(t.begun_hlc, span.until_hlc, reader.zone)), state_text(t, reader),
                              base::duration_text(t.age_ns(reader.now_hlc))});
    }
    std::set<std::string> keys;
    const auto is_retry = [&](const view::Transaction& t) { return t.payment && !keys.insert(t.payment->idempotency_key).second; };
    if (std::ranges::any_of(range.first, is_retry))
        table.remarks.push_back(msg("Some payments were retried. The impact counts each once, and the other figures count every attempt."));
    // An incident also lists payments that failed without waiting.
    const auto waited = [&](const view::Transaction& t) {
        return summary::was_forced(t) || view::had_to_wait(t, span.from_hlc, span.until_hlc, reader.now_hlc);
    };
    const auto shown = static_cast<std::uint64_t>(std::ranges::count_if(range.first, waited));
    if (shown < table.rows.size()) table.remarks.push_back(msg("Only the first payments that failed without waiting are listed."));
    if (const std::uint64_t all = all_waited(range).count; all > shown)
        table.remarks.push_back(
            msg("%1 more are not shown. Forced payments are listed first, followed by open ones.", count_text(all - shown)));
    return table;
}

Text waited_text(const RangeSummary& range) {
    const Figure all = all_waited(range);
    if (all.count == 0) return msg("No payment took more than two seconds or was forced.");
    return all.count == 1 ? msg("1 payment of %1 took more than two seconds or was forced.", sum_of(all))
                          : msg("%1 payments totalling %2 took more than two seconds or were forced.", count_text(all.count), sum_of(all));
}

// The forced outcomes and their consequences, most severe first.
std::vector<Text> forced_sentences(const RangeSummary& range) {
    const auto& [damaged, compensated, unsure, forced, at_stake, kept] = range.forced;
    std::vector<Text> sentences;
    if (damaged.count == 1)
        sentences.push_back(
            msg("1 payment of %1 was forced against the decision: heuristic damage of %2.", sum_of(damaged), summary::sums_text(at_stake)));
    if (damaged.count > 1)
        sentences.push_back(msg("%1 payments totalling %2 were forced against the decision: heuristic damage of %3.",
                                count_text(damaged.count), sum_of(damaged), summary::sums_text(at_stake)));
    if (compensated.count == 1)
        sentences.push_back(
            msg("1 payment of %1 was forced against the decision; the heuristic damage has been compensated.", sum_of(compensated)));
    if (compensated.count > 1)
        sentences.push_back(msg("%1 payments totalling %2 were forced against the decision; the heuristic damage has been compensated.",
                                count_text(compensated.count), sum_of(compensated)));
    if (kept.count == 1) sentences.push_back(msg("1 payment of %1 was forced at every bank, and that outcome was kept.", sum_of(kept)));
    if (kept.count > 1)
        sentences.push_back(
            msg("%1 payments totalling %2 were forced at every bank, and that outcome was kept.", count_text(kept.count), sum_of(kept)));
    if (unsure.count == 1)
        sentences.push_back(msg("1 payment of %1 was forced; it is not yet known whether this caused heuristic damage.", sum_of(unsure)));
    if (unsure.count > 1)
        sentences.push_back(msg("%1 payments totalling %2 were forced; it is not yet known whether this caused heuristic damage.",
                                count_text(unsure.count), sum_of(unsure)));
    if (forced.count == 1) sentences.push_back(msg("1 payment of %1 was forced, without heuristic damage.", sum_of(forced)));
    if (forced.count > 1)
        sentences.push_back(
            msg("%1 payments totalling %2 were forced, without heuristic damage.", count_text(forced.count), sum_of(forced)));
    return sentences;
}

Text end_text(std::uint64_t lasting) {
    if (lasting == 0) return msg("no ongoing problems");
    return lasting == 1 ? msg("1 ongoing problem") : msg("%1 ongoing problems", lasting);
}

// Empty if there was no significant pause.
Text pause_text(const summary::Pause& pause, Span span, view::Zone zone) {
    if (pause.no_commit) return msg("No commit decision was made in this time range.");
    if (pause.length_ns == 0) return {};
    return msg("Longest time without a commit decision: %1, starting at %2.", base::duration_text(pause.length_ns),
               time_beside(pause.from_hlc, span.until_hlc, zone));
}

Table payments_table(const RangeSummary& range) {
    Table table = figures_table(msg("Payments in this time range"));
    for (const summary::StatusTotal& total : range.payments) add_row(table, view::label(total.status), total.figure);
    return table;
}

// How much was committed, and why the rest was not.
Table totals_table(const RangeSummary& range, const Reader& reader) {
    std::map<Text, Figure> refusals;
    Figure committed, dismissed, open;
    for (const summary::Total& total : range.totals) {
        if (total.outcome == events::Outcome::abort)
            refusals[total.refusal == events::Refusal::none ? msg("reason unknown") : view::refusal_text(total.refusal)].add(total.figure);
        else
            (total.outcome == events::Outcome::commit ? committed : total.dismissed ? dismissed : open).add(total.figure);
    }
    Table table = figures_table(msg("Attempts started in this time range"));
    table.columns.at(1).title = msg("Attempts");
    add_row(table, reader.statuses ? msg("successful") : msg("committed"), committed);
    for (const auto& [why, figure] : refusals) add_row(table, reader.statuses ? msg("failed: %1", why) : msg("aborted: %1", why), figure);
    if (dismissed.count > 0) add_row(table, view::label(view::PaymentStatus::dismissed), dismissed);
    add_row(table, msg("in progress"), open);
    if (!range.complete_until.exact()) table.remarks.push_back(msg("These counts and sums are lower bounds."));
    return table;
}

void add_payments(Report& report, const RangeSummary& range, const view::View& nodes, Span span, const Reader& reader) {
    report.summary = forced_sentences(range);
    report.summary.insert(report.summary.begin(), waited_text(range));
    for (const summary::Count& rejected : range.rejected) report.summary.push_back(rejected_sentence(rejected));
    if (const Text requests = summary::requests_text(range.impact.requests); !requests.empty())
        report.summary.push_back(msg("Payment API: %1.", requests));
    if (const Figure& aborted = range.impact.aborted; aborted.count > 0)
        report.summary.push_back(msg("Failed because of a problem: %1, totalling %2.", count_text(aborted.count), sum_of(aborted)));
    if (Text pause = pause_text(range.pause, span, reader.zone); !pause.empty()) report.summary.push_back(std::move(pause));
    report.facts.push_back({msg("at the end"), end_text(range.lasting)});
    std::vector<Trouble> troubles;
    for (const summary::CauseTotal& cause : range.causes)
        if (!is_alert(cause)) troubles.push_back({cause.since_hlc, cause.until_hlc});
    report.plots = flow_plots(range.flow, troubles, reader.zone, reader.statuses);
    report.tables = {causes_table(range, span, reader), steps_table(range, nodes, span.until_hlc, reader), outcomes_table(range),
                     payments_table(range, span, reader), orders_table(range.actions, span.until_hlc, reader, true)};
    if (Table alerts = alerts_table(range, span, reader); !alerts.rows.empty())
        report.tables.insert(report.tables.begin() + 1, std::move(alerts));
    report.tables.push_back(impact_table(range, reader.statuses));
}

// Empty if no cause is known.
Text cause_sentence(const RangeSummary& range) {
    constexpr std::size_t named_most = 3;
    summary::Incident incident{.causes = range.causes};
    incident.cause_count = range.cause_count - std::erase_if(incident.causes, is_alert);
    incident.causes = summary::weightiest(std::move(incident.causes), named_most);
    return incident.causes.empty() ? Text() : msg("Cause: %1.", causes_text(incident));
}

base::Result<Report> of_span(client::OperatorClient& client, const Text& title, bool totals, Span span, const Reader& reader,
                             const std::stop_token& stop) {
    auto range = client.summarise({.span = span, .options = {!totals, reader.statuses}}, stop);
    if (!range) return range.error();
    const auto info = client.info();
    if (!info) return info.error();
    const view::View nodes = summary::Cluster(info->shape, {}).nodes;
    Report report = report_of(title, span, reader);
    if (range->databases)
        add_databases(report, *range, *info, nodes, span, reader);
    else
        add_payments(report, *range, nodes, span, reader);
    if (totals && !range->databases) report.tables.insert(report.tables.begin(), totals_table(*range, reader));
    if (totals && !range->databases && !range->payments.empty()) report.tables.push_back(payments_table(*range));
    // Programs read the sentences of `indoubtctl` by their position.
    if (Text cause = cause_sentence(*range); !totals && reader.statuses && !cause.empty())
        report.summary.insert(report.summary.begin(), std::move(cause));
    if (!range->complete_until.exact())
        report.summary.insert(report.summary.begin(), view::incomplete_text(range->complete_until, reader.zone));
    std::vector<Text> machines;
    for (const view::HostFacts& host : info->hosts)
        if (!host.machine.empty()) machines.push_back(msg("%1 on %2", host.name, host.machine));
    if (!totals && !machines.empty()) report.facts.push_back({msg("machines now"), base::join(machines)});
    add_reader(report, nodes, reader, !range->databases);
    report.figures = std::make_shared<const Figures>(Figures{span, std::move(*range)});
    return report;
}

}  // namespace

Table causes_table(const RangeSummary& range, Span span, const Reader& reader) {
    std::vector<summary::CauseTotal> causes = range.causes;
    const std::uint64_t cause_count = range.cause_count - std::erase_if(causes, is_alert);
    Table table{msg("Causes"),
                {{msg("Start"), Of::as_is}, {msg("End")}, {msg("Cause")}, {msg("Payments"), Of::count}, {msg("Amount"), Of::number}},
                {}};
    bool longer = false;
    for (const summary::CauseTotal& one : summary::weightiest(causes, causes_shown)) {
        longer = longer || one.since_hlc < span.from_hlc || (one.until_hlc > span.until_hlc);
        auto& row = table.rows.emplace_back(period_cells(one, span, reader));
        row.insert(row.end(), {verbatim(std::to_string(one.waited.count)), money_cell(one.waited)});
    }
    if (cause_count > table.rows.size())
        table.remarks.push_back(
            msg("%1 more causes, which affected fewer payments, are not shown.", count_text(cause_count - table.rows.size())));
    if (range.for_several == 1) table.remarks.push_back(msg("1 payment was affected by several causes and is counted for each."));
    if (range.for_several > 1)
        table.remarks.push_back(
            msg("%1 payments were affected by several causes and are counted for each.", count_text(range.for_several)));
    if (range.for_several > 0 && std::ranges::any_of(causes, is_inferred))
        table.remarks.push_back(msg("A slow node or an undelivered decision counts only payments that no outage had delayed first."));
    if (longer) table.remarks.push_back(msg("Some causes extend beyond this time range; only payments within it are counted."));
    if (table.rows.empty()) table.remarks.push_back(msg("The logs show no problem that lasted more than two seconds."));
    return table;
}

base::Result<Report> of_incident(client::OperatorClient& client, Span span, const Reader& reader, const std::stop_token& stop) {
    return of_span(client, msg("Incident"), false, span, reader, stop);
}

base::Result<Report> of_shift(client::OperatorClient& client, Span span, const Reader& reader, const std::stop_token& stop) {
    return of_span(client, msg("Shift"), true, span, reader, stop);
}

Table impact_table(const RangeSummary& range, bool statuses) {
    const summary::Impact& impact = range.impact;
    Table table = figures_table(msg("Impact"));
    add_row(table, msg("stuck"), impact.stuck);
    add_row(table, statuses ? msg("failed") : msg("aborted by a failure"), impact.aborted);
    add_row(table, msg("rejected"), impact.rejected);
    add_row(table, statuses ? msg("paid late") : msg("committed late"), impact.delayed);
    if (const Figure declined = summary::declined_in(range); declined.count > 0) add_row(table, msg("declined"), declined);
    return table;
}

Text causes_text(const summary::Incident& incident) {
    std::vector<Text> distinct;
    for (const summary::CauseTotal& cause : incident.causes)
        if (std::ranges::find(distinct, cause.text) == distinct.end()) distinct.push_back(cause.text);
    if (incident.cause_count > incident.causes.size())
        distinct.push_back(msg("and %1 more", count_text(incident.cause_count - incident.causes.size())));
    Text text;
    for (const Text& one : distinct) client::add_clause(text, one);
    return text;
}

}  // namespace indoubt::report
