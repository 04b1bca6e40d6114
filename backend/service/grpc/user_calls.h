// SPDX-License-Identifier: GPL-3.0-or-later
// Who may do what, as clients ask and change it. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/people.pb.h"
#include "service/actions/action_context.h"

namespace indoubt::operators {

grpc::Status list_users(const ActionContext& action_context, const Caller& caller, v1::ListPeopleReply& reply);
// Written down first, with who and why.
grpc::Status change_users(const ActionContext& action_context, const Caller& caller, const v1::ChangePeopleRequest& request,
                          v1::ChangePeopleReply& reply);

}  // namespace indoubt::operators
