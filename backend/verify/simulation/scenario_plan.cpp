// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/scenario_plan.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <set>

#include "base/instrument.h"
#include "base/strings.h"
#include "base/text.h"
#include "engine/commit/etcd/store.h"
#include "indoubt/v1/scenario.pb.h"
#include "verify/simulation/client_plan.h"
#include "verify/simulation/scenario_messages.h"
#include "verify/simulation/scheduler.h"
#include "verify/simulation/shape.h"
#include "wire/first_parse_error.h"

namespace indoubt::simulation {

namespace {

using base::Result;
constexpr std::int64_t longest_ms = 3'600'000;

// Only the command line reads scenario files, so these errors stay in English.
base::Error invalid_argument(const std::string& message) { return base::invalid_argument(base::verbatim(message)); }
base::Error in(const std::string& where, const base::Error& error) { return {error.code, where + ": " + error.message}; }

// The kind, from 1 on, that bears this name.
template <class Kind>
static bool named(const std::string& name, int kinds, Kind& into) {
    for (int kind = 1; kind <= kinds; ++kind) {
        using events::word;
        using commit::word;
        if (name.empty() || word(static_cast<Kind>(kind)) != name) continue;
        into = static_cast<Kind>(kind);
        return true;
    }
    return false;
}

Result<NodeId> member_of(const ScenarioPlan& plan, const std::string& name) {
    const auto node = NodeId::parse(name);
    if (!node) return node.error();
    const WorldSetup& setup = plan.setup;
    const std::string first = plan.source && plan.source->colocated() ? "T" : setup.coordinator.name();
    bool known = std::ranges::any_of(setup.members, [&](const auto& member) { return member.node == *node; });
    for (std::uint32_t i = 2; i <= 2 * setup.faults + 1; ++i) known = known || name == first + std::to_string(i);
    known = known || (*node == commit::etcd::store_node() && commit::declared_of(setup.protocol.name).uses_store);
    if (!known) return invalid_argument("unknown node \"" + name + "\" in this scenario");
    return *node;
}

Result<> check_reference(const ScenarioPlan& plan, const std::string& reference) {
    const auto pays = [&](const PlannedStep& step) {
        const auto* payment = std::get_if<events::PaymentPtr>(&step.act);
        return payment && (*payment)->refs.reference == reference;
    };
    if (reference.empty() || std::ranges::any_of(plan.steps, pays) || std::ranges::any_of(extra_payments(plan), pays)) return base::Ok{};
    if (plan.client && std::ranges::any_of(plan.client->payments, [&](const auto& payment) { return payment->refs.reference == reference; })) return base::Ok{};
    return invalid_argument("no payment has the reference \"" + reference + "\"");
}

std::optional<base::Currency> currency_of_account(const ScenarioPlan& plan, NodeId node, const std::string& account) {
    std::vector<const PlannedAccounts*> opened;
    for (const PlannedAccounts& accounts : plan.accounts) opened.push_back(&accounts);
    for (const PlannedStep& step : plan.steps)
        if (const auto* accounts = std::get_if<PlannedAccounts>(&step.act)) opened.push_back(accounts);
    for (const PlannedAccounts* accounts : opened)
        for (const events::AccountLine& line : accounts->lines)
            if (accounts->node == node && line.account == account) return line.currency;
    return {};
}

class Planner {
  public:
    Planner(const v1::Scenario& file, const ScenarioOptions& options) : m_file(file), m_options(options) {}

    const ScenarioElement& element() const { return m_element; }  // the one that was read last

    Result<ScenarioPlan> plan(const std::string& name) {
        const auto source = std::make_shared<v1::Scenario>(m_file);
        if (m_options.protocol) source->set_protocol(*m_options.protocol);
        if (m_options.seed) source->set_seed(*m_options.seed);
        m_plan.source = source;
        m_plan.stepwise = m_file.stepwise();
        m_plan.play_on = m_file.play_on();
        m_plan.name = m_file.name().empty() ? name : m_file.name();
        m_plan.story = m_file.story();
        for (auto step : {&Planner::cluster, &Planner::steps, &Planner::client, &Planner::moves, &Planner::expectations})
            if (auto done = (this->*step)(); !done) return done.error();
        return std::move(m_plan);
    }

  private:
    Result<NodeId> member(const std::string& name) const { return member_of(m_plan, name); }
    void reading(const char* field, int index = -1) { m_element = {field, index}; }

