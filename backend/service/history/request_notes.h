// SPDX-License-Identifier: GPL-3.0-or-later
// Notes on a payment that has no transaction, such as a scheduled, held or rejected one. Such a note is logged without an XID, and its
// evidence is the id of the request's row. On a worker.
#pragma once
#include <vector>

#include "service/history/payment_history.h"
#include "service/host/host.h"
#include "view/fold/given_order.h"

namespace indoubt::operators {

// The records, newest first. `reading` must come from PaymentHistory::Needs::actions.
Result<std::vector<events::Event>> notes_on_request(HistoryReading& reading, const Xid& request);

// The support requests and their answers since that time, oldest first. An empty key stands for all payments.
Result<std::vector<view::GivenOrder>> support_notes(HistoryReading& reading, std::int64_t from_hlc, const std::string& key = {});

// Returns the node that has logged the note. A repetition with the same idempotency key logs nothing.
Result<NodeId> write_note_on_request(Host& host, const Xid& request, events::OperatorNote note);

}  // namespace indoubt::operators
