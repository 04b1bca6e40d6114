// SPDX-License-Identifier: GPL-3.0-or-later
// Payments that wait for their day: which there are, and the end of their waiting on a person's order. On a worker. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

grpc::Status list_scheduled(Host& host, const v1::ListParkedRequest& request, v1::ListParkedReply& reply);
Result<> withdraw_scheduled(Host& host, const v1::WithdrawParkedRequest& request, v1::WithdrawParkedReply& reply);

}  // namespace indoubt::operators
