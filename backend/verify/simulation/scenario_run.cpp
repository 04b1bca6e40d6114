// SPDX-License-Identifier: GPL-3.0-or-later
#include "verify/simulation/scenario_run.h"

#include <algorithm>

#include "base/text.h"
#include "verify/simulation/labels.h"
#include "verify/simulation/scenario_judge.h"
#include "verify/simulation/scheduler.h"
#include "verify/simulation/seed.h"

namespace indoubt::simulation {

namespace {

constexpr std::int64_t longest_ns = 60'000 * ms;

}  // namespace

base::Result<> ScenarioRun::open() {
    m_world.network().latency_ns = m_plan.latency_ns;
    m_world.network().jitter_ns = m_plan.jitter_ns;
    for (const NodeId node : m_world.nodes()) {
        m_world.disk(node).sync_ns = m_plan.sync_ns;
        m_world.disk(node).sync_jitter_ns = m_plan.sync_jitter_ns;
        m_world.start(node);
    }
    if (!m_world.run_until_quiet(longest_ns)) return problem();
    for (const auto& [node, lines] : m_plan.accounts)
        if (!lines.empty()) m_world.open_accounts(node, lines);
    if (!m_world.run_until_quiet(m_world.now_ns() + longest_ns)) return problem();
    return base::Ok{};
}

base::Result<> ScenarioRun::play() {
    m_world.network().loss_per_thousand = m_plan.loss;
    m_world.network().duplicate_per_thousand = m_plan.duplicate;
    m_world.network().reorder_per_thousand = m_plan.reorder;
    const std::int64_t begin = (m_world.now_ns() / (100 * ms) + 1) * 100 * ms;
    std::int64_t last = begin;
    for (const PlannedStep& step : m_plan.steps) {
        last = begin + step.at_ns;
        m_world.scheduler().at(last, [this, &step] { take(step); });
    }
    m_last_step_ns = last;
    const bool well = m_plan.stop_at_ns > 0 ? m_world.run_until(begin + m_plan.stop_at_ns) : m_world.run_until_quiet(last + longest_ns);
    if (!well) return problem();
    return base::Ok{};
}

base::Result<> ScenarioRun::run_until(std::int64_t time_ns) {
    if (!m_world.run_until(time_ns)) return problem();
    return base::Ok{};
}

std::vector<std::string> ScenarioRun::unfired_faults() {
    std::set<const runtime::FaultRule*> fired = m_fired;
    for (const runtime::FaultRule& armed : m_world.faults().list())
        if (armed.hits > 0) fired.insert(m_rules.at(armed.id));
    std::vector<std::string> texts;
    for (const PlannedStep& step : m_plan.steps)
        if (const auto* rule = std::get_if<runtime::FaultRule>(&step.act); rule && !fired.contains(rule)) texts.push_back(rule->text);
    return texts;
}

std::vector<checks::CheckResult> ScenarioRun::invariants(std::optional<std::uint64_t> repeated_hash) {
    checks::CheckContext context;
    context.managers = m_world.managers();
    context.labels = label_branches(m_world);
    context.liveness_bound_ns = longest_ns;
    const bool all_up = std::all_of(m_world.nodes().begin(), m_world.nodes().end(), [&](NodeId n) { return m_world.running(n); });
    const auto rules = m_world.faults().list();
    const bool healed =
        std::none_of(rules.begin(), rules.end(), [&](const auto& rule) { return rule.active() || m_world.faults().held(rule.id) > 0; });
    // A manual run may stop at any point, so liveness is not checked.
    if (!m_plan.setup.by_hand && all_up && healed && m_world.scheduler().idle()) context.healed_hlc = epoch_ns + m_last_step_ns;
    if (repeated_hash) context.trace_hashes = {trace_hash(m_world.trace()), *repeated_hash};
    std::vector<checks::CheckResult> results = checks::check_all(m_world.trace(), context);
    if (client_invariants) results.append_range(client_invariants());
    return results;
}

ScenarioResult ScenarioRun::result(const std::vector<PlannedExpectation>& expectations, std::optional<std::uint64_t> repeated_hash) {
    ScenarioResult result;
    result.scenario = m_plan.name;
    result.story = m_plan.story;
    result.protocol = m_plan.setup.protocol.name;
    result.seed = m_plan.setup.seed;
    result.remarks = m_remarks;
    result.trace_hash = trace_hash(m_world.trace());
    result.invariants = invariants(repeated_hash);
    result.trace = m_world.trace();
    std::stable_sort(result.trace.begin(), result.trace.end(),
                     [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
    note_client_payments();
    judge(expectations, m_world, m_payments, m_orders_refused, result);
    for (const PlannedExpectation& expected : expectations) {
        if (expected.client.empty()) continue;
        const bool holds = expected.client == client_state();
        result.expectations.push_back({"the client reports " + expected.client, holds, holds ? "" : client_state()});
    }
    return result;
}

// The coordinator starts the attempts of a queued request by itself.
void ScenarioRun::note_client_payments() {
    if (!m_plan.client) return;
    for (const Event& event : m_world.trace())
        if (event.kind == events::EventKind::submit && event.note()->payment) m_payments[event.note()->payment->refs.reference] = event.xid;
}

base::Error ScenarioRun::problem() const { return base::data_loss(base::verbatim(m_world.problem())); }

void ScenarioRun::remark(const std::string& text) { m_remarks.push_back("at " + std::to_string(m_world.now_ns() / ms) + " ms: " + text); }

void ScenarioRun::take(const PlannedStep& step) {
    std::visit([this](const auto& act) { take(act); }, step.act);
}

void ScenarioRun::take(const events::PaymentPtr& payment) {
    const std::string reference = payment->refs.reference;
    const std::size_t before = m_world.trace().size();
    const bool taken = m_world.submit(payment, std::nullopt, [this, reference](const runtime::OutAnswer& answer) {
        if (answer.code != base::ErrorCode::ok)
            remark(reference + " is rejected: " + answer.text.english());
        else if (answer.duplicate)
            remark(reference + " is a duplicate: " + std::string(events::word(answer.outcome)));
    });
    if (!taken) return remark(reference + " cannot be submitted: " + m_world.coordinator().name() + " is down");
    for (std::size_t i = before; i < m_world.trace().size(); ++i)
        if (m_world.trace()[i].kind == events::EventKind::submit) m_payments[reference] = m_world.trace()[i].xid;
}

void ScenarioRun::take(const runtime::FaultRule& rule) {
    const std::uint64_t id = m_world.faults().add(rule);
    m_rules[id] = &rule;
    m_world.notice(rule.at.empty() ? m_world.coordinator() : rule.at, {true, id, rule.text});
}

void ScenarioRun::take(const Heal&) {
    for (const auto& rule : m_world.faults().clear(std::nullopt)) {
        if (rule.hits > 0) m_fired.insert(m_rules.at(rule.id));
        m_world.notice(rule.at.empty() ? m_world.coordinator() : rule.at, {false, rule.id, rule.text});
    }
    m_world.release_held(std::nullopt);
    m_world.network().heal();
}

void ScenarioRun::take(const NodeAct& act) {
    const bool up = m_world.up(act.node);
    switch (act.kind) {
        case NodeAct::Kind::crash:
            if (!up) return remark(act.node.name() + " is already down");
            return m_world.crash(act.node, base::verbatim("by the scenario"));
        case NodeAct::Kind::restart:
            if (up) return remark(act.node.name() + " is already up");
            return m_world.start(act.node);
        case NodeAct::Kind::pause:
            return m_world.suspend(act.node);
        case NodeAct::Kind::resume:
            return m_world.resume(act.node);
    }
}

void ScenarioRun::take(const PlannedAccounts& opened) {
    if (!m_world.open_accounts(opened.node, opened.lines)) remark("cannot open the accounts: " + opened.node.name() + " is down");
}

void ScenarioRun::take(const PlannedOrder& planned) {
    note_client_payments();
    const auto payment = m_payments.find(planned.reference);
    if (payment == m_payments.end()) return remark("an operator action refers to " + planned.reference + ", which was never submitted");
    runtime::OperatorOrder order;
    order.xid = payment->second;
    order.kind = planned.kind;
    order.note = std::make_shared<const events::OperatorNote>(planned.note);
    for (const Event& event : m_world.trace())
        if (event.kind == events::EventKind::submit && event.xid == order.xid && event.note()) order.enrolled = event.note()->enrolled;
    const std::string what = std::string(events::word(planned.kind)) + " of " + planned.reference + " at " + planned.node.name();
    const bool taken =
        m_world.order(planned.node, std::move(order), [this, what, reference = planned.reference](const runtime::OutAnswer& answer) {
            m_orders_refused.erase(reference);
            if (answer.code == base::ErrorCode::ok) return;
            m_orders_refused[reference] = answer.text.english();
            remark(what + " is rejected: " + answer.text.english());
        });
    if (!taken) remark(what + " failed: the node is down");
}

}  // namespace indoubt::simulation
