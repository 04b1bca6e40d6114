// SPDX-License-Identifier: GPL-3.0-or-later
// The read model's `review` table: the payments that the risk rules held or rejected, and the result of each review. They have no XID
// unless they are released, and the view forgets them after a month.
#pragma once
#include <span>

#include "events/event.h"
#include "storage/read_model/snapshot.h"
#include "view/summary/source.h"

namespace indoubt::read_model {

// `number` is the coordinator's number for the stored payment. `result` is a summary::RiskResult.
inline constexpr const char* review_schema =
    "CREATE TABLE review(key BLOB NOT NULL, assessed INTEGER NOT NULL, number INTEGER NOT NULL, result INTEGER NOT NULL, "
    "decided INTEGER NOT NULL, data BLOB NOT NULL);"
    "CREATE UNIQUE INDEX review_key ON review(key, assessed);"
    "CREATE INDEX review_time ON review(assessed);";

bool may_change_review(const events::Event& event);

// Runs inside the writer's transaction. The first result stands, so the same record from another replica changes nothing.
Result<> write_reviews(storage::Connection& connection, std::span<const events::Event> records);

Result<> scan_reviews(Snapshot& snapshot, summary::Span assessed, const summary::VisitReview& visit);

}  // namespace indoubt::read_model
