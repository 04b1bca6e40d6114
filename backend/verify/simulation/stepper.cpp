// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/stepper.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "base/check.h"
#include "verify/checks/trace.h"
#include "verify/simulation/manual_run.h"
#include "verify/simulation/scenario_messages.h"

namespace indoubt::simulation {

namespace {

// Non-triviality applies to runs without a fault. A false failure report is a fault, but it leaves no event for the checker to see.
std::vector<checks::CheckResult> given_reports(std::vector<checks::CheckResult> results, const std::vector<MoveRecord>& history) {
    const auto is_false_report = [](const MoveRecord& record) {
        const PlannedMove& move = record.offered.move;
        return move.kind == PlannedMove::Kind::report && std::ranges::find(record.nodes, move.other, &NodeSituation::node)->up;
    };
    if (std::ranges::none_of(history, is_false_report)) return results;
    for (checks::CheckResult& result : results) {
        if (result.name != "Non-triviality") continue;
        checks::CheckResult unexercised;
        unexercised.name = result.name;
        result = unexercised;
    }
    return results;
}

}  // namespace

struct Stepper::Run {
    ScenarioPlan plan;
    std::unique_ptr<ManualRun> pass;
    std::vector<MoveRecord> history;
    bool suspicion = false;
    std::optional<Situation> situation;  // computed when it is first asked for

