// SPDX-License-Identifier: GPL-3.0-or-later
// What those who keep a decision together have made of it: Paxos' acceptors, Raft's replicas, the branches of three-phase commit. One rule
// for all of them: what a quorum has accepted in one ballot (attempt, term) is chosen, and nothing ever chooses otherwise. A value; facts
// on disk only. They are stable, so readings of different times combine.
//
// Sources: Lamport, "The Part-Time Parliament", TOCS 1998; Gray, Lamport 2006, section 4; Skeen 1982; Keidar, Dolev 1998; Ongaro,
// Ousterhout 2014, section 5.4.
#pragma once
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/commit/declared.h"
#include "events/message.h"

namespace indoubt::commit {

using base::NodeId;
using events::Outcome;
using events::Vote;

struct Keeper {
    NodeId node;
    bool reached = false;                        // now; what it has accepted may be older
    std::vector<events::InstanceVote> accepted;  // ever: YES for COMMIT; `node` names the instance where each participant has one
    friend bool operator==(const Keeper&, const Keeper&) = default;
};

struct Quorum {
    std::size_t size = 0;           // so many decide; 0: the coordinator alone does
    bool binds = true;              // two quorums always meet. Not by the site-failure rule, where whoever is left decides
    std::vector<NodeId> instances;  // whose values must all be YES for a COMMIT; none: there is a single one
    std::vector<Keeper> keepers;
    std::vector<std::pair<NodeId, NodeId>> cut = {};  // what the first sends the second is known to be lost
    bool in_store = false;          // etcd keeps the decision, and an operator cannot read it
    friend bool operator==(const Quorum&, const Quorum&) = default;
};

std::size_t quorum_size(Keepers kind, std::size_t keepers);

struct Chosen {
    Outcome outcome = Outcome::none;
    std::vector<NodeId> by;  // a quorum that holds it, or whoever makes the other outcome impossible
};
Chosen chosen_by(const Quorum& quorum);
// Too many stand in one direction for a quorum ever to take the other, and not yet enough to have chosen it.
Chosen only_way_left(const Quorum& quorum);
// Who can be reached and is heard both ways by one of them, who could lead: the most there are. What is not known to be cut is taken for whole.
std::vector<NodeId> together(const Quorum& quorum);
bool in_reach(const Quorum& quorum);  // those are enough

}  // namespace indoubt::commit