    Result<> cluster() {
        WorldSetup& setup = m_plan.setup;
        setup.name = m_plan.name;
        setup.seed = m_options.seed.value_or(m_file.seed() == 0 ? 1 : m_file.seed());
        setup.protocol.name = m_options.protocol.value_or(m_file.protocol().empty() ? "2pc-pa" : m_file.protocol());
        setup.protocol.cooperative = m_file.cooperative();
        reading("protocol");
        const auto protocol = commit::find_protocol(setup.protocol.name);
        if (!protocol) return protocol.error();
        reading("coordinator");
        const auto coordinator = NodeId::parse(m_file.coordinator().empty() ? "T" : m_file.coordinator());
        if (!coordinator) return in("coordinator", coordinator.error());
        const auto is_reserved = [&](NodeId node) { return (*protocol)->declared.uses_store && node == commit::etcd::store_node(); };
        if (is_reserved(*coordinator)) return invalid_argument("coordinator: the name \"etcd\" is reserved in this protocol");
        setup.coordinator = *coordinator;
        if (!m_file.colocated()) setup.members.push_back({*coordinator, "Coordinator", ""});  // else it is a participant
        reading("participants", 0);
        if (m_file.participants().empty()) return invalid_argument("participants: a scenario needs at least one");
        if (m_file.participants_size() > base::limits::participants_max) return invalid_argument("participants: at most " + std::to_string(base::limits::participants_max));
        for (const auto& participant : m_file.participants()) {
            reading("participants", static_cast<int>(setup.participants.size()));
            const auto node = NodeId::parse(participant.node());
            if (!node) return in("participants", node.error());
            if (is_reserved(*node)) return invalid_argument("participants: the name \"etcd\" is reserved in this protocol");
            if (member(participant.node())) return invalid_argument("participants: \"" + participant.node() + "\" is listed twice");
            setup.participants.push_back(*node);
            setup.members.push_back({*node, participant.title(), participant.bic()});
            auto opened = accounts(*node, participant.accounts());
            if (!opened) return in("participant " + participant.node(), opened.error());
            m_plan.accounts.push_back(std::move(opened).value());
        }
        reading("faults");
        if (m_file.faults() > 2) return invalid_argument("faults: 0 to 2");
        setup.faults = m_file.faults();
        if (m_file.raft_message_entries() > 0) m_plan.setup.raft_message_entries = m_file.raft_message_entries();
        const auto& timers = m_file.timers();
        const auto set = [](std::int64_t& value, std::int64_t given) { value = given > 0 ? given : value; };
        set(setup.prepare_timeout_ms, timers.prepare_timeout_ms());
        set(setup.lock_timeout_ms, timers.lock_timeout_ms());
        set(setup.inquiry_first_ms, timers.inquiry_first_ms());
        set(setup.retry_first_ms, timers.retry_first_ms());
        reading(m_file.has_network() ? "network" : "disk");
        for (const std::int64_t us : {m_file.network().latency_us(), m_file.network().jitter_us(), m_file.disk().sync_us(), m_file.disk().jitter_us()})
            if (us < 0 || us > longest_ms * 1000) return invalid_argument("network and disk: times must be between 0 and one hour");
        if (m_file.network().latency_us() > 0) m_plan.latency_ns = m_file.network().latency_us() * 1000;
        m_plan.jitter_ns = m_file.network().jitter_us() * 1000;
        if (m_file.disk().sync_us() > 0) m_plan.sync_ns = m_file.disk().sync_us() * 1000;
        m_plan.sync_jitter_ns = m_file.disk().jitter_us() * 1000;
        m_plan.loss = m_file.network().loss_per_thousand();
        m_plan.duplicate = m_file.network().duplicate_per_thousand();
        m_plan.reorder = m_file.network().reorder_per_thousand();
        if (std::max({m_plan.loss, m_plan.duplicate, m_plan.reorder}) > 1000) return invalid_argument("network: a rate must be at most 1000 per thousand");
        reading("stop_at_ms");
        if (m_file.stop_at_ms() < 0 || m_file.stop_at_ms() > longest_ms) return invalid_argument("stop_at_ms: must be between 0 and one hour");
        m_plan.stop_at_ns = m_file.stop_at_ms() * ms;
        return base::Ok{};
    }

