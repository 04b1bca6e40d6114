// SPDX-License-Identifier: GPL-3.0-or-later
// The decision store of etcd-2pc: its requests, its replies, and a model of it. A coordinator sends requests as messages to store_node().
// The simulator answers them from Store, and a live cluster from etcd (net/etcd). Both must give the same replies.
//
// Each incarnation of a coordinator has a head, which is never deleted, and numbered batches of COMMIT decisions. Every request is atomic,
// linearizable and idempotent. Requests and replies may be lost, repeated or reordered, and the coordinator retries.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "events/message.h"

namespace indoubt::commit::etcd {

constexpr base::NodeId store_node() { return base::NodeId::of("etcd"); }

inline constexpr std::size_t batch_commits_max = 256;
inline constexpr std::size_t removed_batches_max = 100;  // etcd allows 128 operations in a transaction.

struct HeadId {
    base::NodeId coordinator;
    base::Incarnation incarnation = 0;
    friend auto operator<=>(const HeadId&, const HeadId&) = default;
};
inline HeadId head_of(const base::Xid& xid) { return {xid.coordinator, xid.incarnation}; }

struct Head {
    bool closed = false;
    std::uint64_t batch = 0;  // The number of the last append, or 0 before the first.
    std::uint64_t mark = 0;   // Every XID with a lower counter has been appended or never will be.
    friend bool operator==(const Head&, const Head&) = default;
};

enum class Operation : std::uint8_t {
    open,    // Creates Head{} if there is no head.
    append,  // If the head is open and its batch is `batch` - 1, sets its batch and mark, and stores `commits` unless that is empty.
    read,    // Changes nothing.
    close,   // If there is a head, closes it and keeps its batch and mark. This is the fence.
    remove,  // Deletes the batches in `removed`, whatever the state of the head.
};

struct Request {
    Operation operation = Operation::read;
    HeadId id;
    std::uint64_t batch = 0, mark = 0;           // Only for append.
    std::vector<events::LogEntry> commits = {};  // Only for append. Each has xid, outcome and enrolled, and its term is `batch`.
    std::vector<std::uint64_t> removed = {};     // Only for remove.
    friend bool operator==(const Request&, const Request&) = default;
};

struct Reply {
    Operation operation = Operation::read;  // As in the request, like `id`, `batch` and `removed`.
    HeadId id;
    std::uint64_t batch = 0;
    std::vector<std::uint64_t> removed = {};
    std::optional<Head> head = {};  // The head after the request, if there is one. A reply to remove has none.
    // Only for read and close: all stored batches in ascending order, at the same revision as `head`. Each term is a batch number.
    std::vector<events::LogEntry> commits = {};
    // If this is not empty, the store is unavailable for this reason and the outcome of the request is unknown. The coordinator ignores
    // the other fields, and rejects new payments until an append succeeds. A failure may also be reported without a request.
    Text failure = {};
    friend bool operator==(const Reply&, const Reply&) = default;
};
// The fields that a reply repeats from its request.
Reply reply_to(const Request& request);

events::Message message_of(const Request& request, base::NodeId from, base::Incarnation incarnation);
// `incarnation` is the request's from_incarnation. A failure needs none.
events::Message message_of(const Reply& reply, base::NodeId to, base::Incarnation incarnation);
std::optional<Request> request_in(const events::Message& message);
std::optional<Reply> reply_in(const events::Message& message);

class Store {
  public:
    Reply apply(const Request& request);
    std::uint64_t hash() const;
    std::size_t commits() const;
    friend bool operator==(const Store&, const Store&) = default;

  private:
    struct Stored {
        Head head;
        std::vector<events::LogEntry> commits;
        friend bool operator==(const Stored&, const Stored&) = default;
    };
    std::map<HeadId, Stored> m_incarnations;
};

}  // namespace indoubt::commit::etcd
