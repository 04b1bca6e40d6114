// SPDX-License-Identifier: GPL-3.0-or-later
// What one node of the stepper knows: its log, its locks, and what it has only in memory.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "base/text.h"
#include "events/event.h"

namespace indoubt::simulation {

class NodeStates;
class World;

struct LogLine {
    Text text;
    bool forced = false, on_disk = false;
};

// An entry of a Raft log, or the vote that a Paxos acceptor has accepted for one participant.
struct ReplicatedValue {
    Text value;
    std::uint64_t round = 0;  // The term or the ballot.
    bool on_disk = false;
    friend bool operator==(const ReplicatedValue&, const ReplicatedValue&) = default;
};

// A place in a replicated log. Raft has an index, and Paxos Commit has one instance for each participant of each payment.
struct ReplicatedSlot {
    std::uint64_t index = 0;
    std::string instance;
    friend auto operator<=>(const ReplicatedSlot&, const ReplicatedSlot&) = default;
};

struct NodeDetails {
    std::vector<LogLine> log;  // Oldest first, without the records that open the node and its accounts.
    std::vector<Text> locks;
    std::vector<Text> erased_by_crash;  // Empty for a node that is down.
    std::map<ReplicatedSlot, ReplicatedValue> replicated;
    std::optional<std::uint64_t> commit_index;  // Only a running Raft replica has one.
};

NodeDetails node_details(World& world, const NodeStates& states, base::NodeId node);

// What a Raft message is for, where its kind does not say so: "pre-vote denied". Otherwise it is empty.
Text raft_purpose(const events::Message& message);

// The kind of a message, with its ballot if it belongs to Paxos: "2A, ballot 1".
Text message_word(const events::Message& message);
// The kind of a record. A queued request is stored as REQUEST, and ends with RESULT.
std::string record_word(const events::Record& record);

// The lines that describe the message of a send event: its term or ballot, its votes or entries, and its reason.
std::vector<Text> message_details(const events::Event& send);

}  // namespace indoubt::simulation
