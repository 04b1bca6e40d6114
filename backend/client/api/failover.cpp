// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/failover.h"

#include "base/reason_code.h"
#include "net/transport/status.h"

namespace indoubt::client {

GatewayFailure gateway_failure(const grpc::Status& status) {
    if (!status.error_details().empty()) {  // The status comes from a gateway, and not from gRPC or a proxy.
        const base::ReasonCode reason = transport::to_error(status).reason;
        if (reason == base::ReasonCode::no_primary) return GatewayFailure::not_executed;
        return reason == base::ReasonCode::primary_lost ? GatewayFailure::outcome_unknown : GatewayFailure::none;
    }
    switch (status.error_code()) {
        case grpc::StatusCode::UNAVAILABLE:
        case grpc::StatusCode::CANCELLED:
        case grpc::StatusCode::UNKNOWN:
        case grpc::StatusCode::DEADLINE_EXCEEDED:
        case grpc::StatusCode::INTERNAL:  // nginx resets a stream in this way when its gateway dies.
            return GatewayFailure::outcome_unknown;
        default:
            return GatewayFailure::none;
    }
}

Result<SubmitReply> after_unknown_attempt(const Result<SubmitReply>& retry) {
    if (retry && retry->outcome != events::Outcome::abort) return retry;
    const Text cause = !retry ? retry.error().message : retry->text.empty() ? base::term(events::word(retry->refusal)) : retry->text;
    return base::unavailable(msg("the outcome is unknown because the payment was interrupted, and its last attempt failed: %1", cause));
}

}  // namespace indoubt::client
