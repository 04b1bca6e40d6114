// SPDX-License-Identifier: GPL-3.0-or-later
// Which calls are repeated when a gateway fails, and what a repeated payment proves. Internal to client.
#pragma once
#include <grpcpp/support/status.h>

#include <chrono>
#include <type_traits>

#include "client/api/operator_client.h"
#include "indoubt/v1/operator.pb.h"

namespace indoubt::client {

inline constexpr std::chrono::milliseconds failover_timeout{30'000};  // longer than the election of a new primary
inline constexpr std::chrono::milliseconds failover_pause{500};

enum class GatewayFailure : std::uint8_t { none, not_executed, outcome_unknown };
GatewayFailure gateway_failure(const grpc::Status& status);

// Whether a request may be sent again although it may have taken effect. That holds for queries, and for changes that the nodes recognize
// as retries. The keys of other changes, such as a node restart, are known only to the gateway that executed them.
template <class Request>
bool repeatable(const Request& request) {
    if constexpr (std::is_same_v<Request, v1::SubmitRequest>) return !request.payment().idempotency_key().empty();
    constexpr bool changes = requires { request.idempotency_key(); };
    return !changes || std::is_same_v<Request, v1::OrderRequest> || std::is_same_v<Request, v1::OpenAccountsRequest>;
}

// The result of a payment after an attempt with an unknown outcome. That attempt can still commit at another coordinator, so a retry
// that fails does not prove that the payment was not made. It becomes an UNAVAILABLE error.
Result<SubmitReply> after_unknown_attempt(const Result<SubmitReply>& retry);

}  // namespace indoubt::client
