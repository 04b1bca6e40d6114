// SPDX-License-Identifier: GPL-3.0-or-later
// Which calls are repeated when a gateway fails, and what a repeated payment proves. Internal to client.
#pragma once
#include <grpcpp/support/status.h>

#include <chrono>

#include "client/api/replies.h"
#include "rpcs/table.h"

namespace indoubt::client {

inline constexpr std::chrono::milliseconds failover_timeout{30'000};  // longer than the election of a new primary
inline constexpr std::chrono::milliseconds failover_pause{500};

enum class GatewayFailure : std::uint8_t { none, not_executed, outcome_unknown };
GatewayFailure gateway_failure(const grpc::Status& status);

// Whether the table of RPCs allows sending a request again although it may have taken effect.
inline bool repeatable(const rpcs::Policy* policy) { return policy && policy->retry == rpcs::Retry::safe; }

// The result of a payment after an attempt with an unknown outcome. That attempt can still commit at another coordinator, so a retry
// that fails does not prove that the payment was not made. It becomes an UNAVAILABLE error.
Result<SubmitReply> after_unknown_attempt(const Result<SubmitReply>& retry);

}  // namespace indoubt::client
