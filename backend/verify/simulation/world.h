// SPDX-License-Identifier: GPL-3.0-or-later
// A simulated cluster: the same driver as live, in virtual time over a simulated network and disk. One thread, one seed, no
// clock or randomness from outside: the same calls give the same trace.
#pragma once
#include <map>
#include <memory>
#include <optional>

#include "base/text.h"
#include "engine/runtime/driver.h"
#include "verify/simulation/clock.h"
#include "verify/simulation/disk.h"
#include "verify/simulation/network.h"
#include "verify/simulation/simulated_accounts.h"

namespace indoubt::simulation {

using base::Xid;
using events::Event;

struct WorldSetup : commit::Tuning {
    std::vector<NodeId> participants;
    NodeId coordinator = NodeId::of("T");
    std::uint32_t faults = 0;  // F: 2F+1 managers, the coordinator first, then T2, T3...
    events::ProtocolChoice protocol;
    std::vector<events::ClusterShape::Member> members;  // titles and BICs, coordinator first; empty: made up
    std::shared_ptr<const events::ClusterShape> shape;  // instead of all above: its members are the nodes
    std::string name = "Simulation";
    std::uint64_t seed = 1;
    bool reports_failures = false;          // also to protocols that need no failure detector, as a live cluster does
    bool by_hand = false;                   // it will be: votes come from outside
    bool loses_disks = false;               // a node may come back with an older disk, or an empty one: lost_disk.cpp
    bool busy_index = false;                // idempotency keys soon move to the index on disk, which is asked more often than need be
    bool spreads_payments = false;          // etcd-2pc: the key of a payment chooses its coordinator, as at a gateway
    std::vector<NodeId> external_accounts = {};  // the participants that have them
};

class World {
  public:
    explicit World(const WorldSetup& setup);
    World(const World&) = delete;

    Scheduler& scheduler() { return m_scheduler; }
    Network& network() { return m_network; }
    runtime::FaultBox& faults() { return m_faults; }
    base::Prng& prng() { return m_prng; }
    std::int64_t now_ns() const { return m_scheduler.now_ns(); }
    // Runs until this time, or until nothing is planned; false: a node could not recover from its own log (see problem()).
    bool run_until(std::int64_t time_ns);
    bool run_until_quiet(std::int64_t limit_ns);  // no message under way, no timer armed, nothing unsynced
    const std::string& problem() const { return m_problem; }

    // ---- nodes ----
    const std::vector<NodeId>& nodes() const { return m_order; }  // the coordinator, the participants, further managers
    const std::vector<NodeId>& participants() const { return m_participants; }
    const std::vector<NodeId>& managers() const { return m_managers; }  // the coordinator first
    // Where payments go: the established leader of a replicated coordinator that can be talked to, else empty; or the coordinator.
    NodeId leader() const;
    NodeId coordinator() const { return m_order.front(); }
    const events::ProtocolChoice& protocol() const { return m_config.shape->protocol; }
    bool up(NodeId node) const { return at(node).driver != nullptr; }
    bool suspended(NodeId node) const { return at(node).suspended; }
    bool running(NodeId node) const { return up(node) && !suspended(node); }
    void start(NodeId node);                            // no effect when it is up
    void crash(NodeId node, const Text& why);           // no effect when it is down
    // Of one that is down: an old copy of its disk is put in place, which ends behind so many of its records; 0: an empty disk.
    void put_back_disk(NodeId node, std::size_t records);
    void suspend(NodeId node);
    void resume(NodeId node);
    const runtime::Core* core(NodeId node) const;       // null: down
    Disk& disk(NodeId node) { return at(node).disk; }
    NodeClock& clock(NodeId node) { return at(node).clock; }
    SimulatedAccounts* accounts(NodeId node) { return m_config.shape->has_external_accounts(node) ? &at(node).accounts : nullptr; }
    void recover_accounts();                            // the periodic Recover of all nodes, which is not automatic here
    // Called after a node crashed, by order or by a fault.
    std::function<void(NodeId, bool by_fault, Disk::Landed)> on_crash;

