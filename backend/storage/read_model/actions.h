// SPDX-License-Identifier: GPL-3.0-or-later
// The read model's `action` table: the log records of operator actions (events/order_record.h), in the order of time.
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <span>

#include "events/event.h"
#include "storage/read_model/snapshot.h"

namespace indoubt::read_model {

inline constexpr const char* action_schema =
    "CREATE TABLE action(hlc INTEGER NOT NULL, node BLOB NOT NULL, lsn INTEGER NOT NULL, topic INTEGER NOT NULL, agreed BLOB, "
    "event BLOB NOT NULL);"
    "CREATE UNIQUE INDEX action_time ON action(hlc, node, lsn);"
    "CREATE INDEX action_topic ON action(topic, hlc, node, lsn) WHERE topic > 0;"
    "CREATE INDEX action_without_submissions ON action(hlc, node, lsn) WHERE topic >= 0;"
    "CREATE UNIQUE INDEX action_agreed ON action(agreed) WHERE agreed IS NOT NULL;";

bool is_action(const events::Event& event);

// Runs inside the writer's transaction. A record may be written twice. An action that a group of managers has replicated is in each of
// their logs; the table keeps the earliest of these records.
Result<> write_actions(storage::Connection& connection, std::span<const events::Event> records);

enum class ActionTopic : std::uint8_t { any, alert, file_import, reconciliation, review_label, request_note, support_request };

struct ActionRange {
    std::int64_t from_hlc = 0;
    events::Position before = {std::numeric_limits<std::int64_t>::max(), {}, 0, 0};  // exclusive; only the time and the node count
    ActionTopic topic = ActionTopic::any;
    bool submissions = true;  // false: skip the BEGIN records of payments that users submitted, without reading them
};
using VisitAction = std::function<bool(const events::Event&)>;  // false: stop

// Newest first. `visit` may run other queries on the snapshot.
Result<> scan_actions(Snapshot& snapshot, const ActionRange& range, const VisitAction& visit);
// The number of all actions in a time range. Both bounds are inclusive. It reads only an index.
Result<std::uint64_t> count_actions(Snapshot& snapshot, std::int64_t from_hlc, std::int64_t until_hlc);

}  // namespace indoubt::read_model
