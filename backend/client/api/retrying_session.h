// SPDX-License-Identifier: GPL-3.0-or-later
// A payment that was refused only because it waited too long for an account is not lost: whoever submits many (an import, the morning's
// traffic) does so through this session, which submits it again, under its own idempotency key, ever more rarely, until an end. Whoever
// submits one is answered at once and decides what to do: asking again with the same key is as safe.
#pragma once
#include <memory>

#include "client/api/operator_client.h"

namespace indoubt::client {

struct Patience {
    std::int64_t first_ms = 50, most_ms = 2000;  // before the second try, doubled for each further one
    std::int64_t end_ms = 20000;                 // after the first try; then the refusal stands
};

// It was aborted, and the answer of its money was never known: another payment kept it waiting.
bool only_waited(const base::Result<SubmitReply>& reply);

std::unique_ptr<SubmitSession> patient(std::unique_ptr<SubmitSession> session, Patience patience = {});

}  // namespace indoubt::client
