// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/client_plan.h"

#include <algorithm>

#include "engine/runtime/digest.h"
#include "indoubt/v1/scenario.pb.h"

namespace indoubt::simulation {

namespace {

// Like the other errors in scenario files, these stay in English.
base::Error invalid_client(const std::string& message) { return base::invalid_argument(base::verbatim(message)); }

events::Leg client_leg(events::LegKind kind, NodeId node, const std::string& account, base::Amount amount) {
    events::Leg leg;
    leg.kind = kind;
    leg.node = node;
    leg.account = account;
    leg.amount = amount;
    return leg;
}

// A check waits only at an account that allows one debit at a time, and keeps no lock. A debit keeps its lock until the decision.
base::Result<std::vector<events::Payment>> audits_of(const std::string& reader, ScenarioPlan& plan) {
    using enum events::LegKind;
    constexpr int audits_max = 5;
    if (reader != "plain" && reader != "waiting" && reader != "locking")
        return invalid_client("the reader must be plain, waiting or locking, not \"" + reader + "\"");
    if (std::ranges::any_of(plan.steps, [](const PlannedStep& step) { return std::holds_alternative<PlannedAccounts>(step.act); }))
        return invalid_client("an audit cannot be combined with a step that opens accounts");
    events::Payment audit;
    std::int64_t total_minor = 0;
    for (PlannedAccounts& bank : plan.accounts)
        for (events::AccountLine& line : bank.lines) {
            if (line.alone && reader == "plain")
                return invalid_client("a plain reader would wait at the account " + line.account + ", which is `alone`");
            if (audit.legs.empty()) audit.amount.currency = line.currency;
            if (line.currency != audit.amount.currency) return invalid_client("all accounts must have the same currency");
            if (!base::add_minor(total_minor, line.posted_minor)) return invalid_client("the total of the accounts is too large");
            line.alone = reader != "plain";
            audit.legs.push_back(client_leg(reader == "locking" ? debit : check, bank.node, line.account, {1, line.currency}));
            if (reader != "locking") continue;
            audit.legs.push_back(client_leg(credit, bank.node, line.account, {1, line.currency}));
            ++audit.amount.minor;
        }
    std::vector<events::Payment> audits(audits_max, audit);
    for (int number = 0; events::Payment & one : audits) one.idempotency_key = one.refs.reference = "AUDIT" + std::to_string(++number);
    return audits;
}

base::Result<std::vector<events::Payment>> steps_of_saga(const v1::Scenario::Saga& saga, SagaVariant variant, const ScenarioPlan& plan) {
    const auto bank_of = [&](const v1::Scenario::Saga::Side& side) {
        return std::ranges::find(plan.accounts, side.node(), [](const PlannedAccounts& bank) { return bank.node.name(); });
    };
    const auto from = bank_of(saga.from()), to = bank_of(saga.to());
    if (from == plan.accounts.end() || to == plan.accounts.end())
        return invalid_client("`from` and `to` must each name a participant in `node`");
    const auto payer = std::ranges::find(from->lines, saga.from().account(), &events::AccountLine::account);
    if (payer == from->lines.end()) return invalid_client("unknown account \"" + saga.from().account() + "\" in `from`");
    const auto amount = base::parse_amount(saga.amount(), payer->currency);
    if (!amount) return amount.error();
    const auto step = [&](const char* reference, NodeId node, const std::string& debtor, const std::string& creditor) {
        events::Payment payment;
        payment.idempotency_key = payment.refs.reference = reference;
        payment.debtor.account = debtor;
        payment.creditor.account = creditor;
        payment.amount = *amount;
        payment.legs = {client_leg(events::LegKind::debit, node, debtor, *amount),
                        client_leg(events::LegKind::credit, node, creditor, *amount)};
        if (variant != SagaVariant::refusals_not_final)  // That one calls Submit, whose abort frees the key.
            payment.queued = std::make_shared<const events::QueuedRequest>(events::QueuedRequest{runtime::request_digest(payment)});
        return payment;
    };
    return std::vector{step("DEBIT", from->node, payer->account, saga.from().transit()),
                       step("CREDIT", to->node, saga.to().transit(), saga.to().account()),
                       step("REFUND", from->node, saga.from().transit(), payer->account)};
}

}  // namespace

base::Result<> plan_client(const v1::Scenario& file, ScenarioPlan& plan) {
    if (!plan.setup.protocol.name.starts_with("2pc") || plan.setup.faults > 0 || file.colocated())
        return invalid_client("a client needs 2pc, 2pc-pa or 2pc-pc, with one coordinator on a node of its own");
    if (std::ranges::contains(plan.setup.members, client_node, &events::ClusterShape::Member::node))
        return invalid_client("the name \"" + client_node.name() + "\" is reserved for the client");
    PlannedClient client;
    if (file.has_saga()) {
        const std::string& variant = file.saga().variant();
        client.saga = variant.empty() ? SagaVariant::correct : named_in<SagaVariant>(saga_variant_names, variant);
        if (!client.saga) return invalid_client("the variant must be correct, refund-after-timeout, refusals-not-final or no-outbox");
    }
    const auto payments = client.saga ? steps_of_saga(file.saga(), *client.saga, plan) : audits_of(file.audit().reader(), plan);
    if (!payments) return payments.error();
    for (const events::Payment& payment : *payments) {
        if (auto valid = events::validate(payment); !valid) return valid;
        for (const PlannedStep& step : plan.steps)
            if (const auto* other = std::get_if<events::PaymentPtr>(&step.act))
                if ((*other)->idempotency_key == payment.idempotency_key || (*other)->refs.reference == payment.refs.reference)
                    return invalid_client("the reference and key \"" + payment.refs.reference + "\" are reserved for the client");
        client.payments.push_back(std::make_shared<const events::Payment>(payment));
    }
    plan.client = std::move(client);
    return base::Ok{};
}

base::Result<PlannedMove> client_move_of(const ScenarioPlan& plan, const v1::Scenario::ClientMove& given) {
    if (!plan.client) return invalid_client("client: this scenario has no `audit` or `saga`");
    const auto action = named_in<ClientAction>(client_action_names, given.action());
    if (!action) return invalid_client("client: the action must be start, send, deliver, duplicate, timeout, crash or restart");
    if (action != ClientAction::deliver && action != ClientAction::duplicate) {
        if (!given.message().empty()) return invalid_client("client: only deliver and duplicate have a message");
        return client_move(*action);
    }
    for (const SagaMessage message : saga_messages())
        if (message.name() == given.message()) return client_move(*action, message);
    return invalid_client(
        R"(client: the message must be a step such as "credit", or an answer such as "credit committed" or "credit rejected")");
}

}  // namespace indoubt::simulation
