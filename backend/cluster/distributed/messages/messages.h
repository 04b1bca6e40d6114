// SPDX-License-Identifier: GPL-3.0-or-later
// What gateways and hosts send each other. resources/docs/internals/hosts.md describes the conversation.
#pragma once
#include <variant>

#include "cluster/control/rejections.h"
#include "cluster/node/member.h"

namespace indoubt::cluster {

inline constexpr std::uint32_t host_protocol_version = 11;

// The primary gateway and its term. The greater value wins.
struct Primacy {
    std::uint64_t term = 0;
    std::string host = {};
    friend auto operator<=>(const Primacy&, const Primacy&) = default;
};

// A write that is known to have been durable.
struct KnownWrite {
    std::string writer = {};
    std::uint64_t generation = 0, position = 0;
};

struct KnownWrites {
    std::vector<KnownWrite> logs = {};  // node, incarnation and LSN
    std::vector<KnownWrite> etcd = {};  // host, epoch and revision
    std::uint64_t settings = 0;         // the latest version of the gateways' shared settings
    std::int64_t backup_ns = 0;         // the time of the latest backup from which a host was restored
};

struct ProbeReply {
    std::int64_t wall_ns = 0;
    Primacy primacy = {};
    std::vector<view::NodeFacts> nodes = {};
    KnownWrites writes = {};
    // For a change of the cluster file (host/rolling_change.h).
    std::uint64_t generation = 0, hosts = 0;  // of the file with which it runs
    bool joining = false;                     // It is new, and waits for the others.
    bool steady = false;                      // Its gateway and its nodes run, except for new ones, so another host may restart.
};

// ---- from a gateway ----

struct MirrorEnd {
    base::NodeId node = {};
    std::uint64_t lsn = 0;
    std::uint32_t checksum = 0;  // of that record
};
std::uint32_t checksum_of(const events::Event& record);

struct FollowRequest {
    std::uint32_t version = host_protocol_version;
    std::uint64_t epoch = 0, cursor = 0;  // in the host's event feed, as last received
    std::vector<MirrorEnd> mirrors = {};
    std::vector<std::string> nodes = {};  // of the whole cluster, by the gateway's cluster file
    std::int64_t rejected_hlc = 0;        // The gateway lacks the rejections after this time. 0: it wants none.
};

struct KeyQuestion {
    std::string key = {};
};
struct NodeCommand {
    view::NodeAction action = view::NodeAction::start;
    events::OperatorNote note = {};
    std::optional<base::Incarnation> seen = {};
};
struct FaultChange {
    enum class Kind : std::uint8_t { add, spend, clear } kind = Kind::add;
    std::uint64_t id = 0;
    std::string rule = {};
};
// What a gateway has found by comparing a node's log with its mirrors.
struct LogVerdict {
    Text missing = {};                 // empty if no loss was found
    bool diverged = false;             // the node's own mirror has records that its log lacks
    std::uint32_t hosts_compared = 0;  // whose mirrors were up to date
    base::Incarnation last_incarnation = 0;
    std::vector<base::Xid> newest = {};  // as in runtime::Loss
    std::uint64_t raft_term = 0;
    std::uint64_t mirror_lsn = 0;
};

struct HostCall {
    // Only the primary may send these, except for KeepTrace and LogVerdict. The order of the alternatives is part of the format.
    using Body = std::variant<runtime::KeepTrace, LogVerdict, runtime::Submit, NodeRequest, runtime::AccountChanged, KeyQuestion,
                              NodeCommand, FaultChange, operators::ScreeningAnswer>;
    std::uint64_t id = 0;  // 0: no reply is wanted
    base::NodeId node = {};
    Body body = {};
};

struct GatewayMessage {
    Primacy primacy = {};
    std::int64_t wall_ns = 0;   // when its first call was made
    std::int64_t hlc = 0;       // the latest that any host has reported
    std::uint64_t barrier = 0;  // a new number asks for a watermark at once
    std::vector<HostCall> calls = {};
};

// ---- from a host ----

struct HostReply {
    using Body = std::variant<runtime::OutAnswer, operators::Progress, runtime::KeyUse>;  // any call can fail with an OutAnswer
    std::uint64_t id = 0;
    Body body = {};
};

// The state of a log whose node waits for a LogVerdict.
struct LogSummary {
    std::uint64_t last_lsn = 0;
    std::int64_t last_hlc = 0;
    base::Incarnation incarnation = 0;
    std::string records = {};  // a RecordBatch of its open and finished payments
};

// Connects the records read from a node's log with the live events that follow.
struct NodePosition {
    base::NodeId node = {};
    std::uint64_t synced_lsn = 0;
    bool started = false;                    // in this process
    bool diverged = false;                   // the mirror is not a prefix of the log, and no records were sent
    std::vector<events::Event> events = {};  // the unsynced records and the latest changes of state, in order
    std::optional<LogSummary> summary = {};
    Text unreadable = {};  // why the records that the mirror lacks could not all be sent
};

struct NodeLink {
    base::NodeId peer = {};
    base::Incarnation incarnation = 0;
};

struct NodeStatus {
    view::NodeFacts facts = {};
    bool awaits_verdict = false;
    std::int64_t whole_until = 0;
    std::uint64_t unbooked = 0;
    std::vector<NodeLink> links = {};
};

struct HostStatus {
    view::HostFacts facts = {};
    std::int64_t wall_ns = 0;
    Primacy primacy = {};
    std::vector<NodeStatus> nodes = {};
    std::vector<view::FaultFacts> faults = {};
    std::uint64_t last_fault = 0;  // the highest id so far
    bool stopping = false;         // in order
    std::uint64_t generation = 0;  // of its cluster file
};

struct HostMessage {
    std::string records = {};  // an EventBatch of durable records, before `positions`
    std::vector<NodePosition> positions = {};
    std::string events = {};  // an EventBatch
    std::uint64_t epoch = 0, cursor = 0;
    std::int64_t hlc = 0;
    std::int64_t watermark = 0;  // all earlier events have been sent; 0 while the gateway catches up
    std::uint64_t barrier = 0;   // the last one received before `hlc` was read
    std::optional<HostStatus> status = {};
    std::vector<HostReply> replies = {};
    std::vector<base::Xid> traced = {};                       // the other hosts should keep the trace of these payments too
    std::vector<operators::ScreeningRequest> screening = {};  // for the primary; repeated until they are answered
    std::vector<Rejection> rejections = {};                   // by the gateway of this host
};

// Defined for KnownWrites, ProbeReply, FollowRequest, GatewayMessage and HostMessage.
template <class Message>
std::string encode_message(const Message& message);
template <class Message>
base::Result<Message> decode_message(std::string_view bytes);

}  // namespace indoubt::cluster