    Result<PlannedAccounts> accounts(NodeId node, const google::protobuf::RepeatedPtrField<v1::Scenario::Account>& given) {
        std::vector<events::AccountLine> lines;
        for (const auto& account : given) {
            const auto currency = base::parse_unit(account.currency());
            if (!currency) return in("account " + account.account(), currency.error());
            if (account.account().empty() || account.account().size() > base::limits::text_bytes_max)
                return invalid_argument("an account name must have 1 to " + std::to_string(base::limits::text_bytes_max) + " bytes");
            if (!m_accounts.emplace(node, account.account()).second) return invalid_argument("account " + account.account() + " is listed twice");
            events::AccountLine line{account.account(), account.holder(), *currency, 0, -1};
            line.alone = account.alone();
            for (int kind = 0; kind <= events::account_kinds && !account.kind().empty(); ++kind) {
                line.kind = static_cast<events::AccountKind>(kind);
                if (events::word(line.kind) == account.kind()) break;
                if (kind == events::account_kinds) return invalid_argument("account " + account.account() + ": unknown kind \"" + account.kind() + "\"");
            }
            for (const auto& [text, minor] : {std::pair{&account.balance(), &line.posted_minor}, {&account.limit(), &line.limit_minor}}) {
                if (text->empty()) continue;
                const auto amount = base::parse_amount(*text, *currency);
                if (!amount) return in("account " + account.account(), amount.error());
                *minor = amount->minor;
            }
            lines.push_back(std::move(line));
        }
        return PlannedAccounts{node, std::move(lines)};
    }

    Result<> steps() {
        int number = 0;
        for (const auto& step : m_file.steps()) {
            reading("steps", number);
            const std::string where = "step " + std::to_string(++number);
            if (step.at_ms() < 0 || step.at_ms() > longest_ms) return invalid_argument(where + ": at_ms must be between 0 and one hour");
            auto act = act_of(step);
            if (!act) return in(where, act.error());
            m_plan.steps.push_back({step.at_ms() * ms, std::move(act).value()});
        }
        std::stable_sort(m_plan.steps.begin(), m_plan.steps.end(), [](const auto& a, const auto& b) { return a.at_ns < b.at_ns; });
        return base::Ok{};
    }

    Result<> client() {
        if (!m_file.has_audit() && !m_file.has_saga()) return base::Ok{};
        const char* field = m_file.has_saga() ? "saga" : "audit";
        reading(field);
        m_plan.play_on = m_plan.play_on || (m_file.moves().empty() && !m_plan.stepwise);
        m_plan.stepwise = true;
        if (auto planned = plan_client(m_file, m_plan); !planned) return in(field, planned.error());
        return base::Ok{};
    }

    Result<> moves() {
        reading("colocated");
        if (m_file.moves().empty() && !m_plan.stepwise) {
            if (m_file.colocated()) return invalid_argument("colocated: only valid in a scenario that consists of moves");
            return base::Ok{};
        }
        WorldSetup& setup = m_plan.setup;
        setup.by_hand = true;
        const auto count = static_cast<std::uint32_t>(m_file.participants_size());
        if (m_file.colocated() && count < setup.faults + 1) return invalid_argument("colocated: each of the F+1 active acceptors or "
                                                                                    "replicas needs a participant's node");
        if (m_file.colocated() || !m_plan.stepwise) {  // the cluster that the explorer has searched
            reading("participants", 0);
            setup.shape = std::make_shared<const events::ClusterShape>(make_shape({setup.protocol, count, setup.faults, m_file.colocated()}));
            for (const NodeId node : setup.participants)
                if (!setup.shape->participates(node)) return invalid_argument("moves: the participants must be named A, B, C...");
        }
        for (const auto& given : m_file.moves()) {
            reading("moves", static_cast<int>(m_plan.moves.size()));
            auto planned = move_of(m_plan, given);
            if (!planned) return in("move " + std::to_string(m_plan.moves.size() + 1), planned.error());
            m_plan.moves.push_back(std::move(planned).value());
        }
        return base::Ok{};
    }

