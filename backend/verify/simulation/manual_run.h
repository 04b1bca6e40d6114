// SPDX-License-Identifier: GPL-3.0-or-later
// One pass of the stepper through a scenario: what is pending, which moves are possible, and making them. It only goes forward.
// Internal to simulation.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "verify/simulation/client.h"
#include "verify/simulation/move_words.h"
#include "verify/simulation/node_states.h"
#include "verify/simulation/scenario_run.h"
#include "verify/simulation/stepper.h"

namespace indoubt::simulation {

class ManualRun {
  public:
    // The plan must outlive the run.
    explicit ManualRun(const ScenarioPlan& plan) : m_plan(plan), m_scenario(plan), m_world(m_scenario.world()) {}

    base::Result<> start();
    std::vector<OfferedMove> offered() const;
    std::optional<PlannedMove> default_move(bool suspicion) const;
    // After an error other than FAILED_PRECONDITION the run cannot go on.
    base::Result<MoveRecord> apply(const PlannedMove& move);

    ScenarioRun& scenario() { return m_scenario; }
    const Client* client() const { return m_client.get(); }
    const NodeStates& states() const { return *m_states; }
    std::vector<NodeSituation> nodes() const;  // without their accounts
    std::vector<int> in_flight() const;

  private:
    using Kind = PlannedMove::Kind;
    // One entry for each message in Network::under_way.
    struct SentMessage {
        int event = -1;           // its send event in the trace
        std::size_t first = 0;    // the first identical message
        std::int64_t due_ns = 0;  // not 0: a fault delays it
        bool delivered = false;
    };
    // Something that would soon happen by itself: a delivery, a vote, the sync of a forced record, or the report of a crash.
    struct Work {
        Kind kind = Kind::deliver;
        NodeId node = {}, other = {};
        Xid xid = {};
        std::size_t message = 0;
        friend bool operator==(const Work&, const Work&) = default;
    };
    // What a possible move acts on.
    struct Target {
        std::size_t message = 0;
        Xid xid = {};
        std::int64_t due_ns = 0;
    };

    const events::Envelope& envelope(std::size_t message) const { return m_world.network().under_way[message]; }
    bool pending(const Work& work) const;
    Work delivery_of(std::size_t message) const;
    bool may_vote(NodeId node, const Xid& xid) const;
    bool forces(NodeId node) const;
    bool belongs(const Xid& xid, const PlannedMove& move) const;
    std::string reference_of(const Xid& xid) const;
    std::vector<std::size_t> messages_for(const PlannedMove& move) const;
    PlannedMove move_for(const Work& work) const;
    PlannedMove move_for(NodeId node, const runtime::PendingTimer& timer) const;
    std::vector<std::pair<NodeId, runtime::PendingTimer>> timers() const;
    std::vector<PlannedMove> mistaken_reports() const;
    std::vector<PlannedMove> missed_heartbeats() const;
    std::vector<PlannedMove> operator_actions() const;
    bool partitioned() const;
    bool may_heal() const;
    bool is_healthy() const;
    std::optional<PlannedMove> timed_move() const;
    std::optional<OfferedMove> client_offer(const std::function<bool(const PlannedMove&)>& fits) const;

    base::Result<Target> target_of(const PlannedMove& move) const;
    base::Result<Target> message_target(const PlannedMove& move) const;
    base::Result<Target> vote_target(const PlannedMove& move) const;
    base::Result<Target> order_target(const PlannedMove& move) const;
    MoveFacts facts_of(const PlannedMove& move, const Target& target) const;
    OfferedMove offer(const PlannedMove& move, const Target& target, const MoveFacts& facts) const;

    void perform(const PlannedMove& move, const Target& target);
    void partition(const std::vector<NodeId>& side);
    void after_crash(NodeId node);
    void welcome_restarted();
    base::Result<> settle();
    void collect_messages();
    void collect_work();
    void note_progress(const std::vector<NodeSituation>& nodes, bool disturbed);

    const ScenarioPlan& m_plan;
    ScenarioRun m_scenario;
    World& m_world;
    std::optional<NodeStates> m_states;
    std::unique_ptr<Client> m_client;
    bool m_several_payments = false;
    std::int64_t m_begin_ns = 0;
    std::vector<PlannedStep> m_extra_payments;
    std::size_t m_next_step = 0, m_next_extra = 0;
    std::vector<SentMessage> m_messages;
    std::vector<std::pair<events::Message, std::size_t>> m_distinct;  // each distinct message, and its first occurrence
    std::vector<Work> m_work;                                         // oldest first
    std::set<NodeId> m_crashed;                                       // and not yet restarted
    std::set<std::pair<NodeId, NodeId>> m_greetings;                  // from, to: they wait for a partition to end
    std::set<std::pair<NodeId, NodeId>> m_suspicions;                 // observer, suspected node: already reported
    std::set<NodeId> m_timed_out;                                     // since the network last changed

    // There is always another timer, so the default moves end when the timers have fired a few times without any progress.
    std::set<std::tuple<NodeId, std::size_t, Progress>> m_reached;
    std::map<std::tuple<NodeId, std::string, bool, commit::TimerKind>, int> m_idle_firings;
    int m_idle_total = 0, m_idle_client_timeouts = 0;
    std::uint64_t m_limited_hits = 0;  // of the fault rules that trigger only a number of times
    NodeId m_leader;
};

}  // namespace indoubt::simulation
