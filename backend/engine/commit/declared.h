// SPDX-License-Identifier: GPL-3.0-or-later
// What a protocol declares beside its machines, in its own folder: what it logs and costs, who keeps its decisions, and what people are
// told of it. Written down apart from the policies that the machines follow; the checkers and the cost table hold every run against it.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace indoubt::commit {

struct CostFigures {
    std::uint32_t messages = 0;
    std::optional<std::uint32_t> delays;  // none: the table says nothing of it
    std::uint32_t forced_writes = 0;
    friend bool operator==(const CostFigures&, const CostFigures&) = default;
};

// Ways to count, none converted from another by arithmetic:
//   as built        the client is outside; every message that crosses nodes counts, ACKs too; every forced write
//   Gray-Lamport    as in "Consensus on Transaction Commit" (2006): the client sits at the first participant, whose request to the
//                   coordinator is its vote; ACKs and the branches' own outcome records do not count
//   unacknowledged  as built, without ACKs and without the branches' own outcome records
enum class Convention : std::uint8_t { as_built, gray_lamport, unacknowledged };

// Of one payment without faults: `noes` of the participants refuse, `readers` only read; never both. F faults tolerated by 2F+1 managers,
// of which F+1 are active; co-located: those live on participants' nodes.
struct CostQuestion {
    Convention convention = Convention::as_built;
    std::uint32_t participants = 0, faults = 0, noes = 0, readers = 0;
    bool colocated = false;
};

// Who keeps a decision, and so can end a transaction or say how it ended while its coordinator is away: the coordinator alone, a majority
// of the managers, a majority of the updating branches, or whichever of these branches have not failed.
enum class Keepers : std::uint8_t { coordinator, managers, branches, operational_branches };

struct Declared {
    bool acks_commit = true;        // END of a commit waits for the ACK of every updater
    bool acks_abort = false;        // END of an abort waits for the ACK of every YES voter
    bool collects = false;          // PREPARE leaves behind a durable BEGIN
    bool presumes_commit = false;   // without information
    bool acceptors = false;         // Paxos: any majority of the managers can choose
    bool decides_elsewhere = false; // acceptors or replicas hold the decision; the coordinator's own record of it is lazy
    bool replicates = false;        // the decision is an entry of a Raft log; that must be on a majority of disks first
    bool uses_store = false;        // COMMIT decisions are kept in etcd, and every manager is an active coordinator
    // Three-phase commit: whose word ends a transaction that the coordinator does not end.
    enum Termination : std::uint8_t { none, sites, quorum, elected } termination = none;
    std::uint32_t delays = 3;       // from initiation until the last participant learns, fault-free commit
    Keepers keepers = Keepers::coordinator;
    std::string_view formula = {};  // messages / delays / forced writes of a fault-free commit as built: "4N / 3 / 2N+1"
    // Its rows of the cost table; none: the table says nothing. Null: it has no row.
    std::optional<CostFigures> (*cost)(const CostQuestion&) = nullptr;
};

// In plain sentences: what it does, what blocks it, what breaks it.
struct Explained {
    std::vector<Text> rules, blocks, breaks;
};

// A counter-example: the smallest set-up in which exploring finds what is wrong with it.
struct Refuted {
    std::uint32_t participants = 0, faults = 0, crashes = 0;  // as many restarts as crashes
};

// Of a name that nobody has registered: presumed abort's, without a cost.
const Declared& declared_of(std::string_view protocol);

}  // namespace indoubt::commit