    Result<decltype(PlannedStep::act)> act_of(const v1::Scenario::Step& step) {
        using Step = v1::Scenario::Step;
        using Act = decltype(PlannedStep::act);
        const auto node_act = [&](const std::string& name, NodeAct::Kind kind) -> Result<Act> {
            const auto node = member(name);
            if (!node) return node.error();
            return Act(NodeAct{kind, *node});
        };
        switch (step.what_case()) {
            case Step::kPay: {
                auto payment = payment_of(step.pay());
                if (!payment) return payment.error();
                return Act(std::move(payment).value());
            }
            case Step::kFault: {
                auto rule = runtime::parse_fault(step.fault());
                if (!rule) return rule.error();
                if (rule->of_disk()) return base::invalid_argument(msg("fault rule: only a live cluster has disk faults"));
                for (const NodeId node : rule->nodes())
                    if (const auto known = member(node.name()); !known) return in("fault", known.error());
                return Act(std::move(rule).value());
            }
            case Step::kHeal: return Act(Heal{});
            case Step::kCrash: return node_act(step.crash(), NodeAct::Kind::crash);
            case Step::kRestart: return node_act(step.restart(), NodeAct::Kind::restart);
            case Step::kPause: return node_act(step.pause(), NodeAct::Kind::pause);
            case Step::kResume: return node_act(step.resume(), NodeAct::Kind::resume);
            case Step::kOrder: {
                auto order = order_of(step.order());
                if (!order) return order.error();
                return Act(std::move(order).value());
            }
            case Step::kOpen: {
                const auto node = member(step.open().node());
                if (!node) return node.error();
                if (*node == m_plan.setup.coordinator || step.open().accounts().empty()) return invalid_argument("open: a participant and at least one account are required");
                auto opened = accounts(*node, step.open().accounts());
                if (!opened) return opened.error();
                return Act(std::move(opened).value());
            }
            case Step::WHAT_NOT_SET: break;
        }
        return invalid_argument("is empty; specify pay, fault, heal, crash, restart, pause, resume, order or open");
    }

    Result<events::PaymentPtr> payment_of(const v1::Scenario::Pay& pay) {
        auto payment = std::make_shared<events::Payment>();
        payment->refs.reference = pay.reference();
        payment->idempotency_key = pay.idempotency_key().empty() ? pay.reference() : pay.idempotency_key();
        if (payment->idempotency_key.empty()) return invalid_argument("pay: a payment needs a reference");
        payment->debtor.name = pay.debtor();
        payment->creditor.name = pay.creditor();
        payment->type = pay.type();
        payment->follows = pay.follows();
        for (const auto& given : pay.legs()) {
            events::Leg leg;
            if (!named(given.kind(), events::leg_kinds, leg.kind)) return invalid_argument("pay: a leg must be debit, credit, fee, "
                                                                                           "check, own-out or own-in, not \"" + given.kind() + "\"");
            const auto node = member(given.node());
            if (!node) return in("pay", node.error());
            const auto currency = base::parse_unit(given.currency().empty() ? pay.currency() : given.currency());
            if (!currency) return in("pay", currency.error());
            const auto amount = base::parse_amount(given.amount(), *currency);
            if (!amount) return in("pay", amount.error());
            leg.node = *node;
            leg.account = given.account();
            leg.amount = *amount;
            if (leg.kind == events::LegKind::debit) {
                payment->debtor.account = leg.account;
                // The first debit names the payment's currency; what the payer gives in another one is no part of this sum.
                if (payment->amount.currency.empty()) payment->amount.currency = *currency;
                if (payment->amount.currency == *currency && !base::add_minor(payment->amount.minor, amount->minor)) return invalid_argument("pay: the debits are too large");
            }
            if (leg.kind == events::LegKind::credit) payment->creditor.account = leg.account;
            payment->legs.push_back(std::move(leg));
        }
        if (payment->amount.currency.empty() && !payment->legs.empty()) payment->amount = {0, payment->legs.front().amount.currency};
        if (auto valid = events::validate(*payment); !valid) return in("pay " + pay.reference(), valid.error());
        return events::PaymentPtr(std::move(payment));
    }

    Result<PlannedOrder> order_of(const v1::Scenario::Order& given) const {
        static const std::pair<const char*, commit::OrderKind> actions[] = {
            {"abort", commit::OrderKind::abort},   {"commit", commit::OrderKind::force_commit}, {"rollback", commit::OrderKind::force_rollback},
            {"forget", commit::OrderKind::forget}, {"retry", commit::OrderKind::retry},         {"refuse", commit::OrderKind::refuse},
            {"compensate", commit::OrderKind::compensate}};
        PlannedOrder order;
        order.reference = given.reference();
        const auto node = member(given.node().empty() ? m_plan.setup.coordinator.name() : given.node());
        if (!node) return in("order", node.error());
        order.node = *node;
        const auto action = std::find_if(std::begin(actions), std::end(actions), [&](const auto& entry) { return given.action() == entry.first; });
        if (action == std::end(actions)) return invalid_argument("order: the action must be abort, commit, rollback, compensate, "
                                                                 "forget, retry or refuse, not \"" + given.action() + "\"");
        order.kind = action->second;
        order.note.actor = given.actor().empty() ? "ana" : given.actor();
        order.note.reason = base::verbatim(given.reason());
        return order;
    }

