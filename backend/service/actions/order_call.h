// SPDX-License-Identifier: GPL-3.0-or-later
// An order of a person about one payment: told to nodes, written down, or first approved by a second person. On a worker, for it waits for
// nodes and disks. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/actions/action_context.h"

namespace indoubt::operators {

// `caller` may give orders; what a forced outcome needs beyond that is judged here.
grpc::Status order(const ActionContext& action_context, const Caller& caller, const v1::OrderRequest& request, v1::OrderReply& reply);

}  // namespace indoubt::operators
