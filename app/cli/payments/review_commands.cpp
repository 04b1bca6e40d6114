// SPDX-License-Identifier: GPL-3.0-or-later
// The review commands: payments that the risk rules hold.
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/business_commands.h"
#include "events/clearing_leg.h"
#include "events/likeness.h"
#include "events/series.h"
#include "view/filter/filter.h"

namespace indoubt::cli {
namespace {

struct ReviewOptions {
    std::string filter, payment, reason, ticket;
    std::size_t limit = 100;
};

std::string last_review_day(const client::ParkedPayment& held) {
    events::Day last = events::day_of(held.due).value_or(0) + events::review_days;
    if (const auto& queued = held.payment->queued; queued && queued->expires_at_ns != 0)
        last = std::min(last, events::day_of_ns(queued->expires_at_ns));
    return events::date_text(last);
}

void list_held(Context& context, client::OperatorClient& client, const ReviewOptions& options) {
    if (!context.use_cluster_time_zone()) return;
    if (!context.take(view::Filter::parse(options.filter, view::Scope::payments))) return;
    const bool all = options.filter.find_first_not_of(" \t") == std::string::npos;
    const auto found = client.scheduled(all ? "state:held" : "(" + options.filter + ") state:held", options.limit);
    if (!context.take(found)) return;
    context.message(missing_coverage(found->coverage));
    context.message(found->missing);
    Json rows = Json::array();
    Table table({{"PAYMENT"},
                 {"AMOUNT", Align::right},
                 {"FROM", Align::left, 24},
                 {"TO", Align::left, 24},
                 {"BY", Align::left, 16},
                 {"LAST DAY"},
                 {"SCORE", Align::right},
                 {"RULES"}});
    for (const auto& held : found->payments) {
        const events::Payment& payment = *held.payment;
        const events::Assessment assessment = payment.assessment ? *payment.assessment : events::Assessment{};
        Json& row = rows.emplace_back(to_json(held));
        row["last_day"] = last_review_day(held);
        row["score"] = assessment.score;
        row["rules"] = Json::array();
        std::string rules;
        for (const events::RuleHit& hit : assessment.hits) {
            row["rules"].push_back({{"rule", hit.rule}, {"points", hit.points}, {"shadow", hit.shadow}});
            if (!hit.shadow) rules += fmt::format("{}{} {:+}", rules.empty() ? "" : ", ", hit.rule, hit.points);
        }
        row["unknown"] = list_of(assessment.unknown, [](const events::RuleHit& hit) { return hit.rule; });
        row["awaits_history"] = assessment.awaits_history;
        for (const events::RuleHit& hit : assessment.unknown)
            if (!hit.shadow) rules += fmt::format("{}{} unknown ({:+})", rules.empty() ? "" : ", ", hit.rule, hit.points);
        std::string amount = money(payment);
        if (const auto& series = payment.recurrence; series && series->number == 1)
            amount += fmt::format(" every {}, {}", events::word(series->every),
                                  series->count == 0 ? "until cancelled" : fmt::format("{} in all", series->count));
        table.row({events::best_reference(payment), amount, party_name(payment.debtor), party_name(payment.creditor), payment.by,
                   last_review_day(held), (assessment.awaits_history ? "at least " : "") + std::to_string(assessment.score), rules});
    }
    if (context.json)
        return context.print(
            {{"held", rows}, {"matched", found->matched}, {"missing", found->missing}, {"coverage", to_json(found->coverage)}});
    if (rows.empty()) return say("{}\n", options.filter.empty() ? "No payments are held for review." : "No held payment matches.");
    table.print();
    if (found->matched > rows.size()) say("{} of {}; --limit shows more\n", count_text(rows.size()), count_text(found->matched));
}

void decide_held(Context& context, client::OperatorClient& client, const ReviewOptions& options, bool release) {
    const auto decided = client.decide_review({options.payment, context.actor, options.reason, options.ticket, {}}, release);
    if (!context.take(decided)) return;
    const client::ParkedPayment payment = release ? await_outcome(client, *decided) : *decided;
    if (release && payment.state != "waiting" && payment.state != "started") context.fail_expectation();
    if (context.json) return context.print(to_json(payment));
    if (release) say("Released.\n");
    print_scheduled(payment);
    if (!release && payment.payment->type != events::adjustment_type)
        say("The risk rules now count it as fraud.{}\n", payment.payment->recurrence ? " Its standing order has ended." : "");
}

}  // namespace

void add_review_commands(CLI::App& app, Context& context) {
    auto* review = add_group(app, "review", "release or reject payments that the risk rules hold");
    auto options = std::make_shared<ReviewOptions>();

    auto* list = review->add_subcommand("list", "list the held payments with the rules that hit, the earliest due first");
    list->add_option("--filter", options->filter, "a filter such as 'amount>1000'")->type_name("EXPR");
    list->add_option("--limit", options->limit, "the maximum number of rows")
        ->capture_default_str()
        ->check(CLI::Range(std::size_t{1}, std::size_t{100'000}));
    list->callback([&context, options] { context.connected(list_held, *options); });

    for (const bool release : {true, false}) {
        auto* decide = release ? review->add_subcommand("release", "pay a held payment that another user submitted")
                               : review->add_subcommand("reject", "reject a held payment that another user submitted");
        decide->add_option("payment", options->payment, "the payment's reference or idempotency key")->required();
        decide->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->required();
        decide->add_option("--ticket", options->ticket, "a ticket number to record in the audit log")->type_name("TEXT");
        decide->callback([&context, options, release] { context.connected(decide_held, *options, release); });
    }
}

}  // namespace indoubt::cli
