// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated cluster in which nothing happens until the caller makes a move. Its whole state is a scenario and a list of moves, so the
// same list always gives the same trace, and undo replays a shorter list. One thread at a time may use it.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "verify/simulation/inspection.h"
#include "verify/simulation/scenario_plan.h"
#include "verify/simulation/situation.h"

namespace indoubt::simulation {

// A move that is possible now. It belongs to the lane of `move.node`, which is empty for a partition, a heal, a step and a payment.
struct OfferedMove {
    PlannedMove move;
    Text label;             // for a button in that lane: "PREPARE from T", "Time out: ask for the outcome", "Crash"
    Text description;       // a whole sentence: "A receives PREPARE from T."
    int sent = -1;          // a move that delivers, drops or duplicates a message: its send event in trace()
    bool mistaken = false;  // a failure report about a node that is up, unless a Raft follower really misses its heartbeats
};

struct MoveRecord {
    OfferedMove offered;
    std::size_t first_event = 0, end_event = 0;  // its range in trace(); it is empty if no node noticed the move, as with a partition
    std::int64_t at_ns = 0;                      // the simulated time after the move
    std::vector<NodeSituation> nodes;            // after the move, without their accounts
    std::vector<ClientEvent> client_causes, client_effects;  // before and after the events in the trace
    Text money_in_transit;                                   // of a saga, after the move; empty: none
};

class Stepper {
  public:
    // Starts the nodes, opens the accounts and takes the steps at 0 ms. The plan's own moves are not made. Everything that a Stepper
    // returns by reference, except plan(), is valid until the next move or rewind.
    static base::Result<Stepper> start(ScenarioPlan plan);
    Stepper(Stepper&& other) noexcept;
    Stepper& operator=(Stepper&& other) noexcept;
    ~Stepper();

    const ScenarioPlan& plan() const;
    // Every possible move except a new partition, which the caller composes. Pending work comes first, oldest first.
    std::vector<OfferedMove> offered() const;
    // The oldest pending vote, sync, delivery or true failure report; a message to a node that is down is dropped. Else whichever is due
    // first of the scenario's next step, a delayed message and a timer. None: the run is over, or timers no longer change anything.
    std::optional<PlannedMove> default_move() const;
    // With suspicion, a node of classic 3PC that has timed out suspects every node that it cannot reach, by default moves, and the
    // followers of an idle Raft leader notice that its heartbeats would not arrive.
    void set_suspicion(bool suspicion);
    // FAILED_PRECONDITION says why the move is not possible. Then nothing has changed.
    base::Result<> apply(const PlannedMove& move);
    // Keeps the first `moves` moves.
    void rewind(std::size_t moves);

    const std::vector<MoveRecord>& history() const;
    const std::vector<events::Event>& trace() const;  // in the order in which the events happened; a move only appends
    const Situation& situation() const;
    NodeDetails inspect(base::NodeId node) const;
    std::vector<checks::CheckResult> invariants() const;
    std::vector<ExpectationResult> judge(const std::vector<PlannedExpectation>& expectations) const;
    // As `indoubtctl simulate` reports it. `repeated_hash` is the trace hash of a second run, for the determinism check.
    ScenarioResult result(std::optional<std::uint64_t> repeated_hash = {}) const;
    std::vector<std::string> unfired_faults() const;  // the scenario's fault rules that have not triggered
    // The scenario with the moves made so far, as a file that `indoubtctl simulate` runs to the same state.
    std::string scenario_text() const;

  private:
    struct Run;
    explicit Stepper(std::unique_ptr<Run> run);
    std::unique_ptr<Run> m_run;
};

}  // namespace indoubt::simulation