    Result<> expectations() {
        for (const auto& given : m_file.expect()) {
            reading("expect", static_cast<int>(m_plan.expectations.size()));
            auto expectation = expectation_of(m_plan, given);
            if (!expectation) return in("expectation " + std::to_string(m_plan.expectations.size() + 1), expectation.error());
            m_plan.expectations.push_back(std::move(expectation).value());
        }
        return base::Ok{};
    }

    const v1::Scenario& m_file;
    const ScenarioOptions& m_options;
    ScenarioPlan m_plan;
    ScenarioElement m_element;
    std::set<std::pair<NodeId, std::string>> m_accounts;
};

}  // namespace

Result<PlannedMove> move_of(const ScenarioPlan& plan, const v1::Scenario::Move& given) {
    using Given = v1::Scenario::Move;
    using Kind = PlannedMove::Kind;
    PlannedMove move;
    std::vector<std::pair<std::string, NodeId*>> nodes;
    switch (given.what_case()) {
        case Given::kDeliver:
        case Given::kDrop:
        case Given::kDuplicate: {
            move.kind = given.has_deliver() ? Kind::deliver : given.has_drop() ? Kind::drop : Kind::duplicate;
            const auto& delivery = given.has_deliver() ? given.deliver() : given.has_drop() ? given.drop() : given.duplicate();
            nodes = {{delivery.to(), &move.node}, {delivery.from(), &move.other}};
            move.which = std::max(delivery.which(), 1U);
            if (!named(delivery.message(), events::message_kinds, move.message)) return invalid_argument("unknown message \"" + delivery.message() + "\"");
            break;
        }
        case Given::kTimer:
            move.kind = Kind::timer;
            nodes = {{given.timer().node(), &move.node}};
            move.coordinator = given.timer().coordinator();
            move.group = given.timer().group();
            if (given.timer().kind() == "queued") move.timer = commit::TimerKind::scheduled;
            else if (!named(given.timer().kind(), static_cast<int>(commit::TimerKind::collect), move.timer)) return invalid_argument("unknown timer \"" + given.timer().kind() + "\"");
            break;
        case Given::kVote:
            move.kind = Kind::vote;
            nodes = {{given.vote().node(), &move.node}};
            if (!given.vote().vote().empty() && !named(given.vote().vote(), static_cast<int>(events::Vote::read_only), move.vote))
                return invalid_argument("a vote must be YES, NO or READ-ONLY, not \"" + given.vote().vote() + "\"");
            break;
        case Given::kSync: nodes = {{given.sync(), &move.node}}; break;
        case Given::kCrash:
            move.kind = Kind::crash;
            nodes = {{given.crash().node(), &move.node}};
            move.kept = given.crash().kept();
            move.lost = given.crash().lost();
            break;
        case Given::kRestart:
            move.kind = Kind::restart;
            nodes = {{given.restart(), &move.node}};
            break;
        case Given::kReport:
            move.kind = Kind::report;
            nodes = {{given.report().node(), &move.node}, {given.report().down(), &move.other}};
            break;
        case Given::kPartition:
            move.kind = Kind::partition;
            if (given.partition().side().empty()) return invalid_argument("partition: name at least one node in `side`");
            move.side.resize(static_cast<std::size_t>(given.partition().side_size()));
            for (const std::string& name : given.partition().side()) nodes.emplace_back(name, &move.side[nodes.size()]);
            break;
        case Given::kHeal: move.kind = Kind::heal; break;
        case Given::kClient: return client_move_of(plan, given.client());
        case Given::kPay: move.kind = Kind::pay; break;
        case Given::kStep: move.kind = Kind::step; break;
        case Given::kOrder: {
            const auto* action = std::ranges::find_if(order_moves, [&](const auto& known) { return known.first == given.order().action(); });
            if (action == std::end(order_moves))
                return invalid_argument("order: the action must be commit, rollback or compensate, not \"" + given.order().action() + "\"");
            move.kind = Kind::order;
            move.order = action->second;
            nodes = {{given.order().node(), &move.node}};
            break;
        }
        case Given::WHAT_NOT_SET:
            return invalid_argument("is empty; specify deliver, drop, duplicate, timer, vote, sync, crash, restart, report, partition, heal, step, order, pay or client");
    }
    for (const auto& [name, into] : nodes) {
        const auto found = member_of(plan, name);
        if (!found) return found.error();
        *into = *found;
    }
    if (auto known = check_reference(plan, given.reference()); !known) return known.error();
    move.reference = given.reference();
    return move;
}

Result<PlannedExpectation> expectation_of(const ScenarioPlan& plan, const v1::Scenario::Expectation& given) {
    PlannedExpectation expectation{given.reference(), given.outcome(), given.state(), given.blocked(), given.heuristic(), given.refusal(), given.account(), given.order_refused(), {}, {}, {}, {}, given.violates(), given.client()};
    if (!given.client().empty() && !plan.client) return invalid_argument("client: this scenario has no `audit` or `saga`");
    if (auto known = check_reference(plan, given.reference()); !known) return known.error();
    for (const auto& [field, word, words] : {std::tuple{"outcome", &given.outcome(), "committed aborted in-doubt mixed"},
                                             {"state", &given.state(), "none active prepared pre-committed pre-aborted committed aborted forgotten"},
                                             {"blocked", &given.blocked(), "yes no"},
                                             {"heuristic", &given.heuristic(), "none commit rollback mixed hazard"}}) {
        if (!word->empty() && (" " + std::string(words) + " ").find(" " + *word + " ") == std::string::npos)
            return invalid_argument(std::string(field) + " must be one of: " + words + "; not \"" + *word + "\"");
    }
    std::vector<std::string_view> invariants = checks::check_names();
    if (plan.client) invariants.append_range(plan.client->saga ? std::vector{saga_result_invariant, saga_end_invariant} : std::vector{audit_total_invariant});
    if (!given.violates().empty() && !std::ranges::contains(invariants, given.violates())) {
        return invalid_argument("violates must be one of: " + base::join(invariants, ", ") + "; not \"" + given.violates() + "\"");
    }
    if (!given.node().empty()) {
        const auto node = member_of(plan, given.node());
        if (!node) return node.error();
        expectation.node = *node;
    }
    if (given.has_cost()) expectation.cost = checks::Cost{given.cost().messages(), given.cost().delays(), given.cost().forced_writes()};
    if (given.account().empty()) {
        if (given.reference().empty() && given.violates().empty() && given.client().empty()) return invalid_argument("a payment or an account is required, or an invariant in `violates`");
        return expectation;
    }
    const auto currency = currency_of_account(plan, expectation.node, given.account());
    if (!currency) return invalid_argument("unknown account \"" + given.account() + "\" at \"" + given.node() + "\"");
    for (const auto& [text, amount] : {std::pair{&given.balance(), &expectation.balance}, {&given.on_hold(), &expectation.on_hold}}) {
        if (text->empty()) continue;
        const auto parsed = base::parse_amount(*text, *currency);
        if (!parsed) return parsed.error();
        *amount = *parsed;
    }
    return expectation;
}

Result<ScenarioPlan> plan_of(const v1::Scenario& scenario, const std::string& name, const ScenarioOptions& options, ScenarioElement* wrong) {
    Planner planner(scenario, options);
    auto plan = planner.plan(name);
    if (!plan && wrong) *wrong = planner.element();
    return plan;
}

Result<ScenarioPlan> parse_scenario(std::string_view textproto, const std::string& name, const ScenarioOptions& options) {
    if (textproto.size() > 4u << 20) return invalid_argument("the scenario is larger than 4 MiB");
    v1::Scenario file;
    google::protobuf::TextFormat::Parser parser;
    wire::FirstParseError error;
    parser.RecordErrorsTo(&error);
    if (!parser.ParseFromString(std::string(textproto), &file))
        return invalid_argument(name + ": line " + std::to_string(error.line + 1) + ", column " + std::to_string(error.column + 1) + ": " +
                                error.text);
    auto plan = plan_of(file, name, options);
    if (!plan) return in(name, plan.error());
    return plan;
}

}  // namespace indoubt::simulation
