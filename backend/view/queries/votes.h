// SPDX-License-Identifier: GPL-3.0-or-later
// How far the votes of a payment have got. Traces are sampled, so most of this follows from log records, and what neither proves is
// reported as unknown. Pure; any thread.
#pragma once
#include <cstdint>

#include "view/fold/rows.h"

namespace indoubt::view {

enum class VoteStage : std::uint8_t {
    waiting,      // the participant has not voted yet
    not_cast,     // the payment was aborted without its vote
    unknown,      // it may have voted
    cast,         // it has voted, and nothing shows whether the vote has arrived
    not_arrived,  // it has voted, and the coordinator lacks the vote
    received,
};

struct BranchVote {
    Vote vote = Vote::none;
    VoteStage stage = VoteStage::waiting;
    bool acknowledged = false;  // its ACK of the decision has arrived
    bool missing() const { return stage == VoteStage::waiting || stage == VoteStage::not_arrived; }
    friend bool operator==(const BranchVote&, const BranchVote&) = default;
};

// `view` supplies the states of the nodes. It need not contain the payment.
BranchVote vote_of(const View& view, const Transaction& payment, const Branch& branch);

Text text(VoteStage stage);         // "not arrived"
Text text(const BranchVote& vote);  // "YES, not arrived"

// A vote is late if the coordinator has been waiting for it for long, or has timed out without it.
enum class VoteWait : std::uint8_t { none, awaited, late };
VoteWait vote_wait(const View& view, const Transaction& payment, const Branch& branch, std::int64_t now_hlc);

}  // namespace indoubt::view
