// SPDX-License-Identifier: GPL-3.0-or-later
// The rule that says whether an in-doubt branch is blocked, for every protocol. The simulator gathers the facts from its nodes, and the
// view from events.
#pragma once
#include <cstdint>
#include <functional>
#include <vector>

#include "engine/commit/declared.h"
#include "events/record.h"

namespace indoubt::commit {

struct BlockingFacts {
    struct Branch {
        enum class Stage : std::uint8_t {
            unvoted,    // It can still refuse.
            uncertain,  // It has voted YES and does not know the decision. A forced outcome is no knowledge.
            decided,    // It knows the outcome.
            forgotten,  // It has finished and cannot say how.
        };
        base::NodeId node;
        bool updater = true;
        bool failed = false;  // Its node is down, or has restarted since it was enrolled.
        Stage stage = Stage::unvoted;
        bool pre_committed = false, pre_aborted = false;
        bool elected = false;  // E3PC: it has joined an election, which supersedes the coordinator's attempt.
    };
    struct Manager {
        base::NodeId node;
        bool has_payment = false;  // Otherwise it answers by presumption.
        events::Outcome decision = events::Outcome::none;
        bool pre_committed = false;
        bool leads = false;     // Raft: it is an established leader, in the payment's term or a later one.
        bool proposed = false;  // etcd-2pc: it may have sent COMMIT to etcd, so it can no longer abort alone.
    };

    events::ProtocolChoice protocol;
    base::NodeId coordinator;
    bool coordinator_failed = false;  // It is down, or has restarted since the payment began.
    std::vector<Manager> managers;
    std::vector<Branch> branches;  // In the order of enrolment.
    // Whether a message of this kind arrives if it is repeated often enough. From a node to itself: whether that node is running.
    std::function<bool(base::NodeId from, base::NodeId to, events::MessageKind kind)> carries;
};

// The rule for one in-doubt branch. It refers to `facts`, which must outlive it.
class BlockingRule {
  public:
    BlockingRule(const BlockingFacts& facts, base::NodeId branch);

    // No node that the branch can ask knows the outcome, or can decide it with the nodes that it can reach itself.
    bool blocked() const;

    bool hears_manager(const BlockingFacts::Manager& manager) const;  // The branch would get this manager's answer.
    bool hears_peer(base::NodeId peer) const;
    // Whether `leader` can run both phases with `other`: as a Paxos leader, a 3PC coordinator or the leader of a 3PC termination.
    // In etcd-2pc: whether `other` is etcd and `leader` can use it.
    bool can_lead(base::NodeId leader, base::NodeId other) const;

  private:
    struct Group;
    bool exchanges(base::NodeId asker, base::NodeId asked, events::MessageKind question, events::MessageKind answer) const;
    Group led_by(base::NodeId leader) const;
    bool manager_decides(const BlockingFacts::Manager& manager) const;
    bool peer_terminates(base::NodeId leader) const;

    const BlockingFacts& m_facts;
    const Declared& m_protocol;
    base::NodeId m_branch;
};

}  // namespace indoubt::commit
