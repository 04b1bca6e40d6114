// SPDX-License-Identifier: GPL-3.0-or-later
// What the inspector shows, in the console and in a browser.
#pragma once
#include "verify/simulation/stepper.h"

namespace indoubt::lessons {

// The Raft logs, or the votes that the acceptors have accepted.
struct ReplicaTable {
    struct Replica {
        base::NodeId node;
        Text round;
        std::optional<std::uint64_t> commit_index;
    };
    struct Cell {
        Text value, round;  // Both are empty if the replica has nothing here.
        bool on_disk = false, on_majority = false;
    };
    struct Slot {
        std::uint64_t index = 0;  // only in Raft
        std::string name;
        std::vector<Cell> cells;  // one for each replica
    };
    Text heading;
    std::vector<Replica> replicas;  // Empty: the protocol has none.
    std::vector<Slot> rows;
};
ReplicaTable replica_table(const simulation::Stepper& stepper);

struct InspectorLine {
    enum class Kind : std::uint8_t { heading, plain, muted, record };
    Kind kind = Kind::plain;
    Text text;
    bool forced = false, on_disk = false;  // of a record
};
std::vector<InspectorLine> message_lines(const events::Event& send);
std::vector<InspectorLine> node_lines(const simulation::Stepper& stepper, const simulation::NodeSituation& node);

}  // namespace indoubt::lessons
