// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the payment requests in a call that is rejected as a whole.
#pragma once
#include <google/protobuf/message.h>
#include <grpcpp/support/status.h>

#include "indoubt/v1/event.pb.h"
#include "service/host/request_counter.h"

namespace indoubt::operators {

// It ignores a successful status, a caller who is not authenticated, and a request that submits no payment.
void count_rejected_call(RequestCounter& counter, const google::protobuf::Message& request, const grpc::Status& status);

base::Amount requested_amount(const v1::Payment& payment);  // empty if it is invalid

}  // namespace indoubt::operators
