// SPDX-License-Identifier: GPL-3.0-or-later
// A session for bulk submissions, such as imports and generated traffic. It retries a payment that was aborted only because of a lock
// timeout, under the same idempotency key and with exponential backoff, until a deadline. A client that submits a single payment gets the
// result at once instead, and can retry with the same key just as safely.
#pragma once
#include <memory>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct Patience {
    std::int64_t first_ms = 50, most_ms = 2000;  // the initial and maximum delay; it doubles with each retry
    std::int64_t end_ms = 20000;                 // measured from the first attempt; after that the rejection is final
};

// Whether the payment was aborted while it waited for another payment, before its funds could be checked.
bool only_waited(const base::Result<SubmitReply>& reply);

std::unique_ptr<SubmitSession> patient(std::unique_ptr<SubmitSession> session, Patience patience = {});

}  // namespace indoubt::client