    // A World cannot be copied, so the only way back is to make the moves again.
    base::Result<> replay() {
        situation.reset();
        pass = std::make_unique<ManualRun>(plan);
        if (auto started = pass->start(); !started) return started;
        for (const MoveRecord& record : history)
            if (auto made = pass->apply(record.offered.move); !made) return made.error();
        return base::Ok{};
    }
};

namespace {

std::vector<CurrencyTotal> totals_of(const std::vector<NodeSituation>& nodes, const std::vector<Event>& trace) {
    std::map<base::Currency, CurrencyTotal> totals;
    const auto add = [&](base::Amount CurrencyTotal::*sum, const base::Amount& amount) {
        const base::Amount zero{0, amount.currency};
        CurrencyTotal& total = totals.try_emplace(amount.currency, CurrencyTotal{zero, zero, zero}).first->second;
        (void)base::add_minor((total.*sum).minor, amount.minor);
    };
    for (const NodeSituation& node : nodes) {
        std::map<std::string, base::Amount> opened;
        for (const Event& event : trace)
            if (event.node == node.node && event.kind == events::EventKind::append && event.record()->kind == events::RecordKind::account)
                for (const events::AccountLine& line : event.record()->accounts) opened[line.account] = {line.posted_minor, line.currency};
        for (const AccountSituation& account : node.accounts) {
            if (const auto found = opened.find(account.account); found != opened.end()) add(&CurrencyTotal::initial, found->second);
            add(&CurrencyTotal::balance, account.balance);
            add(&CurrencyTotal::on_hold, account.on_hold);
        }
    }
    std::vector<CurrencyTotal> list;
    for (const auto& [currency, total] : totals) list.push_back(total);
    return list;
}

// The cost of a single payment leaves out what belongs to no payment, such as a Raft election. This counts everything from the first
// submit on, so that protocols can be compared.
checks::Cost cost_of_run(const std::vector<Event>& trace) {
    checks::Cost cost;
    for (const Event& event : std::span(std::ranges::find(trace, events::EventKind::submit, &Event::kind), trace.end())) {
        if (event.kind == events::EventKind::send && event.message()->to != event.node) ++cost.messages;
        if (event.kind == events::EventKind::append && event.durable) ++cost.forced_writes;
    }
    const checks::Trace indexed(trace);
    for (const checks::Story& story : indexed.stories()) cost.delays = std::max(cost.delays, checks::cost_of(indexed, story).delays);
    return cost;
}

std::int64_t longest_doubt_ns(const std::vector<MoveRecord>& history) {
    std::int64_t longest = 0;
    std::map<std::pair<NodeId, std::size_t>, std::int64_t> since;
    for (const MoveRecord& record : history)
        for (const NodeSituation& node : record.nodes)
            for (std::size_t i = 0; i < node.payments.size() && node.role == NodeSituation::Role::participant; ++i) {
                const std::pair branch{node.node, i};
                if (const auto began = since.find(branch); began != since.end()) longest = std::max(longest, record.at_ns - began->second);
                if (is_in_doubt(node.payments[i].progress))
                    since.try_emplace(branch, record.at_ns);
                else
                    since.erase(branch);
            }
    return longest;
}

}  // namespace

Stepper::Stepper(std::unique_ptr<Run> run) : m_run(std::move(run)) {}
Stepper::Stepper(Stepper&& other) noexcept = default;
Stepper& Stepper::operator=(Stepper&& other) noexcept = default;
Stepper::~Stepper() = default;

base::Result<Stepper> Stepper::start(ScenarioPlan plan) {
    if (auto known = commit::find_protocol(plan.setup.protocol.name); !known) return known.error();
    auto run = std::make_unique<Run>();
    run->plan = std::move(plan);
    run->plan.stepwise = run->plan.stepwise || run->plan.moves.empty();
    run->plan.setup.by_hand = true;
    if (auto started = run->replay(); !started) return started.error();
    return Stepper(std::move(run));
}

const ScenarioPlan& Stepper::plan() const { return m_run->plan; }
std::vector<OfferedMove> Stepper::offered() const { return m_run->pass->offered(); }
std::optional<PlannedMove> Stepper::default_move() const { return m_run->pass->default_move(m_run->suspicion); }
void Stepper::set_suspicion(bool suspicion) { m_run->suspicion = suspicion; }
NodeDetails Stepper::inspect(NodeId node) const { return node_details(m_run->pass->scenario().world(), m_run->pass->states(), node); }
const std::vector<MoveRecord>& Stepper::history() const { return m_run->history; }
const std::vector<events::Event>& Stepper::trace() const { return m_run->pass->scenario().world().trace(); }
std::vector<checks::CheckResult> Stepper::invariants() const { return given_reports(m_run->pass->scenario().invariants({}), history()); }
std::vector<std::string> Stepper::unfired_faults() const { return m_run->pass->scenario().unfired_faults(); }

base::Result<> Stepper::apply(const PlannedMove& move) {
    auto record = m_run->pass->apply(move);
    if (!record) {
        if (record.error().code != base::ErrorCode::failed_precondition)
            INDOUBT_CHECK(m_run->replay().ok(), "the same moves give the same run");
        return record.error();
    }
    m_run->history.push_back(std::move(record).value());
    m_run->situation.reset();
    return base::Ok{};
}

void Stepper::rewind(std::size_t moves) {
    if (moves >= m_run->history.size()) return;
    m_run->history.resize(moves);
    INDOUBT_CHECK(m_run->replay().ok(), "the same moves give the same run");
}

const Situation& Stepper::situation() const {
    if (m_run->situation) return *m_run->situation;
    Situation& situation = m_run->situation.emplace();
    situation.nodes = m_run->pass->nodes();
    for (NodeSituation& node : situation.nodes) node.accounts = m_run->pass->states().accounts(node.node);
    if (const Client* client = m_run->pass->client()) situation.client = client->lane();
    situation.in_flight = m_run->pass->in_flight();
    situation.totals = totals_of(situation.nodes, trace());
    situation.cost = cost_of_run(trace());
    situation.longest_doubt_ns = longest_doubt_ns(history());
    return situation;
}

std::vector<ExpectationResult> Stepper::judge(const std::vector<PlannedExpectation>& expectations) const {
    return m_run->pass->scenario().result(expectations, {}).expectations;
}

ScenarioResult Stepper::result(std::optional<std::uint64_t> repeated_hash) const {
    ScenarioResult result = m_run->pass->scenario().result(plan().expectations, repeated_hash);
    result.invariants = given_reports(std::move(result.invariants), history());
    result.situation = situation();
    return result;
}

std::string Stepper::scenario_text() const {
    std::vector<PlannedMove> moves;
    for (const MoveRecord& record : history()) moves.push_back(record.offered.move);
    return simulation::scenario_text(plan(), moves);
}

}  // namespace indoubt::simulation
