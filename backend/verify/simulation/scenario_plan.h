// SPDX-License-Identifier: GPL-3.0-or-later
// A scenario file read and checked: nothing in it can surprise the run.
#pragma once
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "base/result.h"
#include "engine/runtime/faults.h"
#include "verify/simulation/saga.h"
#include "verify/simulation/scenario.h"
#include "verify/simulation/world.h"

namespace indoubt::v1 {
class Scenario;
}

namespace indoubt::simulation {

struct PlannedOrder {
    std::string reference;
    NodeId node;
    commit::OrderKind kind = commit::OrderKind::retry;
    events::OperatorNote note;
};
struct Heal {};
struct PlannedAccounts {
    NodeId node;
    std::vector<events::AccountLine> lines;
};
struct NodeAct {
    enum class Kind : std::uint8_t { crash, restart, pause, resume } kind = Kind::crash;
    NodeId node;
};
// One thing that happens where nothing happens by itself (Scenario.Move).
struct PlannedMove {
    // `step` takes the scenario's next step, and `pay` submits the next of extra_payments().
    enum class Kind : std::uint8_t { deliver, timer, vote, sync, crash, restart, report, drop, duplicate, partition, heal, step, order, pay, client } kind = Kind::sync;
    NodeId node, other;            // deliver: to, from; report: who hears it, of whom
    events::MessageKind message = events::MessageKind::inquiry;
    std::uint32_t which = 1;       // deliver, drop, duplicate
    commit::TimerKind timer = commit::TimerKind::prepare;
    bool coordinator = false, group = false;
    events::Vote vote = events::Vote::none;  // none: as the ledger decides
    commit::OrderKind order = commit::OrderKind::force_commit;
    std::uint32_t kept = 0, lost = 0;
    std::vector<NodeId> side;      // partition: these nodes are cut off from all others
    std::string reference;         // of the payment meant; empty: the first
    ClientAction action = ClientAction::start;
    SagaMessage queued = {};       // that a client's move delivers or duplicates
    friend bool operator==(const PlannedMove&, const PlannedMove&) = default;
};

// The client is no node of the cluster, but it has a lane with this name.
inline constexpr NodeId client_node = NodeId::of("Client");
inline PlannedMove client_move(ClientAction action, SagaMessage queued = {}) {
    PlannedMove move;
    move.kind = PlannedMove::Kind::client;
    move.node = client_node;
    move.action = action;
    move.queued = queued;
    return move;
}
inline constexpr std::string_view audit_total_invariant = "Audit total";
struct PlannedClient {
    std::optional<SagaVariant> saga;           // none: it is an auditor
    std::vector<events::PaymentPtr> payments;  // the steps of a saga, or the audits
};

// The operator actions that are moves, by their names in files.
inline constexpr std::pair<std::string_view, commit::OrderKind> order_moves[] = {
    {"commit", commit::OrderKind::force_commit}, {"rollback", commit::OrderKind::force_rollback}, {"compensate", commit::OrderKind::compensate}};
struct PlannedStep {
    std::int64_t at_ns = 0;
    std::variant<events::PaymentPtr, runtime::FaultRule, Heal, NodeAct, PlannedOrder, PlannedAccounts> act;
};

struct PlannedExpectation {
    std::string reference, outcome, state, blocked, heuristic, refusal, account, order_refused;
    NodeId node;
    std::optional<checks::Cost> cost;
    std::optional<base::Amount> balance, on_hold;
    std::string violates;  // the name of an invariant
    std::string client = {};
};

struct ScenarioPlan {
    std::string name, story;
    WorldSetup setup;
    std::int64_t latency_ns = 200'000, jitter_ns = 0, sync_ns = 1'000'000, sync_jitter_ns = 0;
    std::uint32_t loss = 0, duplicate = 0, reorder = 0;
    std::vector<PlannedAccounts> accounts;
    std::vector<PlannedStep> steps;
    std::vector<PlannedMove> moves;
    std::optional<PlannedClient> client;
    std::int64_t stop_at_ns = 0;  // 0: when quiet
    std::vector<PlannedExpectation> expectations;
    bool stepwise = false;                       // see Scenario.stepwise; the Stepper sets it for a plan without moves
    bool play_on = false;
    std::shared_ptr<const v1::Scenario> source;  // what the plan was made from, with the protocol and the seed that were chosen
};

// The payments that a `pay` move submits. Each moves 100 minor units between two accounts of the scenario's first transfer.
std::vector<PlannedStep> extra_payments(const ScenarioPlan& plan);

base::Result<ScenarioPlan> parse_scenario(std::string_view textproto, const std::string& name, const ScenarioOptions& options);

}  // namespace indoubt::simulation
