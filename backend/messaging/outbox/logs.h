// SPDX-License-Identifier: GPL-3.0-or-later
// The feed's access to the nodes' logs, and positions in them.
#pragma once
#include <optional>
#include <vector>

#include "events/event.h"
#include "messaging/outbox/position.h"

namespace indoubt::outbox {

using base::NodeId;
using base::Result;
using Records = std::vector<events::Event>;

class Logs {
  public:
    virtual ~Logs() = default;
    virtual std::vector<NodeId> nodes() = 0;
    virtual Result<std::uint64_t> durable_lsn(NodeId node) = 0;
    // Returns at most `count` consecutive records. DATA_LOSS: one of them is damaged.
    virtual Result<Records> read(NodeId node, std::uint64_t from_lsn, std::size_t count) = 0;
    // Brings copies of the logs up to date. False: a node may have records that cannot be read here yet.
    virtual bool synchronise() { return true; }
    // The records of a payment that an index knows. Any of them may be missing.
    virtual Records indexed(const base::Xid& /*xid*/) { return {}; }
};

RecordId record_id(const events::Event& record);
bool identifies(const RecordId& id, const events::Event& record);

// Returns exactly `count` records, or an error.
Result<Records> read_exactly(Logs& logs, NodeId node, std::uint64_t from_lsn, std::size_t count);

// Fails with OUT_OF_RANGE, and names the last common position, if a log does not contain the position. Unreadable logs are not checked.
Result<> check_position(Logs& logs, const Position& position);

// Whether a log that continues with this incarnation is a copy. Copies by every version skip many numbers, and nothing else does.
bool begins_copy(base::Incarnation previous, base::Incarnation next);
// A part of a log without a restore or a loss. Records that these incarnations wrote after `last_lsn` are gone.
struct KeptRange {
    base::Incarnation first_incarnation = 0, last_incarnation = 0;
    std::uint64_t last_lsn = 0;
    friend bool operator==(const KeptRange&, const KeptRange&) = default;
};
// What the log has from before this incarnation, oldest first.
Result<std::vector<KeptRange>> kept_before(Logs& logs, NodeId node, base::Incarnation incarnation);

// The position before the first records that were written at or after this time.
Result<Position> position_at(Logs& logs, std::int64_t time_ns);

}  // namespace indoubt::outbox
