// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a simulated cluster between two moves of the stepper. Every node is described by what it knows itself.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"
#include "verify/checks/cost.h"

namespace indoubt::simulation {

// How far one node has come with one payment. For a node that is down, this is what its disk holds.
enum class Progress : std::uint8_t { none, active, waiting_for_lock, prepared, pre_committed, pre_aborted, committed, aborted };
inline bool is_in_doubt(Progress progress) { return progress >= Progress::prepared && progress <= Progress::pre_aborted; }
Text progress_text(Progress progress);

struct PaymentAtNode {
    std::string reference;
    Progress progress = Progress::none;
    bool blocked = false;                                   // by waits_for_repair() in labels.h
    events::Heuristic heuristic = events::Heuristic::none;  // an operator forced the outcome here
};

struct AccountSituation {
    std::string account, holder;
    base::Amount balance, on_hold;
};

enum class ClientTone : std::uint8_t { plain, pending, good, bad };
struct ClientLine {
    Text text;
    ClientTone tone = ClientTone::plain;
};

// What a client does or learns. It is not in the trace, which holds only the events of the cluster.
struct ClientEvent {
    // After `receive_copy`, the message is still in the queue.
    enum class Kind : std::uint8_t { send, receive, receive_copy, note, write, timeout, crash, restart };
    Kind kind = Kind::note;
    base::NodeId node;
    ClientLine line;
    std::size_t message = 0;  // It is the same for a send and its receipts.
    base::NodeId to = {};
};

enum class RaftRole : std::uint8_t { none, follower, pre_candidate, candidate, leader };

struct NodeSituation {
    enum class Role : std::uint8_t { coordinator, manager, participant, client };
    base::NodeId node;
    std::string title;
    Role role = Role::participant;
    bool up = true;
    bool leader = false;                     // of a replicated coordinator, in its own opinion
    RaftRole raft_role = RaftRole::none;     // of a replica that is up
    std::uint64_t term = 0, ballot = 0;      // the latest in its log: a term in Raft, a ballot in Paxos and E3PC; 0: none
    std::vector<base::NodeId> unreachable;   // on the other side of a partition
    std::vector<PaymentAtNode> payments;     // in the order of submission
    std::vector<AccountSituation> accounts;  // of a node that is down: as its disk holds them
    std::vector<ClientLine> status;          // of a client; the first line is its title
};

struct CurrencyTotal {
    base::Amount initial, balance, on_hold;  // sums over all accounts
};

struct Situation {
    std::vector<NodeSituation> nodes;  // in a fixed order: the coordinator, further managers, the participants
    std::vector<int> in_flight;        // the send events in the trace of messages that are neither delivered nor dropped, oldest first
    std::optional<NodeSituation> client;
    std::vector<CurrencyTotal> totals;
    checks::Cost cost;                  // of all payments so far
    std::int64_t longest_doubt_ns = 0;  // The longest simulated time that a participant has been in doubt about one payment.

    // Everything that has a lane and moves of its own: the client, if there is one, and the nodes.
    std::vector<NodeSituation> lanes() const {
        std::vector<NodeSituation> all = nodes;
        if (client) all.insert(all.begin(), *client);
        return all;
    }
};

}  // namespace indoubt::simulation
