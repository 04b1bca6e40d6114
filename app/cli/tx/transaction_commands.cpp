// SPDX-License-Identifier: GPL-3.0-or-later
// tx list|show|timeline|advise|abort|resolve|forget|retry|refuse|deliver|note|claim.
#include <algorithm>
#include <optional>

#include "base/duration_text.h"
#include "base/shell_command.h"
#include "base/shown_text.h"
#include "cli/common/completeness.h"
#include "cli/common/server_names.h"
#include "cli/payments/risk_commands.h"
#include "cli/tx/resolve_many.h"
#include "cli/tx/resolve_whole.h"
#include "cli/payments/request_commands.h"
#include "cli/tx/rollback_choice.h"
#include "cli/tx/show_xa.h"
#include "client/api/payment_lists.h"
#include "view/advice/if_forced.h"
#include "cli/tx/advise.h"
#include "client/batch/surroundings.h"
#include "verify/checks/summary.h"
#include "engine/commit/cost.h"
#include "cli/common/compensation.h"
#include "cli/common/consequence.h"
#include "cli/common/csv_lists.h"
#include "cli/common/event_queue.h"
#include "events/notes.h"
#include "events/references.h"
#include "events/replication.h"
#include "cli/common/find_payment.h"
#include "cli/tx/force_request.h"
#include "cli/common/json.h"
#include "cli/tx/many_payments.h"
#include "cli/tx/named_payments.h"
#include "cli/common/payments_at.h"
#include "cli/common/render.h"
#include "cli/common/table_options.h"
#include "cli/common/time_given.h"
#include "cli/payments/typed_payment.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/fold/outcomes/result.h"
#include "view/filter/filter.h"
#include "view/queries/iso_status.h"
#include "view/queries/payment_status.h"
#include "view/timeline/outage_marks.h"
#include "view/timeline/timeline_model.h"
#include "view/filter/written_due.h"
#include "view/fold/xa.h"

