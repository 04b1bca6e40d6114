// SPDX-License-Identifier: GPL-3.0-or-later
// What people say to each other about a payment: notes, claims, and who looked closely. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/actions/action_context.h"

namespace indoubt::operators {

// Written down under the name in `by`, and nothing else happens.
grpc::Status remark(const ActionContext& action_context, const v1::OrderRequest& request, const events::OperatorNote& by,
                    v1::OrderReply& reply);

}  // namespace indoubt::operators