    // ---- inputs; false: the node is down or suspended, nothing was delivered. Answers come as actions of their own ----
    using Answer = std::function<void(const runtime::OutAnswer&)>;
    bool submit(const events::PaymentPtr& payment, std::optional<events::ProtocolChoice> protocol, Answer answer);
    bool order(NodeId node, runtime::OperatorOrder order, Answer answer);
    bool open_accounts(NodeId node, std::vector<events::AccountLine> lines);
    bool set_account(NodeId node, const std::string& account, const events::AccountSettings& settings);
    bool withdraw_scheduled(const std::string& idempotency_key, Answer answer);  // at whoever keeps it
    bool review(const std::string& idempotency_key, bool release, Answer answer);
    void set_midnight(std::int64_t at_ns);                                     // when the second day begins, for all nodes
    void release_held(std::optional<std::uint64_t> rule);  // to their recipients, those that are up
    void notice(NodeId node, const runtime::FaultNotice& notice);
    // ---- by hand: from now on nothing happens by itself, neither deliveries nor syncs, timers, greetings or failure reports. Each of
    // these does one thing; false: it cannot be done now ----
    void take_over();
    bool hand_over(const events::Envelope& envelope);
    bool sync_now(NodeId node);
    bool time_out(NodeId node, const Xid& xid, bool coordinator, commit::TimerKind kind);
    std::vector<runtime::PendingTimer> armed_timers(NodeId node) const;
    bool vote(NodeId node, const Xid& xid, const events::Payment& payment, events::Vote vote);  // none: as the ledger decides
    void lose(const events::Envelope& envelope);  // the sender records the loss, or else the recipient
    void greet(NodeId node, NodeId to);           // tells `to` that this life of `node` is up
    bool cut_power(NodeId node, std::size_t kept, std::size_t lost);
    bool report_down(NodeId node, NodeId down);

    // Takes a snapshot of this node now, as its log would have it.
    void snapshot(NodeId node);

    const std::vector<Event>& trace() const { return m_trace; }
    std::vector<Event> take_trace() { return std::move(m_trace); }
    std::int64_t last_hlc() const { return m_last_hlc; }  // the greatest so far

  private:
    class Tracer final : public ports::Observer {
      public:
        explicit Tracer(World& world) : m_world(&world) {}
        void publish(Event&& event) override {
            m_world->m_last_hlc = std::max(m_world->m_last_hlc, event.hlc);
            m_world->m_trace.push_back(std::move(event));
        }

      private:
        World* m_world;
    };
    struct Node {
        Node(NodeId id, World& world);
        NodeId id;
        NodeClock clock;
        Disk disk;
        Endpoint endpoint;
        Tracer tracer;
        SimulatedAccounts accounts;
        std::unique_ptr<runtime::Driver> driver;
        std::uint64_t life = 0;
        base::Incarnation incarnation = 0;           // of the last life, also when it never reached the disk
        std::int64_t last_hlc = 0;                   // of the life before
        bool suspended = false, failed = false;
        events::RecordPtr lost = nullptr;            // what its next life has to write down first
        std::uint64_t unbooked = 0;                  // COMMITs for lost payments that were seen
        std::vector<runtime::DriverInput> inbox;     // while suspended
        std::int64_t wake_ns = -1;                   // the earliest wake-up planned
        std::int64_t reported_ns = 0;                // when the others hear of its last crash
    };

    Node& at(NodeId node) { return *m_nodes.at(node); }
    const Node& at(NodeId node) const { return *m_nodes.at(node); }
    std::uint64_t request_for(Answer answer);
    NodeId coordinator_for(const std::string& idempotency_key, bool scheduled) const;
    bool deliver(Node& node, runtime::DriverInput&& input);
    void after_step(Node& node, bool lives);
    void buried(Node& node, bool by_fault);
    void wake_when_due(Node& node);
    void report_failure(NodeId node);
    std::vector<NodeId> witnesses_of(NodeId lost) const;
    void repair_log(Node& node, std::uint64_t life, bool again);
    void tell_what_is_proved(const Node& witness, Node& node);
    void introduce(NodeId who, NodeId to, base::Incarnation incarnation);

    Scheduler m_scheduler;
    base::Prng m_prng;
    Network m_network;
    runtime::FaultBox m_faults;
    runtime::CoreConfig m_config;
    std::vector<NodeId> m_order, m_participants, m_managers;
    std::map<NodeId, std::unique_ptr<Node>> m_nodes;
    std::map<std::uint64_t, Answer> m_answers;
    std::uint64_t m_next_request = 1;
    std::vector<Event> m_trace;
    std::int64_t m_last_hlc = 0;
    std::string m_problem;
    bool m_by_hand = false, m_reports_failures = false, m_loses_disks = false, m_spreads_payments = false;
};

}  // namespace indoubt::simulation
