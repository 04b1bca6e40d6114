// SPDX-License-Identifier: GPL-3.0-or-later
// Who did what, when and why, over the whole history. On a worker of its own. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

grpc::Status list_orders(Host& host, const v1::ListOrdersRequest& request, v1::ListOrdersReply& reply);

}  // namespace indoubt::operators
