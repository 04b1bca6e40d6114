// SPDX-License-Identifier: GPL-3.0-or-later
// Types shared by the service and its clients: what a cluster's host knows about it besides its events, and the operator actions on nodes.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/record.h"

namespace indoubt::view {

// The file system that holds a node's log. A size of 0 means that it is unknown.
struct DiskFacts {
    std::uint64_t free_bytes = 0, size_bytes = 0;
    std::uint64_t reserve_bytes = 0;  // new payments are rejected while less is free
    std::int64_t lasts_s = 0;         // until the reserve is reached at the recent rate; 0: the free space is not known to shrink
    bool below_reserve() const { return free_bytes < reserve_bytes; }
    friend bool operator==(const DiskFacts&, const DiskFacts&) = default;
};

// Why a node gets no new payments although nothing has failed. It is numbered as v1::Drain.
enum class Drain : std::uint8_t {
    none,
    requested,   // by an operator, until the node is resumed
    restarting,  // from the beginning of an orderly stop until the node can commit again, but for at most ten seconds after the stop
    joining,     // It has been added to the cluster, and has not started yet.
};
constexpr std::string_view word(Drain drain) {
    return drain == Drain::requested    ? "requested"
           : drain == Drain::restarting ? "restarting"
           : drain == Drain::joining    ? "joining"
                                        : "none";
}

struct NodeFacts {
    base::NodeId node;
    std::string title, bic, state;  // "up", "down", "suspended", "unreachable"
    bool coordinator = false;
    base::Incarnation incarnation = 0;
    std::string address, database;
    std::uint64_t last_lsn = 0, synced_lsn = 0, forced_writes = 0, syncs = 0, checkpoint_syncs = 0, messages = 0;
    std::uint64_t in_doubt = 0, instances = 0;
    std::uint64_t leads_term = 0;  // Raft: the term in which it leads; 0: it does not
    Text problem;                  // why it is down, unless an operator caused it: "disk full", "database damaged at record 812"

    std::string host = {};                  // empty if the cluster runs in one process
    std::int64_t unreachable_since_ns = 0;  // if not 0, the other members are as of this time, and the node may still be running
    Text accounts_problem = {};             // why it cannot use its external accounts; the service takes this from its view
    DiskFacts disk = {};
    std::int64_t vote_ns = 0, sync_ns = 0;  // as in NodeRow, from which the service takes them; 0: unknown
    bool lacks_records = false;             // It is down because its log is lost, damaged or outdated.
    Drain drain = Drain::none;
    std::int64_t drain_since_ns = 0;  // of a requested drain
    bool store_differs = false;       // Its external accounts have lost commits, or are not its own.
};

// A link between two nodes that its sender cannot establish.
struct BrokenLink {
    base::NodeId from = {}, to = {};
    std::int64_t since_ns = 0;
    Text why = {};
};

// One host of a cluster on several hosts, as the answering gateway sees it.
struct HostFacts {
    std::string name = {}, address = {};
    bool gateway = false, primary = false;
    bool serving = false;  // it answers this call
    bool reachable = false;
    std::int64_t unreachable_since_ns = 0;
    std::int64_t clock_offset_ns = 0;         // positive: its clock is ahead of the gateway's
    std::int64_t certificate_expires_ns = 0;  // 0: unknown
    std::uint64_t mirror_lag_records = 0;
    Text problem = {};       // why it is unreachable, or why its nodes do not run
    Text etcd_problem = {};  // why it cannot use etcd
    std::vector<BrokenLink> broken_links = {};
    Text etcd_members_problem = {};        // the members of etcd that fail its gateway's checks, and why
    std::string machine = {};              // the name of the machine on which it runs
    std::string network_file_system = {};  // its type, if the data directory is on one
    Text change = {};                      // what it waits for during a change of the cluster file
};

struct ClusterFacts {
    events::ClusterShape shape;
    std::string address, data_directory, trace;  // trace: off, sampled, all
    bool faults_allowed = true;
    std::int64_t prepare_timeout_ms = 0;
    std::string time_zone = {};  // of business dates; empty: the local time of its hosts
};

struct FaultFacts {
    std::uint64_t id = 0;
    std::string rule;
    bool active = true;
    std::uint32_t hits = 0, held = 0;  // held: messages that it holds back now
};

// A payment that is or was scheduled, identified by its idempotency key.
struct ParkedPayment {
    events::PaymentPtr payment;
    std::string why, due;        // "dated"; the execution date, "2027-01-03"
    std::int64_t parked_ns = 0;  // when it was scheduled, UTC
    std::string state;           // waiting, started, refused, withdrawn, expired
    base::Xid xid;               // started, or refused by a bank: its transaction
    std::string actor;           // withdrawn: by whom
    Text reason;                 // withdrawn, refused, expired: why
    std::int64_t over_ns = 0;    // when it stopped waiting; 0: it is still waiting
};

// An operator action on a node, numbered as v1::NodeAction. accept_loss: a restart despite lost records. kill_host: a fault in which the
// process that hosts the node kills itself.
enum class NodeAction : std::uint8_t { start = 1, stop, crash, restart, pause, resume, accept_loss, kill_host, drain };

}  // namespace indoubt::view
