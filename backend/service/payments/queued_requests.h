// SPDX-License-Identifier: GPL-3.0-or-later
// Stores payment requests from a message queue at their coordinator. A request that admission rejects is stored too, with the reason, so
// that its sender gets an answer and a redelivery cannot be judged differently. The coordinator decides which delivery of a key counts.
#pragma once
#include <cstdint>
#include <vector>

#include "service/payments/admission.h"

namespace indoubt::operators {

struct QueuedPayment {
    PaymentRequest request;
    std::int64_t expires_at_ns = 0;  // as in events::QueuedRequest
};

struct StoredRequest {
    bool duplicate = false;
};

// Whether an error is caused by the request, and not by the current state of the cluster.
bool is_permanent(const base::Error& error);

// Returns one result for each request, and passes on the errors of unreadable ones. A permanent error means that the request can never be
// stored. After any other error, it may or may not be stored. Blocks for several seconds at most.
std::vector<Result<StoredRequest>> store_queued(Host& host, PaymentAdmission& admission,
                                                const std::vector<Result<QueuedPayment>>& requests);

}  // namespace indoubt::operators