namespace indoubt::cli {

namespace {

struct PaymentOptions {
    std::string filter, reference, branch, reason, ticket, key, at, due;
    std::string result, list, batch, request;
    events::AfterRollback after_rollback = {};
    std::vector<std::string> more;  // the names after `reference`
    bool commit = false, rollback = false, yes = false, csv = false, informed = false, all_branches = false, dry_run = false;
    std::size_t limit = 100;
    std::int64_t asked_at = 0;
    std::vector<Text> informed_words;
};

std::string parties(const events::Payment& payment) {
    const auto name = [](const events::Party& party) { return party.name.empty() ? events::mask_account(party.account) : party.name; };
    return name(payment.debtor) + " -> " + name(payment.creditor);
}

// The service's sentences call a database server with a long name by its short node name.
std::string with_server_names(std::string text, const view::Transaction& tx) {
    if (!view::is_xa(tx.xid)) return text;
    for (const view::Branch& branch : tx.branches) {
        const std::string handle = branch.node.name(), name = full_name(branch.node);
        for (std::size_t at = text.find(handle); at != std::string::npos; at = text.find(handle, at + name.size())) text.replace(at, handle.size(), name);
    }
    return text;
}

void list(Context& context, const PaymentOptions& options) {
    auto at = time_given("--at", options.at);
    if (!context.take(at)) return;
    auto* client = context.client();
    if (!client) return;
    view::Broken broken;
    const std::string filter = view::filter_naming(options.filter, context.actor);
    if (options.csv) return print_payments_csv(context, *client, filter, options.limit);
    auto found = *at == 0 ? client::list_by_pages(*client, filter, options.limit, context.actor) : payments_at(*client, filter, options.limit, *at, broken, context.actor);
    if (!context.take(found)) return;
    if (*at == 0) broken = batch::broken_around(*client, found->coverage, found->transactions);
    const std::uint64_t matched = found->matched.value_or(found->transactions.size());
    const bool exact = found->complete_until.exact() && found->matched.has_value();
    if (context.json) {
        const Json rows = list_of(found->transactions, [&](const auto& tx) {
            Json row = to_json(*tx, found->now_hlc, broken);
            if (view::is_xa(tx->xid) && row["cause"].is_string()) row["cause"] = with_server_names(view::why(*tx, broken), *tx);
            return row;
        });
        warn_if_incomplete(context, found->complete_until);
        return context.print({{"transactions", rows},
                              {"matched", matched},
                              {"complete", exact},
                              {"complete_until", to_json(found->complete_until)},
                              {"coverage", to_json(found->coverage)}});
    }
    Table table({{"PAYMENT"},
                 {"REFERENCE", Align::left, 24},
                 {"PARTIES", Align::left, 44},
                 {"AMOUNT", Align::right},
                 {"STATE"},
                 {"AGE", Align::right},
                 {"ON HOLD", Align::right},
                 {"CAUSE", Align::left, 70}});
    for (const auto& tx : found->transactions) {
        static const events::Payment none;
        const auto& payment = tx->payment ? *tx->payment : none;
        std::string forced;  // not the sum of what all branches did: nobody can force "mixed"
        for (const auto& way : view::forced_outcomes(*tx)) forced += way.outcome == events::Outcome::commit ? ", forced COMMIT" : ", forced ROLLBACK";
        if (view::ended_externally(*tx)) forced = ", ended outside Indoubt";
        table.row({tx->xid.short_text(), events::best_reference(payment), parties(payment),
                   money(payment),
                   state_colour(std::string(view::word(tx->state))) + forced + damage_word(*tx),
                   base::duration_text(tx->age_ns(found->now_hlc)), tx->held().empty() ? "-" : amounts(tx->held()),
                   with_server_names(tx->open() || tx->reason.empty() || tx->contradictory() ? view::why(*tx, broken) : view::why_aborted(*tx), *tx)});
    }
    const std::size_t rows = found->transactions.size();
    if (table.empty() && !exact)
        say("No payment was found, but the search is incomplete.\n");
    else if (table.empty())
        say("{}\n", options.filter.empty() ? "No payments yet. To submit one: indoubtctl submit --demo" : "No payment matches.");
    else
        table.print();
    if (matched > rows)
        say("{} of {}{}; --limit shows more\n", count_text(rows), exact ? "" : "at least ", count_text(matched));
    else if (!exact && rows == options.limit)
        say("{0} of at least {0}; --limit may show more\n", count_text(rows));
    warn_if_incomplete(context, found->complete_until);
    context.message(missing_coverage(found->coverage));
}

void print_head(const view::Transaction& tx, std::int64_t now_hlc, const view::Broken& broken) {
    static const events::Payment none;
    const auto& payment = tx.payment ? *tx.payment : none;
    say("{}  {}  {}  {}\n", events::best_reference(payment), money(payment), parties(payment),
               state_colour(std::string(view::word(tx.state))) + damage_word(tx));
    say("{}  {}{}  started {}{}\n", tx.xid.text(), tx.protocol.name, tx.protocol.cooperative ? " (cooperative)" : "",
               local_time(tx.begun_hlc), (tx.open() ? ", " : ", duration ") + base::duration_text(tx.age_ns(now_hlc)) + (tx.open() ? " ago" : ""));
    if (tx.heuristic != events::Heuristic::none && !view::is_xa(tx.xid)) say("result: {}\n", view::word(view::result_of(tx)));
    if (!tx.reason.empty()) say("abort reason: {}  (pain.002: {})\n", view::why_aborted(tx), view::iso_text(tx));
    if (const std::string cause = view::why(tx, broken); !cause.empty()) say("{}\n", cause);
    const bool waits = std::any_of(tx.branches.begin(), tx.branches.end(), [](const auto& branch) { return branch.phase == view::BranchPhase::prepared && branch.booking == events::Outcome::none; });
    if (const Proof proof = proof_of(tx); waits && proof.outcome != events::Outcome::none)
        say("{}. To deliver the decision to the branches in doubt (forces nothing): {}\n",
            capitalized(proof.text), base::command_text("indoubtctl tx deliver {}", tx.xid.text()));
    if (!payment.remark.empty()) say("{}\n", payment.remark);
    if (tx.to_tell()) say("reminder: inform the customer of the result, then run {}{}\n",
                          base::command_text("indoubtctl tx note {} --customer-informed", tx.xid.short_text()), tx.informed_hlc == 0 ? ", or tx release" : "");
    else if (tx.look_again_ns != 0) say("reminder: {}\n", local_time(tx.look_again_ns));
    const auto line = [](std::string_view name, const std::string& value) {
        if (!value.empty()) say("  {:<22} {}\n", name, value);
    };
    for (const events::ReferenceKind& kind : events::reference_kinds) line(kind.title, payment.refs.*kind.text);
    if (payment.assessment) line("risk", risk_summary(*payment.assessment));
    if (tx.label != events::FraudLabel::none) line("label", std::string(word(tx.label)));
    if (payment.trade) line("price", payment.trade->price);
    line("key", payment.idempotency_key);
    line("submitted by", payment.by);
    for (const auto& entry : payment.metadata) line("metadata", base::shown(entry.text()));
    line("trace context", payment.traceparent);
    if (payment.expires_at_ns != 0) line("expires", local_time(payment.expires_at_ns));
}

// Who has done what about it, and why: orders, notes, claims.
void print_orders(client::OperatorClient& client, const base::Xid& xid) {
    Table table({{"TIME"}, {"USER"}, {"ACTION"}, {"NODE"}, {"REASON", Align::left, 90}, {"TICKET"}});
    const auto events = client.timeline(xid);
    if (!events) return;
    for (const auto& event : *events)
        if (const auto* record = event.record(); event.kind == events::EventKind::append && record && record->kind == events::RecordKind::order && record->order) {
            const events::OperatorNote order = events::as_given(*record->order);
            table.row({local_time(event.at_ns), order.actor, order.action, full_name(event.node), order.reason, order.ticket});
        }
    table.print_section();
}

void print_payment(client::OperatorClient& client, const view::Transaction& tx, std::int64_t now, const view::Broken& broken) {
    print_head(tx, now, broken);
    if (const std::string chain = chain_text(client, tx.xid); !chain.empty()) say("{}\n", chain);
    if (tx.payment) {
        Table legs({{"LEG"}, {"NODE"}, {"ACCOUNT"}, {"AMOUNT", Align::right}});
        for (const auto& leg : tx.payment->legs)
            legs.row({std::string(events::word(leg.kind)), leg.node.name(), leg.name(),
                      money(leg.kind == events::LegKind::check ? leg.amount.minor : leg.signed_minor(), leg.amount.currency)});
        say("\n");
        legs.print();
    }
    Table branches({{"BRANCH"}, {"STATE"}, {"VOTE"}, {"ON HOLD", Align::right}, {"FORCED"}, {"ACK"}, {"REASON", Align::left, 90}});
    for (const auto& branch : tx.branches) {
        const std::string state(branch.state()), stand = branch.stand == view::Branch::Stand::none ? "" : ", " + state;
        const events::Sums held = branch.locked && tx.payment ? events::held_of(*tx.payment, branch.node) : events::Sums();
        branches.row({branch.node.name(), view::blocked(tx, branch) ? state_colour("blocked") + stand : state,
                      std::string(events::word(branch.vote)),
                      held.empty() ? "-" : amounts(held),
                      branch.heuristic == events::Heuristic::none ? "-" : std::string(events::word(branch.heuristic)),
                      acknowledged(tx, branch) ? "yes" : "-", view::why(tx, branch, broken)});
    }
    say("\n");
    branches.print();
    print_owed(client, tx);
}

void show_payment(Context& context, client::OperatorClient& client, const PaymentOptions& options) {
    const auto xid = find_payment(context, client, options.reference, For::looking);
    if (!context.take(xid)) return;
    client::Coverages coverage;
    const auto found = client.show(*xid, &coverage);
    if (!context.take(found)) return;
    const view::Transaction& tx = **found;
    const auto broken = batch::broken_around(client, coverage, {*found});
    const std::int64_t now = now_ns_of(client);
    if (context.json) {
        Json document = detail_json(tx, now, broken);
        add_chain(client, tx.xid, document);
        return context.print(with_coverage(std::move(document), coverage));
    }
    if (view::is_xa(tx.xid)) print_xa_transaction(tx, now);
    else print_payment(client, tx, now, broken);
    if (tx.request) print_request(*tx.request);
    if (tx.intent && tx.open()) say("\nIntent of {}: {}\n", tx.intent->actor, tx.intent->action);
    if (tx.order) print_orders(client, tx.xid);
    context.message(missing_coverage(coverage));
}

// What happened to whole nodes while a payment ran: who was down, suspended or cut off.
void add_nodes(client::OperatorClient& client, std::vector<events::Event>& events) {
    if (events.empty()) return;
    const std::int64_t begin = events.front().hlc, end = events.back().hlc;
    auto beside = recent_events(client, batch::beside_most, [&](const events::Event& event) {
        const bool meanwhile = event.hlc <= end || events::of_group(event);  // a slow replica answers when all is over
        return event.xid.empty() && event.hlc >= begin && meanwhile && event.kind != events::EventKind::balance;
    });
    std::move(beside.begin(), beside.end(), std::back_inserter(events));
}

// As the console judges it, by what the cluster still knows of it.
std::vector<checks::CheckResult> judge(const std::vector<events::Event>& events, const std::vector<base::NodeId>& managers) {
    checks::CheckContext how;
    how.parts = true;
    how.managers = managers;
    return checks::check_all(events, how);
}

void timeline(Context& context, client::OperatorClient& client, const PaymentOptions& options) {
    auto xid = find_payment(context, client, options.reference, For::looking);
    if (!context.take(xid)) return;
    client::Coverages coverage;
    auto events = client.timeline(*xid, &coverage);
    if (!context.take(events)) return;
    tell_unreadable(context, *events);
    view::TimelineOptions how;
    events::ClusterShape shape;
    if (auto info = client.info()) {
        for (const auto& member : info->shape.members) how.titles.emplace_back(member.node, events::display_text(events::stored_name(member.title)));
        shape = info->shape;
    }
    const auto own = static_cast<std::ptrdiff_t>(events->size());
    add_nodes(client, *events);
    const auto invariants = judge(*events, shape.managers());
    const auto summary = checks::summarize(invariants);
    if (summary.broken > 0) context.fail_expectation();
    if (context.json) {
        Json list = Json::array();
        std::for_each(events->begin(), events->begin() + own, [&](const auto& event) { list.push_back(to_json(event)); });
        return context.print(with_coverage({{"xid", xid->text()}, {"events", list}, {"invariants", to_json(invariants)}}, coverage));
    }
    how.bill = [&shape](const std::string& protocol, std::uint32_t n, std::uint32_t noes, std::uint32_t readers) {
        const auto due = commit::cost_in(shape, protocol, n, noes, readers);
        return due ? view::TimelineBill{due->messages, due->forced_writes, due->delays.value_or(0)} : view::TimelineBill{};
    };
    if (const auto span = client.history_span()) view::add_outage_marks(*events, *xid, span->marks);
    say("{}\n", Lines{view::render_text(view::make_timeline(*xid, std::move(*events), how), terminal_width())});
    say("{}\n", Lines{checks::text(summary)});
    context.message(missing_coverage(coverage));
}

// What is given up by forgetting this branch. Empty if it has no heuristic damage that could still be compensated.
std::string forget_warning(const view::Transaction& tx, base::NodeId node) {
    const view::Branch* branch = tx.branch(node);
    if (!branch || view::is_xa(tx.xid) || !view::damage_known(tx, *branch)) return {};
    const events::Sums stake = tx.payment ? events::stake_of(*tx.payment, node) : events::Sums();
    return fmt::format("Warning: {} contradicts the decision{}. Forgetting posts nothing, and makes compensation impossible. `{}` corrects the accounts instead.",
                       node.name(), stake.empty() ? "" : " by " + amounts(stake), base::command_text("indoubtctl tx close {} --as {}", tx.xid.short_text(), branch->heuristic == events::Heuristic::rollback ? "paid" : "unpaid"));
}

// Turns several names, or a list of them, into the filter. False after a failure.
bool select_named(Context& context, PaymentOptions& options) {
    if (options.more.empty() && options.list.empty()) return true;
    if (!options.filter.empty() || !options.branch.empty()) return context.take(base::Result<>(base::invalid_argument("several payments cannot be combined with --filter or --branch")));
    auto* client = context.client();
    if (!client) return false;
    if (!options.reference.empty()) options.more.insert(options.more.begin(), std::exchange(options.reference, {}));
    const auto filter = filter_of_named(context, *client, std::exchange(options.more, {}), std::exchange(options.list, {}), options.key);
    if (context.take(filter)) options.filter = *filter;
    return filter.ok();
}

void order(Context& context, PaymentOptions options, client::Action action) {
    if (!options.batch.empty()) return context.connected(answer_many, action, options.batch, ForMany{{}, options.reason, options.ticket, options.key, options.yes});
    if (!options.request.empty())
        return context.connected(answer_request, client::RequestAnswer{options.request, action == client::Action::approve_request, context.actor, options.reason, options.ticket, options.key});
    if (options.reference.empty() && (action == client::Action::approve_request || action == client::Action::decline_request))
        return context.fail(base::invalid_argument("no payment given; name one, the requests of a bulk action with --batch, or one from support with --request"));
    if (!select_named(context, options)) return;
    if (!options.filter.empty() && !options.reference.empty()) return context.fail(base::invalid_argument("give either a payment or --filter, not both"));
    const auto look_again = options.due.empty() ? base::Result<std::int64_t>(std::int64_t{0}) : view::read_due(options.due, now_ns(), view::local_zone);
    if (!look_again) return context.fail(base::invalid_argument("--due: " + look_again.error().message));
    if (!options.filter.empty()) return order_many(context, action, {options.filter, options.reason, options.ticket, options.key, options.yes, *look_again, options.informed_words, options.after_rollback});
    if (options.reference.empty()) return context.fail(base::invalid_argument("no payment given; use its XID, full or short "
                                                                              "(7f3a..91c2), or a reference, or select several with "
                                                                              "--filter"));
    if (action == client::Action::refuse && options.branch.empty()) return context.fail(base::invalid_argument("--branch is required: the participant that is to vote NO"));
    auto* client = context.client();
    if (!client) return;
    const bool tells = action == client::Action::deliver || action == client::Action::retry;
    const bool annotates = action == client::Action::note || action == client::Action::claim || action == client::Action::release_claim;
    const auto find = action == client::Action::note ? find_payment_or_request : find_payment;
    auto xid = find(context, *client, options.reference, annotates ? For::annotating : tells ? For::telling : For::acting, options.key);
    if (!context.take(xid)) return;
    client::OrderRequest request{*xid, action, {}, context.actor, options.reason, options.ticket, options.key.empty() ? Context::new_key() : options.key};
    if (!context.take_node(options.branch, request.branch)) return;
    request.informed = options.informed_words;
    request.look_again_ns = *look_again;
    if (action == events::OrderKind::approve_request || action == events::OrderKind::decline_request) request.asked_hlc = options.asked_at != 0 ? options.asked_at : asked_at(*client, *xid);
    std::optional<Consequence> consequence;
    if ((action == client::Action::force_commit || action == client::Action::force_rollback) && request.branch) {
        if (auto before = client->show(*xid)) {
            const view::Transaction& tx = **before;
            const auto* forced = tx.branch(*request.branch);  // before: then this order says what stands, and forces nothing
            if (options.dry_run ? forced && forced->in_doubt() : !forced || forced->heuristic == events::Heuristic::none) {
                const bool commit = action == client::Action::force_commit;
                const auto outcome = commit ? events::Outcome::commit : events::Outcome::abort;
                const auto wrong = advice::wrong_after(tx, commit ? events::Outcome::abort : events::Outcome::commit, {outcome, {*request.branch}});
                consequence = {proof_of(tx), wrong.stake, commit, *request.branch, wrong.exposed};
            }
        }
    }
    std::string warning;
    if (action == client::Action::forget && request.branch) {
        const auto before = client->show(*xid);
        if (options.dry_run && !context.take(before)) return;
        if (options.dry_run && (view::is_xa(*xid) || !(*before)->branch(*request.branch))) return context.fail(base::failed_precondition("there is no preview, because this is an XA transaction or has no such branch"));
        if (before) warning = forget_warning(**before, *request.branch);
        if (options.dry_run && context.json) return context.print({{"xid", xid->text()}, {"warning", nullable(warning)}});
        if (options.dry_run) return say("{}\nNothing was forgotten.\n", warning.empty() ? "This branch has no known heuristic damage to compensate." : warning);
        if (!context.json) context.message(warning);
    }
    if (options.dry_run) {
        if (!consequence) return context.fail(base::failed_precondition("there is no preview, because the payment cannot be read or that branch is not in doubt"));
        return context.json ? context.print({{"xid", xid->text()}, {"consequence", consequence->text()}}) : say("{}\nNothing was forced.\n", consequence->text());
    }
    if (action == client::Action::abort || action == client::Action::refuse || action == client::Action::force_rollback) {
        // A rejected preview would be audited in addition to the rejected action.
        const auto users = client->people();
        const bool can_preview = !view::is_xa(*xid) && users && view::allows(users->you, &view::Person::resolve) && client->show(*xid);
        const auto preview = !can_preview ? view::WholeOutcome() : client::resolve_whole(*client, {.xid = *xid, .preview = true, .actor = context.actor});
        const auto after = choose_after_rollback(context, options.after_rollback, preview ? *preview : view::WholeOutcome(), action == client::Action::abort);
        if (!after) return;
        request.after_rollback = *after;
    }
    std::string taken_from;  // who has it until now
    if (action == client::Action::claim)
        if (const auto before = client->show(*xid); before && (*before)->claimed_by != context.actor) taken_from = (*before)->claimed_by;
    auto reply = client->order(request);
    if (!reply && tell_asked(context, *xid, reply.error())) return;
    if (view::is_xa(*xid))
        if (const auto shown = client->show(*xid)) {
            if (reply) reply->text = with_server_names(reply->text, **shown);
            else reply = base::Error{reply.error().code, with_server_names(reply.error().message, **shown)};
        }
    if (!context.take(reply)) {
        // The cluster is there and has understood: it says no.
        if (reply.error().code == base::ErrorCode::permission_denied) context.fail_expectation();
        const bool forces = action == client::Action::force_commit || action == client::Action::force_rollback;
        if (const auto now = forces ? client->show(*xid) : base::Result<view::TransactionPtr>(view::TransactionPtr()); now && *now && (*now)->to_approve())
            context.message(how_to_approve(*xid));
        return;
    }
    if (!reply->missed.empty()) context.fail_expectation();
    if (context.json) {
        Json document{{"xid", view::is_request(*xid) ? Json() : Json(xid->text())}, {"text", reply->text}, {"idempotency_key", request.idempotency_key}};
        if (consequence) {
            document["known_decision"] = nullable(consequence->proof.outcome);
            document["contradicts"] = consequence->contradicts();
            document["consequence"] = view::is_xa(*xid) && consequence->proof.outcome == events::Outcome::none
                                          ? "No decision was known before, so this outcome is now the recorded decision."
                                          : consequence->text();
        }
        if (!warning.empty()) document["warning"] = warning;
        if (!taken_from.empty()) document["taken_over_from"] = taken_from;
        document["missed"] = names_of(reply->missed);
        return context.print(with_coverage(std::move(document), reply->coverage));
    }
    say("{}  {}{}\n", view::is_request(*xid) ? options.reference : xid->short_text(), reply->text, taken_from.empty() ? "" : ", taken over from " + taken_from);
    if (!reply->missed.empty() && request.action == client::Action::approve_request)
        context.message("Not done at " + join(names_of(reply->missed), ", ") + " yet. `indoubtctl tx advise` shows what remains.");
    else if (!reply->missed.empty()) context.message("Not done at " + join(names_of(reply->missed), ", ") + ": repeat the command when it is reachable" + (options.key.empty() ? "." : ", with a new --key; the same key returns the same result."));
    if (request.after_rollback == events::AfterRollback::cancel) say("No new attempt of this payment can be paid.\n");
    if (consequence && !view::is_xa(*xid)) say("{}\n", Lines{consequence->text()});
    context.message(missing_coverage(reply->coverage));
}

CLI::App* on_payment(CLI::App* tx, const std::shared_ptr<PaymentOptions>& options, const char* name, const char* help) {
    auto* command = tx->add_subcommand(name, help);
    command->add_option("payment", options->reference, "the payment's XID (full or short), key or reference; actions that move money do "
                                                       "not accept a partial reference")
        ->required()
        ->type_name("XID");
    return command;
}

void add_due(CLI::App* command, const std::shared_ptr<PaymentOptions>& options) {
    command->add_option("--due", options->due, "set a reminder: 14:00, '10 min', 'tomorrow 9:00' or 2026-12-22T09:00; none clears it")->type_name("TIME");
}

// One payment, or many: by their names, with --list or with --filter.
void or_many(CLI::App* command, const std::shared_ptr<PaymentOptions>& options, bool takes_names = true) {
    command->get_option("payment")->required(false);
    if (takes_names) command->add_option("more", options->more, "further payments, for a bulk action")->type_name("XID");
    command->add_option("--list", options->list, "act on exactly the payments that this file names, one on each line; - is the standard input")->type_name("FILE");
    command->add_option("--filter", options->filter, "act on all matching payments instead of one; a preview is shown "
                                                                    "first")->type_name("EXPR");
    command->add_flag("--yes", options->yes, "in a bulk action, do not ask for confirmation");
}

void add_order(CLI::App* tx, Context& context, const std::shared_ptr<PaymentOptions>& options, const char* name, const char* help,
               client::Action action, bool branch) {
    auto* command = on_payment(tx, options, name, help);
    const bool answers = action == events::OrderKind::approve_request || action == events::OrderKind::decline_request;
    const bool many = action != client::Action::forget && !answers;
    auto* where = branch ? command->add_option("--branch", options->branch, "the participant")->required(!many)->type_name("NODE") : nullptr;
    command->add_option("--reason", options->reason, "the reason to record in the audit log")->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    command->add_option("--key", options->key, "the idempotency key of the action (default: a new key)");
    if (answers) command->add_option("--requested-at", options->asked_at, "apply only to the approval request made at this time "
                                                                          "(asked_at in `tx show --json`)");
    if (answers) {
        auto* batch = command->add_option("--batch", options->batch, "answer all requests of one bulk action; a preview is shown first")->type_name("ID");
        batch->excludes(command->get_option("payment")->required(false))->excludes("--requested-at");
        command->add_option("--request", options->request, "answer a request from support; see `payment requests`")->type_name("ID")->excludes(batch)->excludes("--requested-at")->excludes(command->get_option("payment"));
        command->add_flag("--yes", options->yes, "with --batch, do not ask for confirmation")->needs(batch);
    }
    command->callback([&context, options, action] { order(context, *options, action); });
    if (many) or_many(command, options);
    if (action == client::Action::abort || action == client::Action::refuse) add_rollback_options(*command, options->after_rollback);
    if (action == client::Action::forget) command->add_flag("--dry-run", options->dry_run, "only show whether damage would remain");
    if (action == client::Action::claim || action == events::OrderKind::release_claim) add_due(command, options);
    if (many && where) where->excludes(command->get_option("--filter"));  // of many payments each has its own
}

// Rolls back, commits or closes the named payment, or all that match the filter.
void resolve_payments(Context& context, PaymentOptions options, batch::Resolution resolution) {
    if (!select_named(context, options)) return;
    if (options.filter.empty() == options.reference.empty())
        return context.fail(base::invalid_argument(options.filter.empty() ? "no payment given; name one, or select several with --filter" : "give either a payment or --filter, not both"));
    if (options.filter.empty())
        return context.connected(resolve_all_branches, options.reference,
                                 client::WholeRequest{{}, resolution.commit, options.dry_run, false, {}, options.reason, options.ticket, options.key, {}, resolution.closes, {}, options.after_rollback});
    if (!options.dry_run && options.reason.empty()) return context.fail(base::invalid_argument("--reason is required"));
    context.connected(resolve_many, resolution, ForMany{options.filter, options.reason, options.ticket, options.key, options.yes, 0, {}, options.after_rollback}, options.dry_run);
}

void add_resolve(CLI::App* tx, Context& context, const std::shared_ptr<PaymentOptions>& options) {
    auto* command =
        on_payment(tx, options, "resolve", "commit or roll back the whole payment, or force an outcome at one branch. A forced outcome cannot be undone, only "
                                           "compensated. Above the approval threshold, this only creates an approval request (exit code "
                                           "1)");
    auto* commit = command->add_flag("--commit", options->commit, "commit the branches");
    auto* rollback = command->add_flag("--rollback", options->rollback, "roll back the branches");
    commit->excludes(rollback);
    add_rollback_options(*command, options->after_rollback);
    commit->excludes("--cancel")->excludes("--attempt-only");
    auto* all = command->add_flag("--all-branches", options->all_branches, "apply the outcome to every branch, and force it only if there is no safe way");
    auto* branch = command->add_option("--branch", options->branch, "force only the branch of this participant")->excludes(all)->type_name("NODE");
    command->add_flag("--dry-run", options->dry_run, "only show the preview");
    command->add_option("--reason", options->reason, "the reason to record in the audit log; required, except with --dry-run")->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    command->add_option("--key", options->key, "the idempotency key of the action (default: a new key)");
    or_many(command, options);
    branch->excludes(command->get_option("--filter"));  // A filter always resolves all branches.
    command->callback([&context, options, command] {
        if (!options->all_branches && options->branch.empty() && options->filter.empty() && options->list.empty() && options->more.empty()) return context.fail(base::invalid_argument("--branch is required, or --all-branches"));
        if (!options->dry_run && command->count("--reason") == 0) return context.fail(base::invalid_argument("--reason is required"));
        if (!options->commit && !options->rollback) return context.fail(base::invalid_argument("--commit or --rollback is required"));
        if (options->branch.empty()) return resolve_payments(context, *options, {options->commit, false});
        order(context, *options, options->commit ? client::Action::force_commit : client::Action::force_rollback);
    });
}

void add_close(CLI::App* tx, Context& context, const std::shared_ptr<PaymentOptions>& options) {
    auto* command = on_payment(tx, options, "close", "end a payment with forced branches as paid or unpaid: compensate or keep them, and forget them. "
                                                     "Above the approval threshold, keeping them only creates an approval request (exit code 1)");
    command->add_option("--as", options->result, "the result of the payment")->required()->check(CLI::IsMember({"paid", "unpaid"}))->type_name("RESULT");
    command->add_flag("--dry-run", options->dry_run, "only show the preview");
    command->add_option("--reason", options->reason, "the reason to record in the audit log; required, except with --dry-run")->type_name("TEXT");
    command->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    command->add_option("--key", options->key, "the idempotency key of the action (default: a new key)");
    or_many(command, options);
    command->callback([&context, options, command] {
        if (!options->dry_run && command->count("--reason") == 0) return context.fail(base::invalid_argument("--reason is required"));
        resolve_payments(context, *options, {options->result == "paid", true});
    });
}

}  // namespace

void add_transaction_commands(CLI::App& app, Context& context) {
    auto* tx = add_group(app, "tx", "inspect and resolve payments");
    auto options = std::make_shared<PaymentOptions>();

    auto* all = tx->add_subcommand("list", "list transactions, newest first; `payment list` also has payments that have none");
    all->add_option("--filter", options->filter, "a filter such as 'is:stuck age>30s node:B'")->type_name("EXPR");
    all->add_option("--limit", options->limit, "the maximum number of rows")->capture_default_str()->check(CLI::Range(1, 1'000'000'000));
    all->add_option("--at", options->at, "show the state at this time: 09:15, 09:15:30 or 2026-11-20T09:15:30Z")->type_name("TIME");
    all->add_flag("--csv", options->csv, "print CSV with full ids; exports all matches unless --limit is given")->excludes(all->get_option("--at"));
    add_spreadsheet_options(*all, context, &options->csv);
    all->callback([&context, options, all] {
        if (options->csv && all->count("--limit") == 0) options->limit = 0;
        list(context, *options);
    });

    on_payment(tx, options, "show", "show one payment: its references, legs and branches, and what it is waiting for")->callback([&context, options] {
        context.connected(show_payment, *options);
    });
    on_payment(tx, options, "timeline", "show a payment's events in causal order, with one column per node")->callback([&context, options] {
        context.connected(timeline, *options);
    });
    on_payment(tx, options, "advise", "show which action is safe for a payment, with the reason and the evidence")->callback([&context, options] {
        auto* client = context.client();
        if (!client) return;
        auto xid = find_payment_or_request(context, *client, options->reference, For::advising);
        if (context.take(xid)) advise(context, *xid);
    });

    add_order(tx, context, options, "abort", "abort an attempt at its coordinator; always safe, and rejected after the decision", client::Action::abort,
              false);
    add_resolve(tx, context, options);
    add_close(tx, context, options);
    add_order(tx, context, options, "approve", "approve and carry out what another user has requested", events::OrderKind::approve_request, false);
    add_order(tx, context, options, "decline", "decline an approval request, or withdraw your own", events::OrderKind::decline_request, false);
    add_order(tx, context, options, "forget", "forget a finished branch with a forced outcome; it can then no longer be compensated. "
                                              "If the outcome contradicts the decision, this requires --reason, and above the threshold an approval", client::Action::forget, true);
    add_compensate(tx, context);
    add_order(tx, context, options, "retry", "query the coordinator again, or resend its decision", client::Action::retry, false);
    add_order(tx, context, options, "refuse", "make a branch that has not voted yet log a NO vote", client::Action::refuse, true);
    auto* note = on_payment(tx, options, "note", "add a note to a payment; the payment itself is not changed");
    note->add_option("words", options->reason, "the text of the note")->type_name("TEXT");
    note->add_flag("--customer-informed", options->informed, "record that the customer was informed; the note defaults to the wording from `tx advise`");
    note->add_option("--ticket", options->ticket, "a ticket number to record in the audit log");
    note->add_option("--key", options->key, "the idempotency key of the action (default: a new key)");
    note->callback([&context, options] {
        if ((!options->filter.empty() || !options->list.empty()) && options->reason.empty()) std::swap(options->reason, options->reference);  // the only word is the remark
        if (options->informed && (!options->reason.empty() || !options->reference.empty())) {
            const auto informed = informed_words(context, options->reference, options->reason, options->key);
            if (!informed) return;
            options->informed_words = *informed;
            options->reason.clear();
        }
        if (options->reason.empty() && options->informed_words.empty() && options->due.empty()) return context.fail(base::invalid_argument("the note has no text; give it after the payment, or after --filter EXPR"));
        order(context, *options, client::Action::note);
    });
    or_many(note, options, false);
    add_due(note, options);
    add_order(tx, context, options, "claim", "claim a payment to show that you are working on it, or take it over from another user", client::Action::claim, false);
    add_order(tx, context, options, "release", "release your claim on a payment", events::OrderKind::release_claim, false);
    add_order(tx, context, options, "deliver", "deliver a proven decision to the branches that have not received it", client::Action::deliver,
              false);
}

}  // namespace indoubt::cli
