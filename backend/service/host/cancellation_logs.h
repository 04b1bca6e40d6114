// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes the cancellations that every node keeps (events/cancelled_keys.h). The writes block, so make them on a worker.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "service/host/host.h"

namespace indoubt::operators {

// These are quick. They ask every log that this process has read, also that of a node that is down.
events::SafeguardPtr cancellation_of(const Host& host, std::string_view key);  // null if the key is not cancelled
bool is_series_cancelled(const Host& host, std::string_view key);
std::vector<events::SafeguardPtr> all_cancellations(const Host& host);
std::uint64_t cancellations_version(const Host& host);  // 0 if there are none

// The row of a view, as the advice needs it. Only the history can tell whether a cancellation is confirmed.
view::Transaction with_cancellation(const Host& host, view::Transaction row);
// The PARKED-OVER record that the coordinator will write for a scheduled payment, as far as it is known.
events::RecordPtr withdrawal_by(const events::Cancellation& by);
base::Error cancelled_error(const events::Cancellation& by);  // PAYMENT_CANCELLED

// Returns once every node that is up has it on disk, or after two seconds. It fails only if none has. It dates `by`.
Result<> log_cancellation(Host& host, events::Cancellation by, std::vector<std::string> keys, std::vector<std::string> series);
// Gives the cancellations to the nodes that were down when they were written, or that have lost them.
void spread_cancellations(Host& host);

}  // namespace indoubt::operators
