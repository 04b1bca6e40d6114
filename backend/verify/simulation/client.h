// SPDX-License-Identifier: GPL-3.0-or-later
// The application of a scenario in the stepper: an auditor or a saga. It only submits real payments, and its invariants judge the events
// of the cluster. Internal to simulation.
#pragma once
#include <memory>
#include <utility>

#include "verify/simulation/stepper.h"

namespace indoubt::simulation {

class Client {
  public:
    Client(const ScenarioPlan& plan, World& world) : m_plan(*plan.client), m_world(world) {}
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    virtual ~Client() = default;

    virtual std::vector<OfferedMove> offered() const = 0;  // Pending work comes first.
    virtual void perform(const PlannedMove& move) = 0;     // It must be one of those.
    virtual void observe() = 0;                            // Reads the events that are new in the trace.
    std::vector<ClientEvent> take_events() { return std::exchange(m_events, {}); }

    virtual NodeSituation lane() const = 0;
    virtual Text money_in_transit() const { return {}; }
    virtual std::string state() const = 0;  // for Expectation.client
    // `at_rest`: all failures have ended, and no default move is left.
    virtual std::vector<checks::CheckResult> invariants(bool at_rest) const = 0;

  protected:
    static OfferedMove offer(ClientAction action, Text label, Text description, SagaMessage message = {}) {
        return {client_move(action, message), std::move(label), std::move(description)};
    }
    static NodeSituation empty_lane() {
        NodeSituation lane;
        lane.node = client_node;
        lane.role = NodeSituation::Role::client;
        return lane;
    }
    static checks::CheckResult verdict(std::string_view name, bool exercised, const Text& violation) {
        return {std::string(name), exercised ? 1U : 0U, 0, violation.empty(), {}, violation};
    }
    std::string amount_words(std::int64_t minor) const {
        return base::decimal_text(minor, m_plan.payments.front()->amount.currency.minor_digits(), true);
    }

    const PlannedClient& m_plan;
    World& m_world;
    std::vector<ClientEvent> m_events;
};

// The plan and the world must outlive them.
std::unique_ptr<Client> make_auditor(const ScenarioPlan& plan, World& world);
std::unique_ptr<Client> make_saga_client(const ScenarioPlan& plan, World& world);

}  // namespace indoubt::simulation
