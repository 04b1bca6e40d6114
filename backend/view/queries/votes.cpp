// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/queries/votes.h"

#include <algorithm>

#include "engine/commit/declared.h"
#include "events/legacy_notes.h"
#include "view/fold/causes/causes.h"
#include "view/fold/view.h"

namespace indoubt::view {

namespace {

bool has_state(const View& view, NodeId node, NodeState state) {
    const NodeRow* row = view.node(node);
    return row != nullptr && row->state == state;
}

// The participant may have a record of the payment that the view lacks.
bool may_hide_a_record(const View& view, const Transaction& payment, NodeId node) {
    return has_state(view, node, NodeState::unreachable) || view.may_have_written(node, payment.xid) ||
           view.may_have_lost(node, payment.xid);
}

// Only a participant itself proposes in ballot 0 of Paxos Commit.
bool is_accepted(const Transaction& payment, NodeId node) {
    return std::ranges::any_of(payment.accepted, [node](const Accepted& one) { return one.value.node == node && one.value.ballot == 0; });
}

}  // namespace

BranchVote vote_of(const View& view, const Transaction& payment, const Branch& branch) {
    const bool decided = payment.decision != Outcome::none && payment.decision_durable;
    const bool commits = decided && payment.decision == Outcome::commit;
    BranchVote found{branch.vote};
    found.acknowledged = branch.acked && (!commits || commit::declared_of(payment.protocol.name).acks_commit);
    // A COMMIT rests on every vote. Only a read-only vote leaves no record.
    if (found.vote == Vote::none && (commits || payment.pre_committed)) {
        if (branch.updater) found.vote = Vote::yes;
        if (!branch.updater && !may_hide_a_record(view, payment, branch.node)) found.vote = Vote::read_only;
    }
    if (found.vote == Vote::none) {
        const bool may_have_read = decided && !branch.updater && !payment.votes_traced;
        const bool unknown = may_have_read || may_hide_a_record(view, payment, branch.node);
        found.stage = unknown ? VoteStage::unknown : decided || !payment.open() ? VoteStage::not_cast : VoteStage::waiting;
    } else if (branch.vote_received || commits || is_accepted(payment, branch.node)) {
        found.stage = VoteStage::received;
    } else {
        const bool is_current = payment.votes_traced && !has_state(view, payment.xid.coordinator, NodeState::unreachable);
        found.stage = is_current ? VoteStage::not_arrived : VoteStage::cast;
    }
    return found;
}

Text text(VoteStage stage) {
    switch (stage) {
        case VoteStage::waiting:
            return msg("no vote yet");
        case VoteStage::not_cast:
            return msg("no vote");
        case VoteStage::unknown:
            return msg("vote unknown");
        case VoteStage::cast:
            return msg("arrival unknown");
        case VoteStage::not_arrived:
            return msg("not arrived");
        case VoteStage::received:
            break;
    }
    return msg("received");
}

Text text(const BranchVote& vote) {
    return vote.vote == Vote::none ? text(vote.stage) : msg("%1, %2", events::word(vote.vote), text(vote.stage));
}

VoteWait vote_wait(const View& view, const Transaction& payment, const Branch& branch, std::int64_t now_hlc) {
    if (payment.refusal == events::Refusal::timeout) {
        const auto absent = events::missing_voters(payment.refusal, payment.reason.english());
        return std::ranges::count(absent, branch.node.name()) > 0 ? VoteWait::late : VoteWait::none;
    }
    const NodeRow* coordinator = view.node(payment.xid.coordinator);
    const bool collects =
        coordinator != nullptr && coordinator->state == NodeState::up && coordinator->incarnation == payment.xid.incarnation;
    if (!collects || payment.decision != Outcome::none || !vote_of(view, payment, branch).missing()) return VoteWait::none;
    return payment.age_ns(now_hlc) > slow_ns ? VoteWait::late : VoteWait::awaited;
}

}  // namespace indoubt::view
