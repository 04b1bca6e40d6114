// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/incident.h"

#include <algorithm>
#include <map>

#include "base/duration_text.h"
#include "client/report/databases.h"
#include "client/report/flow_plots.h"
#include "client/report/forced.h"
#include "client/report/pause.h"
#include "client/report/rejections.h"
#include "client/report/waited.h"
#include "view/fold/damage.h"
#include "view/fold/foreign.h"

namespace indoubt::report {

namespace {

constexpr std::size_t payments_shown = 25, causes_shown = 30, actions_counted_most = 100'000;

struct Figure {
    std::size_t count = 0;
    events::Sums money;
    void add(const view::Transaction& t) {
        ++count;
        if (t.payment) events::add(money, t.payment->amount);
    }
    Text sum() const { return money.empty() ? msg("an unknown amount") : verbatim(amounts_text(money)); }
};

Text money_cell(const events::Sums& money) { return verbatim(money.empty() ? "-" : amounts_text(money)); }

void add_row(Table& table, const Text& what, const Figure& figure) {
    table.rows.push_back({what, verbatim(std::to_string(figure.count)), money_cell(figure.money)});
}

Table figures_table(const Text& title) {
    return {title, {{msg("How they stand now")}, {msg("Payments"), Of::count}, {msg("Money"), Of::number}}, {}};
}

// Where there are too many, those for which most payments waited.
std::vector<const PastCause*> weightiest(const std::vector<PastCause>& causes) {
    std::vector<const PastCause*> all;
    for (const PastCause& one : causes) all.push_back(&one);
    if (all.size() <= causes_shown) return all;
    std::stable_sort(all.begin(), all.end(), [](const auto* a, const auto* b) { return a->payments.size() > b->payments.size(); });
    all.resize(causes_shown);
    std::sort(all.begin(), all.end(), [](const auto* a, const auto* b) { return a < b; });  // as they began
    return all;
}

Table causes_table(const Waited& waited, Span span, const Reader& reader) {
    Table table{msg("What was wrong"),
                {{msg("Since"), Of::as_is}, {msg("Until")}, {msg("What")}, {msg("Payments"), Of::count}, {msg("Money"), Of::number}},
                {}};
    bool longer = false;
    for (const PastCause* one : weightiest(waited.causes)) {
        longer = longer || one->since_hlc < span.from_hlc || (one->until_hlc > span.until_hlc);
        table.rows.push_back({verbatim(time_beside(one->since_hlc, span.until_hlc, reader.zone)),
                              one->until_hlc == 0 ? msg("it lasts") : verbatim(time_beside(one->until_hlc, span.until_hlc, reader.zone)),
                              one->text, verbatim(std::to_string(one->payments.size())), money_cell(one->money)});
    }
    if (waited.causes.size() > table.rows.size())
        table.remarks.push_back(msg("And %1 more, for which fewer payments waited.", count_text(waited.causes.size() - table.rows.size())));
    if (waited.for_several == 1) table.remarks.push_back(msg("1 payment waited for more than one of these, and counts for each."));
    if (waited.for_several > 1)
        table.remarks.push_back(msg("%1 payments waited for more than one of these, and count for each.", count_text(waited.for_several)));
    if (longer) table.remarks.push_back(msg("Some of it began earlier or went on later; only payments of this time are counted."));
    if (table.rows.empty()) table.remarks.push_back(msg("Nothing was wrong for more than two seconds, as far as the logs tell."));
    return table;
}

Table outcomes_table(const Waited& waited) {
    std::map<Text, Figure> ends;
    for (const auto& payment : waited.payments) ends[state_text(*payment)].add(*payment);
    Table table = figures_table(msg("Payments that had to wait"));
    for (const auto& [end, figure] : ends) add_row(table, end, figure);
    return table;
}

Table payments_table(const Waited& waited, Span span, const Reader& reader) {
    Table table{msg("One by one"),
                {{msg("Payment"), Of::as_is},
                 {msg("From"), Of::as_is},
                 {msg("To"), Of::as_is},
                 {msg("Amount"), Of::number},
                 {msg("Begun"), Of::as_is},
                 {msg("Now")},
                 {msg("After")}},
                {}};
    for (const auto& payment : waited.payments) {
        if (table.rows.size() == payments_shown) break;
        const view::Transaction& t = *payment;
        static const events::Payment unknown;
        const events::Payment& paid = t.payment ? *t.payment : unknown;
        table.rows.push_back({verbatim(t.payment ? events::best_reference(paid) : t.xid.short_text()),
                              verbatim(party_name(paid.debtor, reader)), verbatim(party_name(paid.creditor, reader)),
                              verbatim(t.payment ? base::text(paid.amount, true) : ""),
                              verbatim(time_beside(t.begun_hlc, span.until_hlc, reader.zone)), state_text(t),
                              base::duration_text(t.age_ns(reader.now_hlc))});
    }
    if (waited.payments.size() > table.rows.size())
        table.remarks.push_back(msg("And %1 more; those that were forced stand first, then those that are still open.",
                                    count_text(waited.payments.size() - table.rows.size())));
    return table;
}

// "312 payments of 41,200.00 EUR had to wait."
Text waited_text(const Waited& waited) {
    if (waited.payments.empty()) return msg("No payment had to wait.");
    Figure all;
    for (const auto& payment : waited.payments) all.add(*payment);
    return all.count == 1 ? msg("1 payment of %1 had to wait.", all.sum())
                          : msg("%1 payments of %2 had to wait.", count_text(all.count), all.sum());
}

// What people forced, and what came of it: the worst comes first.
std::vector<Text> forced_sentences(const Waited& waited) {
    Figure damaged, compensated, forced, unsure;
    events::Sums at_stake;
    for (const auto& payment : waited.payments) {
        const view::Transaction& t = *payment;
        if (!was_forced(t)) continue;
        const bool decided = t.decision != events::Outcome::none && t.decision_durable;
        // Also before the branch has heard the decision, and its node written the damage down.
        const auto against = [&](const view::Branch& branch) { return decided && view::contradicts(t, branch); };
        const bool contradicted = std::any_of(t.branches.begin(), t.branches.end(), against);
        const bool made_good = !contradicted && view::compensated(t);
        const bool damage = !made_good && (contradicted || t.damage);
        (made_good ? compensated : damage ? damaged : decided ? forced : unsure).add(t);
        if (!damage || !t.payment) continue;
        events::Stake stake;
        for (const auto& branch : t.branches)
            if (branch.damage || against(branch)) stake.add_branch(*t.payment, branch.node);
        for (const auto& [currency, minor] : stake.sums()) events::add(at_stake, currency, minor);
    }
    std::vector<Text> sentences;
    if (damaged.count == 1)
        sentences.push_back(msg("1 payment of %1 was forced against the decision: damage of %2.", damaged.sum(), amounts_text(at_stake)));
    if (damaged.count > 1)
        sentences.push_back(msg("%1 payments of %2 were forced against the decision: damage of %3.", count_text(damaged.count),
                                damaged.sum(), amounts_text(at_stake)));
    if (compensated.count == 1)
        sentences.push_back(msg("1 payment of %1 was forced against the decision, and that is compensated.", compensated.sum()));
    if (compensated.count > 1)
        sentences.push_back(msg("%1 payments of %2 were forced against the decision, and that is compensated.",
                                count_text(compensated.count), compensated.sum()));
    if (unsure.count == 1)
        sentences.push_back(msg("1 payment of %1 was forced, and whether that is damage is not known yet.", unsure.sum()));
    if (unsure.count > 1)
        sentences.push_back(
            msg("%1 payments of %2 were forced, and whether that is damage is not known yet.", count_text(unsure.count), unsure.sum()));
    if (forced.count == 1) sentences.push_back(msg("1 payment of %1 was forced, without damage.", forced.sum()));
    if (forced.count > 1)
        sentences.push_back(msg("%1 payments of %2 were forced, without damage.", count_text(forced.count), forced.sum()));
    return sentences;
}

std::ptrdiff_t lasting_at_end(const Waited& waited, Span span) {
    return std::count_if(waited.causes.begin(), waited.causes.end(),
                         [&](const auto& one) { return one.meets(span.until_hlc, span.until_hlc); });
}

Text end_text(std::ptrdiff_t lasting) {
    if (lasting == 0) return msg("nothing was wrong");
    return lasting == 1 ? msg("1 thing was still wrong") : msg("%1 things were still wrong", lasting);
}

void add_plots(Report& report, const Waited& waited, Span span, const Reader& reader) {
    std::vector<Trouble> troubles;
    for (const auto& cause : waited.causes) troubles.push_back({cause.since_hlc, cause.until_hlc});
    report.plots = flow_plots(flow_of(waited.paid), span, waited.paid.since_hlc / 1'000'000'000, troubles, reader.zone);
    if (report.plots.empty()) return;
    std::size_t unbooked = 0;  // else they are committed here, and in doubt or blocked in the tables
    for (const auto* some : {&waited.paid.begun, &waited.paid.before})
        unbooked += static_cast<std::size_t>(std::count_if(some->begin(), some->end(), [&](const auto& payment) {
            const std::int64_t hlc = committed_hlc(*payment);
            return payment->open() && hlc >= span.from_hlc && hlc <= span.until_hlc;
        }));
    if (unbooked > 0)
        report.plots.front().caption.push_back(unbooked == 1
                                                   ? msg("1 of those committed is not booked everywhere yet.")
                                                   : msg("%1 of those committed are not booked everywhere yet.", count_text(unbooked)));
}

client::OrderList orders_given(client::OperatorClient& client, Span span) {
    client::OrderQuestion question;
    question.limit = actions_counted_most;
    question.from_hlc = span.from_hlc;
    question.until_hlc = span.until_hlc + 1;
    auto orders = client.orders(question);
    client::OrderList none;
    if (!orders) none.missing = msg("not known: %1", orders.error().message);
    return orders ? std::move(*orders) : none;
}

std::vector<Step> steps_in(const client::HistorySpan& history, Span span) {
    std::vector<Step> steps = steps_of_nodes(history.marks, span);
    for (Step& step : rejected_in(history.marks, span).steps) steps.push_back(std::move(step));
    return steps;
}

// Called as the cluster calls them now.
view::View nodes_of(client::OperatorClient& client) {
    view::View nodes;
    const auto info = client.info();
    if (!info) return nodes;
    auto shape = std::make_shared<events::Record>();
    shape->kind = events::RecordKind::shape;
    shape->shape = std::make_shared<const events::ClusterShape>(info->shape);
    events::Event event;
    event.node = info->shape.coordinator;
    event.kind = events::EventKind::append;
    event.payload = events::RecordPtr(std::move(shape));
    nodes.fold(event);
    return nodes;
}

// What needs no look at payments.
Report begun(const AtOnce& known, const Text& title, Span span, const Reader& reader) {
    Report report = report_of(title, span, reader);
    report.tables = {steps_table(steps_in(known.history, span), known.nodes, span.until_hlc, reader),
                     orders_table(known.orders, span.until_hlc, reader, true)};
    add_reader(report, known.nodes, reader);
    return report;
}

// How much was paid, and why the rest was not.
void add_figures(const Waited& waited, Report& report) {
    std::map<Text, Figure> refusals;
    Figure committed, open;
    for (const auto& payment : waited.paid.begun) {
        const view::Transaction& t = *payment;
        if (t.open())
            open.add(t);
        else if (t.state == view::PaymentState::committed)
            committed.add(t);
        else
            refusals[t.refusal == events::Refusal::none ? msg("not told") : base::term(events::word(t.refusal))].add(t);
    }
    Table table = figures_table(msg("Payments that began in this time"));
    add_row(table, msg("committed"), committed);
    for (const auto& [why, figure] : refusals) add_row(table, msg("not carried out: %1", why), figure);
    add_row(table, msg("open"), open);
    if (!waited.paid.complete) table.remarks.push_back(msg("These counts and sums are lower bounds."));
    report.tables.insert(report.tables.begin(), std::move(table));
}

base::Result<Report> of_span(client::OperatorClient& client, const Text& title, bool figures, Span span, const Reader& reader,
                             const Reading& reading) {
    auto history = client.history_span();
    if (!history) return history.error();
    const AtOnce known{std::move(*history), orders_given(client, span), nodes_of(client)};
    const bool databases = known.nodes.shape() && view::has_databases(*known.nodes.shape());
    if (databases) return of_databases(client, title, known, span, reader);
    if (reading.begun) reading.begun(begun(known, title, span, reader));
    const auto read = waited_in(client, known, span, reader, reading);
    if (!read) return read.error();
    const Waited& waited = *read;
    Report report = report_of(title, span, reader);
    report.summary = rejected_in(known.history.marks, span).sentences;
    report.summary.insert(report.summary.begin(), waited_text(waited));
    const std::vector<Text> forced = forced_sentences(waited);
    report.summary.insert(report.summary.begin() + 1, forced.begin(), forced.end());
    const std::ptrdiff_t lasting = lasting_at_end(waited, span);
    if (Text pause = pause_text(waited.paid, span, lasting > 0, reader.zone); !pause.empty()) report.summary.push_back(std::move(pause));
    report.summary.insert(report.summary.end(), waited.missing.begin(), waited.missing.end());
    report.facts.push_back({msg("at its end"), end_text(lasting)});
    add_plots(report, waited, span, reader);
    report.tables = {causes_table(waited, span, reader), steps_table(steps_in(known.history, span), known.nodes, span.until_hlc, reader),
                     outcomes_table(waited), payments_table(waited, span, reader),
                     orders_table(known.orders, span.until_hlc, reader, true)};
    if (figures) add_figures(waited, report);
    add_reader(report, known.nodes, reader);
    return report;
}

}  // namespace

base::Result<Report> of_incident(client::OperatorClient& client, Span span, const Reader& reader, const Reading& reading) {
    return of_span(client, msg("Incident"), false, span, reader, reading);
}

base::Result<Report> of_shift(client::OperatorClient& client, Span span, const Reader& reader, const Reading& reading) {
    return of_span(client, msg("Shift"), true, span, reader, reading);
}

}  // namespace indoubt::report
