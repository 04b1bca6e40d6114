// SPDX-License-Identifier: GPL-3.0-or-later
// submit, traffic.
#include <fmt/format.h>

#include <chrono>
#include <csignal>
#include <optional>
#include <thread>

#include "base/shell_command.h"
#include "cli/common/doubts.h"
#include "cli/common/json.h"
#include "base/account_number.h"
#include "base/demo_accounts.h"
#include "base/written_amount.h"
#include "cli/common/noted_request.h"
#include "cli/common/render.h"
#include "cli/payments/business_commands.h"
#include "cli/payments/request_commands.h"
#include "cli/payments/submit_checks.h"
#include "cli/payments/typed_payment.h"
#include "client/api/named_account.h"
#include "events/series.h"
#include "events/clearing_leg.h"
#include "view/filter/written_due.h"
#include "payments/files/csv_dates.h"
#include "payments/files/text.h"
#include "client/load/traffic_run.h"
#include "view/fold/accounts/account_identity.h"
#include "client/api/instrument_calls.h"

namespace indoubt::cli {

namespace {

struct SubmitOptions {
    std::string reason, ticket;  // of a request for approval
    bool request = false;
    events::Payment payment;
    std::string amount, currency, fee, protocol, wait = "decided", on, of, expires, every;
    std::uint32_t count = 0;
    std::optional<client::ChainedPayment> continued;  // what --of names
    std::string from_node, to_node, fee_account, fee_node;
    std::vector<std::string> metadata;
    bool cooperative = false, first = false;
};

// An account that nobody shows may be kept by a participant that did not start.
base::Result<> all_are_up(client::OperatorClient& client, const std::string& account) {
    const auto info = client.info();
    if (!info) return info.error();
    for (const auto& node : info->nodes)
        if (!node.coordinator && node.state == "down")
            return base::unavailable("no running node has the account " + account + "; it may be at node " + node.node.name() +
                                     ", which is down. See `indoubtctl node list` for the cause, and start the node with `" +
                                     base::command_text("indoubtctl node restart {}", node.node.name()) + "`");
    for (const auto& node : info->nodes)
        if (!node.coordinator && node.state == "unreachable")
            return base::unavailable("no reachable node has the account " + account + "; it may be at node " + node.node.name() +
                                     " on host " + node.host + ", which is unreachable");
    return base::Ok{};
}

// The participant that owns an account: named, or asked of the cluster, which also knows the holder's name. Where the participant is named,
// the payment goes out even if the cluster cannot say whose account it is.
base::Result<base::NodeId> owner_of(client::OperatorClient& client, const std::string& account, const std::string& named, std::string* holder) {
    if (!named.empty() && (!holder || !holder->empty())) return base::NodeId::parse(named);
    auto found = client.history(account, 1);
    if (!named.empty()) {
        auto node = base::NodeId::parse(named);
        if (node && found && found->account.node == *node) *holder = found->account.holder;
        return node;
    }
    if (found && holder && holder->empty()) *holder = found->account.holder;
    if (found) return found->account.node;
    const auto info = client.info();
    const events::ClusterShape shape = info ? info->shape : events::ClusterShape{};
    if (const auto* external = view::external_bank(shape, base::parts_of(account).bank)) return external->node;
    if (found.error().code != base::ErrorCode::not_found) return found.error();
    if (auto up = all_are_up(client, account); !up) return up.error();
    if (const std::string fault = base::number_fault(account); !fault.empty()) return base::not_found("no participant has the account " + account + ": " + fault);
    return base::not_found(view::with_external_hint(shape, account, "no participant has the account " + account +
                           "; see `indoubtctl account list`, or name the participant with --from-node, --to-node or --fee-node"));
}

base::Result<base::AccountName> name_of(client::OperatorClient& client, const std::string& written, const std::string& node) {
    const auto at = base::NodeId::parse(node);  // owner_of() reports an invalid one
    return client::meant_name(client, written, at ? *at : base::NodeId());
}

base::Result<> add_leg(client::OperatorClient& client, events::Payment& payment, events::LegKind kind, const base::AccountName& account,
                       const std::string& node, events::Amount amount, std::string* holder = nullptr) {
    auto owner = owner_of(client, events::account_name(account.number, account.bank), node, holder);
    if (!owner) return owner.error();
    payment.legs.push_back({*owner, kind, account.number, amount, account.bank});
    return base::Ok{};
}

// The accounts of the tour.
base::Result<> fill_first_payment(client::OperatorClient& client, SubmitOptions& options) {
    const auto found = client.accounts_of({base::demo_payer.account, base::demo_payee.account, base::demo_fees.account});
    if (!found) return found.error();
    const auto account_of = [&](const base::DemoAccount& demo) -> base::Result<view::AccountRow> {
        for (const auto& row : found->accounts)
            if (row.node.name() == demo.node && row.account == demo.account) return row;
        const std::string holder = demo.holder;
        if (auto up = all_are_up(client, "of " + holder); !up) return up.error();
        return base::failed_precondition("--demo requires the demo accounts, and this cluster has no account of " + holder + " with the number " + demo.account);
    };
    auto mara = account_of(base::demo_payer);
    if (!mara) return mara.error();
    auto shop = account_of(base::demo_payee);
    if (!shop) return shop.error();
    options.payment.debtor.account = mara->account;
    options.payment.debtor.name = mara->holder;
    options.payment.creditor.account = shop->account;
    options.payment.creditor.name = shop->holder;
    options.amount = "120.00";
    options.currency = "EUR";
    if (options.payment.refs.reference.empty()) options.payment.refs.reference = "INV-2042";
    if (const auto fees = account_of(base::demo_fees)) {
        options.fee = "0.60";
        options.fee_account = fees->account;
    }
    return base::Ok{};
}

// A day ahead: the cluster keeps the payment until then.
base::Result<> set_day(const std::string& on, events::Payment& payment) {
    const auto date = workload::parse_date(on);
    if (!date || *date != on) return base::invalid_argument("--execution-date: " + workload::not_a_date(on));
    const std::string today = workload::date_of_ns(now_ns());
    if (*date < today) return base::invalid_argument("--execution-date: " + on + " is in the past; omit the option to pay today");
    payment.execution_date = *date;
    payment.due_at_ns = workload::end_of_day_ns(*date);
    return base::Ok{};
}

base::Result<> set_metadata(const std::vector<std::string>& entries, events::Payment& payment) {
    for (const std::string& entry : entries) {
        const std::size_t equals = entry.find('=');
        if (equals == std::string::npos) return base::invalid_argument("--meta: \"" + entry + "\" does not have the form KEY=VALUE");
        const std::string key = entry.substr(0, equals);
        if (std::ranges::count(payment.metadata, key, &events::MetadataEntry::key) != 0)
            return base::invalid_argument("--meta: the key \"" + key + "\" is given twice");
        payment.metadata.push_back({key, entry.substr(equals + 1)});
    }
    events::normalise(payment.metadata);
    return events::validate_context(payment.metadata, payment.traceparent);
}

base::Result<> complete(const Context& context, client::OperatorClient& client, SubmitOptions& options) {
    if (auto set = set_metadata(options.metadata, options.payment); !set) return set;
    if (!options.every.empty()) {
        events::Recurrence series{.count = options.count};
        for (int i = 1; i <= events::period_kinds; ++i)
            if (events::word(static_cast<events::Period>(i)) == options.every) series.every = static_cast<events::Period>(i);
        options.payment.recurrence = std::make_shared<const events::Recurrence>(std::move(series));
        if (options.on.empty()) options.on = workload::date_of_ns(now_ns());
    }
    if (!options.on.empty())
        if (auto dated = set_day(options.on, options.payment); !dated) return dated;
    if (!options.expires.empty()) {
        const auto expiry = view::read_due(options.expires, now_ns(), view::local_zone);
        if (!expiry || *expiry <= 0)
            return base::invalid_argument("--expires: \"" + options.expires + "\" is not a future time; use a value such as 7d, 10 min, "
                                                                              "tomorrow 9:00 or 2027-01-03T09:00");
        options.payment.expires_at_ns = *expiry;
    }
    if (!options.payment.type.empty()) {
        auto continued = complete_typed(context, client, {options.of, options.amount, options.currency}, options.payment);
        if (!continued) return continued.error();
        options.continued = std::move(*continued);
        return base::Ok{};
    }
    if (options.currency.empty()) options.currency = "EUR";
    if (!options.fee_account.empty() && options.fee.empty()) return base::invalid_argument("--fee-account requires --fee");
    if (!options.fee_node.empty() && options.fee.empty()) return base::invalid_argument("--fee-node requires --fee and --fee-account");
    if (options.first) {
        if (const auto currency = base::Currency::parse_any(options.currency); !currency || *currency != base::Currency::of("EUR"))
            return base::invalid_argument("--currency: the demo payment is in EUR");
        if (auto filled = fill_first_payment(client, options); !filled) return filled;
    }
    events::Payment& payment = options.payment;
    if (payment.debtor.account.empty() || payment.creditor.account.empty() || options.amount.empty())
        return base::invalid_argument(
            "--from ACCOUNT, --to ACCOUNT and --amount 120.00 are required (or use --demo for the demo payment)");
    const auto from = name_of(client, payment.debtor.account, options.from_node);
    if (!from) return from.error();
    const auto to = name_of(client, payment.creditor.account, options.to_node);
    if (!to) return to.error();
    payment.debtor = {payment.debtor.name, from->number, from->bank};
    payment.creditor = {payment.creditor.name, to->number, to->bank};
    auto currency = client::unit_named(client, options.currency);
    if (!currency) return base::invalid_argument("--currency: " + currency.error().message);
    auto amount = base::typed_amount(options.amount, *currency);
    if (!amount) return base::invalid_argument("--amount: " + amount.error().message);
    if (amount->minor <= 0) return base::invalid_argument("--amount: must be greater than zero");
    payment.amount = *amount;

    events::Amount credited = *amount;
    std::optional<events::Amount> fee;
    if (!options.fee.empty()) {
        auto parsed = base::typed_amount(options.fee, *currency);
        if (!parsed) return base::invalid_argument("--fee: " + parsed.error().message);
        if (options.fee_account.empty()) return base::invalid_argument("--fee requires --fee-account");
        if (parsed->minor >= amount->minor) return base::invalid_argument("--fee: must be less than the amount");
        fee = *parsed;
        credited.minor -= fee->minor;
    }
    if (auto added = add_leg(client, payment, events::LegKind::debit, *from, options.from_node, *amount, &payment.debtor.name); !added)
        return added;
    if (auto added = add_leg(client, payment, events::LegKind::credit, *to, options.to_node, credited, &payment.creditor.name); !added)
        return added;
    if (fee) {
        const auto account = name_of(client, options.fee_account, options.fee_node);
        if (!account) return account.error();
        if (auto added = add_leg(client, payment, events::LegKind::fee, *account, options.fee_node, *fee); !added) return added;
    }
    return events::validate(payment);
}

base::Result<client::Wait> wait_of(const std::string& word) {
    if (word == "none") return client::Wait::none;
    if (word == "decided") return client::Wait::decided;
    if (word == "applied") return client::Wait::applied;
    return base::invalid_argument("--wait: \"" + word + "\" is invalid; use none, decided or applied");
}

void print_submitted(Context& context, client::OperatorClient& client, const SubmitOptions& options, const client::SubmitReply& reply, bool undecided) {
    const bool scheduled = !reply.parked_until.empty();
    if (reply.outcome == events::Outcome::abort || undecided) context.fail_expectation();
    const char* outcome = scheduled                                     ? "parked"
                          : reply.outcome == events::Outcome::commit  ? "committed"
                          : reply.outcome == events::Outcome::abort ? "aborted"
                                                                     : "in-doubt";
    if (context.json)
        return context.print({{"xid", nullable(reply.xid)},
                              {"outcome", outcome},
                              {"applied", reply.applied},
                              {"duplicate", reply.duplicate},
                              {"refusal", std::string(events::word(reply.refusal))},
                              {"reason", reply.text},
                              {"idempotency_key", options.payment.idempotency_key},
                              {"decided_us", reply.decided_us},
                              {"applied_us", reply.applied_us},
                              {"parked_until", reply.parked_until},
                              {"held", reply.held},
                              {"type", options.payment.type},
                              {"follows", options.payment.follows},
                              {"follows_xid", options.continued ? Json(options.continued->xid.text()) : Json()}});
    if (scheduled) {
        say("{}  {}\n{}\n", money(options.payment.amount.minor, options.payment.amount.currency), state_colour(reply.held ? "held" : "scheduled"), reply.text);
        if (reply.duplicate) say("This idempotency key was already used; no second payment was added.\n");
        if (reply.held) say("It is paid only if another user releases it; see `indoubtctl review list`.\n");
        if (!options.every.empty()) say("{} repeats every {}{}.\n", reply.held ? "Once released, it" : "It", options.every, options.count == 0 ? " until you cancel it" : ", " + counted(options.count, "payment") + " in all");
        say("To cancel it: {}\n",
            base::command_text("indoubtctl scheduled cancel {} --reason TEXT", options.payment.idempotency_key));
        return;
    }
    events::Amount amount = options.payment.amount;
    if (amount.minor == 0 && !reply.xid.empty())  // the service has worked out what was left
        if (const auto chain = client::chain_of(client, reply.xid))
            for (const auto& one : *chain)
                if (one.xid == reply.xid) amount = one.payment->amount;
    say("{}  {}  {}\n", reply.xid.empty() ? "not started" : reply.xid.short_text(), amount.minor == 0 ? "remaining amount" : money(amount.minor, amount.currency),
               reply.outcome == events::Outcome::none ? "not decided" : state_colour(reply.xid.empty() && reply.outcome == events::Outcome::abort ? "rejected" : outcome));
    if (const auto& original = options.continued)
        say("{} of {}  {}  {}\n", options.payment.type, original->xid.short_text(), events::best_reference(*original->payment),
            money(*original->payment));
    if (!reply.text.empty()) say("{}\n", reply.text);
    if (reply.duplicate) say("This idempotency key was already used; {}.\n", reply.outcome == events::Outcome::commit ? "nothing was paid again" : "no new attempt was made");
    if (reply.outcome == events::Outcome::none)
        say("Not decided yet. To check its state: {}\n",
            base::command_text("indoubtctl tx show {}", reply.xid.text()));
    if (reply.decided_us > 0)
        say("decided after {:.1f} ms{}\n", static_cast<double>(reply.decided_us) / 1000.0,
                   reply.applied_us > 0
                       ? fmt::format(", applied at all branches after {:.1f} ms", static_cast<double>(reply.applied_us) / 1000.0)
                       : "");
}

void submit(Context& context, SubmitOptions options) {
    auto wait = wait_of(options.wait);
    if (!context.take(wait)) return;
    auto* client = context.client();
    if (!client || ((!options.on.empty() || !options.every.empty()) && !context.use_cluster_time_zone())) return;
    events::Payment& payment = options.payment;
    payment.by = workload::fitted(context.actor, base::limits::text_bytes_max);  // a long name refuses no payment
    const bool has_key = !payment.idempotency_key.empty(), names_payee = !payment.creditor.name.empty();
    if (!has_key && options.of.empty()) payment.idempotency_key = Context::new_key();
    if (!context.take(complete(context, *client, options)) || (names_payee && !accept_payee(context, *client, payment))) return;
    if (options.request)
        return request_approval(context, *client, {.payment = payment.follows, .type = payment.type, .amount = payment.amount, .reason_code = payment.reason_code}, options.reason, options.ticket);
    const auto repeatable = key_by_uetr(*client, payment, has_key);
    if (!context.take(repeatable)) return;
    std::optional<events::ProtocolChoice> protocol;
    if (!options.protocol.empty() || options.cooperative)
        protocol = events::ProtocolChoice{options.protocol.empty() ? "2pc-pa" : options.protocol, options.cooperative};

    NotedRequest request(context, client::request_text(payment));
    if (!*repeatable && !options.first && !request.may_pay(*client)) return;
    const auto send = [&] {
        request.use(payment.idempotency_key);
        return client->submit(payment, protocol, *wait);
    };
    const auto reply = !has_key && options.continued ? submit_numbered(*client, *options.continued, payment, send) : send();
    if (!request.take(reply)) return;
    const bool undecided = reply->outcome == events::Outcome::none && *wait != client::Wait::none && reply->parked_until.empty();
    print_submitted(context, *client, options, *reply, undecided);
    request.end(!undecided);
}

void add_submit(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("submit", "submit one payment");
    auto options = std::make_shared<SubmitOptions>();
    auto& payment = options->payment;
    command->add_option("--from", payment.debtor.account, "the debtor account; use NUMBER@BANK if several banks have this number")->type_name("ACCOUNT");
    command->add_option("--to", payment.creditor.account, "the creditor account, in the same form")->type_name("ACCOUNT");
    command->add_option("--amount", options->amount, "the amount, such as 120.00; both 1.250,50 and 1,250.50 are accepted")->type_name("DECIMAL");
    command->add_option("--currency", options->currency, "the ISO 4217 currency code, or the code of an instrument (default: EUR, or the currency of the payment "
                                                         "given with --of)");
    command->add_option("--fee", options->fee, "the part of the amount to credit to --fee-account")->type_name("DECIMAL");
    command->add_option("--fee-account", options->fee_account, "the account that receives the fee")->type_name("ACCOUNT");
    command->add_option("--from-node", options->from_node, "the participant that keeps the debtor account (default: looked up in the "
                                                           "cluster)")
        ->type_name("NODE");
    command->add_option("--to-node", options->to_node, "the participant that keeps the creditor account")->type_name("NODE");
    command->add_option("--fee-node", options->fee_node, "the participant that keeps the fee account")->type_name("NODE");
    command->add_option("--from-name", payment.debtor.name, "the debtor's name (default: the account holder)");
    command->add_option("--to-name", payment.creditor.name, "the creditor's name, which is checked against the account holder (default: the holder)");
    command->add_option("--reference", payment.refs.reference, "the payment reference, such as INV-2042");
    command->add_option("--end-to-end-id", payment.refs.end_to_end_id, "the end-to-end id, which is passed on to the creditor");
    command->add_option("--instruction-id", payment.refs.instruction_id, "the instruction id, used between the debtor and their bank");
    command->add_option("--uetr", payment.refs.uetr, "the unique end-to-end transaction reference; a repeated one never pays twice");
    command->add_option("--meta", options->metadata, "attach your own data, such as order=1042; may be repeated")->type_name("KEY=VALUE")->allow_extra_args(false);
    command->add_option("--traceparent", payment.traceparent, "attach a W3C trace context");
    command->add_option("--key", payment.idempotency_key, "the idempotency key; a repeated key never pays twice (default: a new key)");
    command->add_option("--execution-date", options->on, "schedule the payment for this date, such as 2027-01-03 (default: pay now)")->type_name("DATE");
    auto* every = command->add_option("--every", options->every, "make it a standing order that starts on the execution date")
                      ->type_name("PERIOD")->transform(CLI::IsMember({"day", "week", "month", "quarter", "year"}, CLI::ignore_case));
    command->add_option("--count", options->count, "the number of payments of the standing order (default: until it is cancelled)")->check(CLI::Range(1U, 100'000U))->needs(every);
    command->add_option("--protocol", options->protocol, "the commit protocol (default: the cluster's)")->type_name("NAME");
    command->add_flag("--cooperative", options->cooperative, "enable cooperative termination: in-doubt branches query each other");
    command->add_option("--wait", options->wait, "the stage to wait for: none, decided or applied")->capture_default_str();
    auto* type = command->add_option("--type", payment.type, "the payment type, such as card-authorise; see `type list` (default: a "
                                                             "transfer)");
    auto* of = command->add_option("--of", options->of, "the original payment of a follow-up: its XID, or its full key or reference")->type_name("XID")->needs(type);
    command->add_option("--code", payment.reason_code, "the ISO 20022 reason code of a return, such as AC04")->needs(type);
    command->add_option("--expires", options->expires, "when an authorisation is released if it has not been captured: 7d, 'tomorrow 9:00', 2027-01-03T09:00 (default: never)")->type_name("TIME")->needs(type);
    auto* request = command->add_flag("--request", options->request, "ask an approver to make this return, refund or release (exit code 1)")->needs(of)->excludes("--key");
    request->needs(command->add_option("--reason", options->reason, "with --request, the reason for the approver")->type_name("TEXT")->needs(request));
    command->add_option("--ticket", options->ticket, "with --request, a ticket number to record in the audit log")->needs(request);
    for (const char* given : {"--from-name", "--to-name", "--every"}) of->excludes(command->get_option(given));
    for (const char* given : {"--amount", "--currency", "--of", "--expires", "--execution-date", "--type", "--key"})  // an unset shell variable must not mean the default
        command->get_option(given)->check([](const std::string& value) { return value.empty() ? std::string("the value is empty") : std::string(); });
    for (const char* given : {"--fee", "--fee-account", "--from-node", "--to-node", "--fee-node"}) type->excludes(command->get_option(given));
    of->excludes(command->get_option("--from"))->excludes(command->get_option("--to"))->excludes(command->get_option("--execution-date"));
    auto* first = command->add_flag("--demo", options->first,
                                    "submit the demo payment: Mara Lindholm pays Velo Atelier 120.00 EUR, including a fee of 0.60");
    for (const char* given : {"--from", "--to", "--amount", "--fee", "--fee-account", "--from-node", "--to-node", "--fee-node", "--from-name", "--to-name", "--type"})
        first->excludes(command->get_option(given));
    add_doubt_options(*command, context, {base::DoubtKind::other_name, base::DoubtKind::unfinished_request});
    command->callback([&context, options] { submit(context, *options); });
}

std::sig_atomic_t g_stopped = 0;

// What has become of a run's payments by now, also of those whose answer nobody waited for.
struct Became {
    std::uint64_t committed = 0, aborted = 0, open = 0;
    bool indexing = false;  // the newest ones cannot be found yet
    bool exact = true;      // false: the counts are lower bounds
    std::uint64_t all() const { return committed + aborted + open; }
};
Became became_now(client::OperatorClient& client, const std::string& run) {
    Became now;
    const auto count = [&](const char* state) {
        const auto found = client.list("ref:" + run + " " + state, 1);
        using Reason = view::CompleteUntil::Reason;
        const Reason reason = found ? found->complete_until.reason : Reason::other_service;
        now.indexing |= reason == Reason::behind || reason == Reason::rebuilding;
        now.exact = now.exact && reason == Reason::none && found->matched.has_value();
        return found ? found->matched.value_or(found->transactions.size()) : 0;
    };
    now.committed = count("result:paid is:finished"), now.aborted = count("result:unpaid is:finished"), now.open = count("is:open");
    return now;
}

// Indexes may be some ten thousand payments behind when the traffic ends, and on a busy machine so may be what the service has heard.
Became became_of(Context& context, client::OperatorClient& client, const std::string& run) {
    const auto start = std::chrono::steady_clock::now();
    const auto ended = client.clock();
    for (bool reported = false;;) {
        const auto clock = client.clock();
        Became now = became_now(client, run);
        now.indexing |= ended && clock && clock->watermark_hlc < ended->now_hlc;
        if (!now.indexing || g_stopped || std::chrono::steady_clock::now() - start > std::chrono::minutes(1)) return now;
        if (!reported) context.message("Waiting for the payments to be indexed; press Ctrl+C to skip.");
        reported = true;
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
    }
}

// What is to do about payments that hold up the others: nothing, while they are only many.
std::string held_up_text(const workload::TrafficCounts& counts) {
    return counts.held_up.empty() ? std::string() : "; " + counts.held_up.english() + ". For the cause and the next step: indoubtctl "
                                                                                      "alerts";
}

void traffic(Context& context, client::OperatorClient& client, workload::TrafficRun::Options options, double seconds) {
    // Two that begin in the same second would pay under the same keys.
    options.run = std::to_string(std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1));
    const std::string run_reference = "MORNING-" + options.run;  // as each of its payments bears it
    std::signal(SIGINT, [](int) { g_stopped = 1; });
    std::signal(SIGTERM, [](int) { g_stopped = 1; });
    workload::TrafficCounts counts;
    {
        workload::TrafficRun run(client, options);
        auto start = std::chrono::steady_clock::now();
        auto shown = start;
        constexpr auto answers_most = std::chrono::seconds(3);  // for those that are under way when the time is over
        std::optional<std::chrono::steady_clock::time_point> ended;
        for (;;) {
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
            counts = run.counts();
            const auto now = std::chrono::steady_clock::now();
            if (counts.sent == 0) start = now;  // opening the accounts is no traffic
            const bool over = seconds > 0 && now - start > std::chrono::duration<double>(seconds);
            if (now - shown > std::chrono::seconds(2)) {
                shown = now;
                context.message(fmt::format("{} sent, {} committed, {} aborted, {} in progress{}{}", counts.sent, counts.committed,
                                            counts.aborted, counts.in_flight, counts.failed > 0 ? fmt::format(", {} without a reply", counts.failed) : "", counts.problem.empty() ? "" : "; " + counts.problem) + held_up_text(counts));
            }
            if (run.finished() || (ended && (g_stopped || now - *ended > answers_most))) break;
            if (ended || (!over && !g_stopped)) continue;
            ended = now;
            g_stopped = 0;  // once more: do not wait for the answers
            run.send_no_more();
        }
        counts = run.counts();
    }
    if (counts.sent == 0 && !counts.problem.empty()) {
        const auto info = client.info();  // Its error has the cause as a code.
        return context.fail(info ? base::unavailable(counts.problem) : info.error());
    }
    if (counts.failed > 0) context.fail_expectation();
    const std::uint64_t unanswered = counts.failed + counts.in_flight;
    g_stopped = 0;  // once more: do not wait for the indexes
    const Became now = unanswered > 0 ? became_of(context, client, run_reference) : Became{counts.committed, counts.aborted, 0};
    if (context.json)
        return context.print({{"sent", counts.sent},
                              {"committed", counts.committed},
                              {"aborted", counts.aborted},
                              {"failed", counts.failed},
                              {"in_flight", counts.in_flight},
                              {"held_up", counts.held_up},
                              {"in_review", counts.in_review},
                              {"fraud", {{"planted", counts.planted}, {"marked", counts.marked}}},
                              {"now", {{"committed", now.committed}, {"aborted", now.aborted}, {"open", now.open}, {"complete", now.exact}}},
                              {"reference", run_reference}});
    say("{} sent: {} committed, {} aborted, {} without a reply{}\n", counted(counts.sent, "payment"), counts.committed, counts.aborted,
               unanswered, (counts.problem.empty() ? "" : "; " + counts.problem) + held_up_text(counts));
    if (counts.in_review > 0) say("{} held for review. To list them: indoubtctl review list\n", counted(counts.in_review, "payment"));
    if (options.fraud) say("{} planted, {} committed and labelled\n", counted(counts.planted, "fraud"), counts.marked);
    if (unanswered == 0) return;
    const char* rest = now.indexing ? "still being indexed" : now.exact ? "unknown to the reachable nodes" : "not counted (these counts are lower bounds)";
    say("Current state: {} committed, {} aborted, {} open{}{}\n", now.committed, now.aborted, now.open,
        now.open > 0 ? " (including payments whose decision is not yet delivered)" : "",
        now.all() < counts.sent ? fmt::format(", {} {}", counts.sent - now.all(), rest) : "");
    say("To list them: {}\n",
        base::command_text("indoubtctl tx list --filter {}", "ref:" + run_reference));
}

}  // namespace

void add_traffic(CLI::App& app, Context& context) {
    auto* command = app.add_subcommand("traffic", "generate sample payments at a steady rate until stopped");
    auto options = std::make_shared<workload::TrafficRun::Options>();
    auto seconds = std::make_shared<double>(0);
    command->add_option("--rate", options->per_second, "payments per second")->capture_default_str()->check(CLI::Range(0.01, 100'000.0));
    command->add_option("--seconds", *seconds, "stop after this many seconds (default: run until Ctrl+C)");
    command->add_option("--count", options->payments_max, "stop after this many payments");
    command->add_option("--seed", options->seed, "the random seed; the same seed generates the same payments")->capture_default_str();
    command->add_flag("--fraud", options->fraud, "plant about 2 % fraud and label it, to practise with risk rules");
    command->callback([&context, options, seconds] { context.connected(traffic, *options, *seconds); });
}

void add_payment_commands(CLI::App& app, Context& context) {
    add_submit(app, context);
    add_import(app, context);
}

}  // namespace indoubt::cli
