// SPDX-License-Identifier: GPL-3.0-or-later
// The scheduled commands: payments with a future execution date.
#include <algorithm>
#include <chrono>
#include <limits>
#include <set>
#include <thread>

#include "cli/common/json.h"
#include "cli/common/render.h"
#include "cli/payments/business_commands.h"
#include "client/api/left_payments.h"
#include "client/books/loans.h"
#include "events/likeness.h"
#include "events/loan.h"
#include "events/references.h"
#include "events/series.h"

namespace indoubt::cli {

namespace {

constexpr std::size_t scheduled_most = 100'000;

struct ScheduledOptions {
    std::string filter, payment, reason, ticket;
    std::size_t limit = 100;
};

// JSON keeps the stored names of the states. The filter accepts both.
std::string state_label(const std::string& state) { return state == "withdrawn" ? "cancelled" : state == "refused" ? "rejected" : state; }

std::string series_text(const events::Recurrence& series) {
    if (series.is_loan()) return series.number == 0 ? "loan payout" : fmt::format("instalment {} of {}", series.number, series.count);
    return fmt::format("every {}, payment {}{}", events::word(series.every), series.number,
                       series.count == 0 ? "" : fmt::format(" of {}", series.count));
}

std::string end_of(const client::ParkedPayment& scheduled) {
    if (scheduled.state == "waiting" && scheduled.payment->recurrence) return series_text(*scheduled.payment->recurrence);
    if (scheduled.state == "started") return scheduled.xid.short_text();
    return (scheduled.actor.empty() ? "" : scheduled.actor + ": ") + events::display_text(scheduled.reason);
}

void list_scheduled(Context& context, client::OperatorClient& client, const ScheduledOptions& options) {
    auto found = client.scheduled(options.filter, options.limit);
    if (!context.take(found)) return;
    context.message(missing_coverage(found->coverage));
    context.message(found->missing);
    if (context.json)
        return context.print({{"parked", list_of(found->payments)},
                              {"matched", found->matched},
                              {"missing", found->missing},
                              {"coverage", to_json(found->coverage)}});
    if (found->payments.empty()) return say("{}\n", options.filter.empty() ? "No scheduled payments." : "No scheduled payment matches.");
    print_scheduled_table(found->payments);
    if (found->matched > found->payments.size())
        say("{} of {}; --limit shows more\n", count_text(found->payments.size()), count_text(found->matched));
}

// A pending payment takes precedence over others with the same name.
base::Result<client::ParkedPayment> find_scheduled(client::OperatorClient& client, const std::string& name) {
    auto found = client.scheduled("", std::numeric_limits<std::size_t>::max());
    if (!found) return found.error();
    for (const auto& scheduled : found->payments)
        if (scheduled.state == "waiting" && events::series_key(scheduled.payment->idempotency_key) == name) return scheduled;
    const client::ParkedPayment* best = nullptr;
    int waiting = 0;
    for (const auto& scheduled : found->payments) {
        if (scheduled.payment->idempotency_key == name) return scheduled;
        if (!events::is_named(scheduled.payment->refs, name)) continue;
        const bool waits = scheduled.state == "waiting";
        waiting += waits;
        if (!best || (waits && best->state != "waiting") || (!waits && best->state != "waiting" && scheduled.over_ns > best->over_ns))
            best = &scheduled;
    }
    if (!best) return base::not_found("no scheduled payment matches \"" + name + "\"; see `indoubtctl scheduled list`");
    if (waiting > 1)
        return base::failed_precondition("\"" + name + "\" matches " + std::to_string(waiting) +
                                         " scheduled payments; select one by its key, shown by `indoubtctl scheduled list --json`");
    return *best;
}

void show_scheduled(Context& context, client::OperatorClient& client, const ScheduledOptions& options) {
    auto scheduled = find_scheduled(client, options.payment);
    if (!context.take(scheduled)) return;
    if (context.json) return context.print(to_json(*scheduled));
    print_scheduled(*scheduled);
}

void withdraw(Context& context, client::OperatorClient& client, const ScheduledOptions& options) {
    client::Coverages coverage;
    auto scheduled = client.withdraw_scheduled({options.payment, context.actor, options.reason, options.ticket, {}}, &coverage);
    if (!context.take(scheduled)) return;
    Json document = with_coverage(to_json(*scheduled), coverage);
    const events::Payment& payment = *scheduled->payment;
    const auto loan = events::is_instalment(payment) ? books::read_loan(client, payment.refs.reference) : base::not_found({});
    if (events::is_instalment(payment) && !(loan && loan->state == view::LoanState::repaid) && context.use_cluster_time_zone(true)) {
        const std::string day = events::date_text(events::day_of_ns(scheduled->over_ns != 0 ? scheduled->over_ns : now_ns()));
        if (!loan)
            context.message("The interest of any instalment that was closed as unpaid is written off too, but is missing below: " +
                            loan.error().message);
        const events::EarnedInterest earned =
            events::earned_interest(*payment.recurrence, day, loan ? loan->unpaid : std::set<std::uint32_t>());
        document["written_off_minor"] = earned.total_minor();
        context.message(events::write_off_text(earned, payment.amount.currency));
    }
    context.json ? context.print(document) : print_scheduled(*scheduled);
}

}  // namespace

void print_scheduled_table(const std::vector<client::ParkedPayment>& payments) {
    Table table({{"DATE"},
                 {"AMOUNT", Align::right},
                 {"FROM", Align::left, 28},
                 {"TO", Align::left, 28},
                 {"REFERENCE", Align::left, 35},
                 {"STATE"},
                 {""}});
    for (const auto& scheduled : payments) {
        const events::Payment& payment = *scheduled.payment;
        table.row({scheduled.due, money(payment), party_name(payment.debtor), party_name(payment.creditor), events::best_reference(payment),
                   client::is_held(scheduled) ? "held" : state_label(scheduled.state), end_of(scheduled)});
    }
    table.print();
}

void print_scheduled(const client::ParkedPayment& scheduled) {
    const events::Payment& payment = *scheduled.payment;
    say("{}  {}  {} to {}\n", events::best_reference(payment), money(payment), party_name(payment.debtor), party_name(payment.creditor));
    if (payment.recurrence) say("{}\n", series_text(*payment.recurrence));
    if (!payment.remark.empty()) say("remark: {}\n", events::display_text(payment.remark));
    if (client::is_held(scheduled))
        say("held for review; see `indoubtctl review list`\n");
    else if (scheduled.state == "waiting")
        say("{} to be paid; its execution date is {}\n", state_colour(scheduled.state), scheduled.due);
    else
        say("{} ({}){}\n", state_colour(state_label(scheduled.state)), local_time(scheduled.over_ns),
            end_of(scheduled).empty() ? "" : ": " + end_of(scheduled));
    say("key {}, submitted {}{}\n", payment.idempotency_key, local_time(scheduled.parked_ns),
        payment.by.empty() ? "" : " by " + payment.by);
}

client::ParkedPayment await_outcome(client::OperatorClient& client, client::ParkedPayment stored) {
    using namespace std::chrono_literals;
    const auto first = client.scheduled("", 1);
    if (!first) return stored;
    for (auto pause = 10ms; pause < 3s && stored.state == "waiting" && stored.due <= first->today; pause *= 2) {
        std::this_thread::sleep_for(pause);
        const auto found = client.scheduled("", std::numeric_limits<std::size_t>::max());
        if (!found) break;
        for (const auto& row : found->payments)
            if (row.payment->idempotency_key == stored.payment->idempotency_key && row.parked_ns >= stored.parked_ns) stored = row;
    }
    return stored;
}

void add_scheduled_commands(CLI::App& app, Context& context) {
    auto* scheduled = add_group(app, "scheduled", "list and cancel payments with a future execution date");
    auto options = std::make_shared<ScheduledOptions>();

    auto* all = scheduled->add_subcommand("list", "list scheduled payments by date, including those that ended in the last 30 days");
    all->add_option("--filter", options->filter,
                    "a filter such as 'due<1d'; state: accepts waiting, held, started, rejected, cancelled and expired")
        ->type_name("EXPR");
    all->add_option("--limit", options->limit, "the maximum number of rows")
        ->capture_default_str()
        ->check(CLI::Range(std::size_t{1}, scheduled_most));
    all->callback([&context, options] { context.connected(list_scheduled, *options); });

    auto* one = scheduled->add_subcommand("show", "show one scheduled payment");
    one->add_option("payment", options->payment, "the payment's reference or idempotency key")->required();
    one->callback([&context, options] { context.connected(show_scheduled, *options); });

    auto* end = scheduled->add_subcommand("cancel", "cancel a scheduled payment that has not started, and the rest of its standing order");
    end->add_option("payment", options->payment, "the payment's reference or idempotency key")->required();
    end->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT")->required();
    end->add_option("--ticket", options->ticket, "a ticket number to record in the audit log")->type_name("TEXT");
    end->callback([&context, options] { context.connected(withdraw, *options); });
}

}  // namespace indoubt::cli
