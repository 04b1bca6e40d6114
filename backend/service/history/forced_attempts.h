// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the attempts whose bookings do not follow their decision. A coordinator knows only its decisions, so its answer about the key of
// such an attempt can be wrong. These functions may read the logs, and run on a worker.
#pragma once
#include <string>

#include "service/host/host.h"

namespace indoubt::operators {

// Adds the forced keys of the payment history to the hub's. Returns true if the history was exact, so that a later call would add nothing.
// `deviating` receives the payments whose bookings do not follow their decision.
bool load_forced_keys(Host& host, std::vector<view::TransactionPtr>* deviating = nullptr);
// Fails with UNAVAILABLE unless the hub has those keys, or gets them now.
Result<> require_forced_keys(Host& host);

// Before 0.5.0, a retry could pay the key of a forced attempt again. Null if none has.
Result<view::TransactionPtr> other_paid_attempt(Host& host, const view::Transaction& attempt);
// The attempt that holds the key with bookings that differ from its decision. Null if the coordinator's answer about the key is right.
Result<view::TransactionPtr> forced_holder(Host& host, const std::string& key);
// What a request under the key of that attempt is told.
Progress answer_by_bookings(const view::Transaction& holder);
// The instalments of all loans for which view::is_missed_instalment() holds. If `bank` is given, those at other banks may be missing.
Result<std::vector<view::TransactionPtr>> missed_instalments(Host& host, NodeId bank = {});

// Whether a stored payment may start or end.
runtime::Screening screen_forced_outcomes(Host& host, const events::Payment& stored);

}  // namespace indoubt::operators
