// SPDX-License-Identifier: GPL-3.0-or-later
// What the read model stores. The file is derived from the nodes' logs and the journal, so it has no migrations and is not backed up.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/text.h"
#include "events/event.h"
#include "events/replication.h"
#include "view/fold/rows.h"

namespace indoubt::read_model {

using base::NodeId;
using base::Result;
using base::Xid;

inline constexpr const char* file_name = "payments.sqlite";

// The last record of a log that the rows include. A log that has another record there was replaced or has lost its end.
struct LogPosition {
    NodeId node;
    std::uint64_t lsn = 0;
    std::int64_t hlc = 0;
};

// Committed together with the rows.
struct Progress {
    std::vector<LogPosition> logs;
    std::int64_t watermark_hlc = 0;  // the rows include every readable record up to this time
    std::string follower_state;      // opaque here: what the follower needs to resume, such as the records that it had to skip
};

struct PaymentRow {
    view::TransactionPtr payment;
    std::string sources;  // opaque here: where the payment's records are, so that the follower can fold it again
};

struct Batch {
    std::vector<PaymentRow> payments;    // each replaces the row of its XID; new ones are in the order in which they began
    std::vector<events::Event> records;  // the records that is_action() or may_change_review() accepts
    Progress progress;
    std::vector<events::Event> requests = {};       // the records that may_change_request() accepts, and view::outage_entry()
    std::vector<events::Event> cancellations = {};  // the records for which events::is_cancellation() holds
};

inline bool may_change_request(const events::Record& record) {
    return record.parking != nullptr || events::moves_schedule(record) ||
           (record.kind == events::RecordKind::lost && !record.spans.empty());
}

}  // namespace indoubt::read_model
