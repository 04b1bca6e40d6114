// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster of one scenario. It runs the scenario's steps and is checked, either in virtual time or driven by the stepper. Internal to
// simulation.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "verify/simulation/scenario_plan.h"

namespace indoubt::simulation {

class ScenarioRun {
  public:
    // The plan must outlive the run.
    explicit ScenarioRun(const ScenarioPlan& plan) : m_plan(plan), m_world(plan.setup) {}

    // Starts the nodes, opens the accounts and waits until everything is quiet.
    base::Result<> open();
    // Takes every step at its time and runs to the end.
    base::Result<> play();
    void take(const PlannedStep& step);
    void heal() { take(Heal{}); }
    base::Result<> run_until(std::int64_t time_ns);

    // The stepper sets these if the scenario has a client.
    std::function<std::vector<checks::CheckResult>()> client_invariants;
    std::function<std::string()> client_state;

    World& world() { return m_world; }
    std::vector<std::string> unfired_faults();
    // `repeated_hash` is the trace hash of a second run, for the determinism check.
    std::vector<checks::CheckResult> invariants(std::optional<std::uint64_t> repeated_hash);
    ScenarioResult result(const std::vector<PlannedExpectation>& expectations, std::optional<std::uint64_t> repeated_hash);

  private:
    base::Error problem() const;
    void note_client_payments();
    void remark(const std::string& text);
    void take(const events::PaymentPtr& payment);
    void take(const runtime::FaultRule& rule);
    void take(const Heal&);
    void take(const NodeAct& act);
    void take(const PlannedAccounts& opened);
    void take(const PlannedOrder& planned);

    const ScenarioPlan& m_plan;
    World m_world;
    std::int64_t m_last_step_ns = 0;
    std::vector<std::string> m_remarks;
    std::map<std::string, Xid> m_payments;                       // reference -> the XID of its last submit
    std::map<std::string, std::string> m_orders_refused;         // reference -> the last rejection of an operator action
    std::map<std::uint64_t, const runtime::FaultRule*> m_rules;  // id of an armed rule -> the plan's rule
    std::set<const runtime::FaultRule*> m_fired;                 // the plan's rules that triggered before they were cleared
};

}  // namespace indoubt::simulation
