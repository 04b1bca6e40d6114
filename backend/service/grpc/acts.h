// SPDX-License-Identifier: GPL-3.0-or-later
// The RPCs for operator actions. Each converts its request, calls service/actions, and fills in its reply with the coverage of the nodes
// concerned. They block, so they run on a worker.
#pragma once
#include "indoubt/v1/operator.pb.h"
#include "indoubt/v1/people.pb.h"
#include "service/actions/action_pipeline.h"
#include "service/payments/admission.h"

namespace indoubt::operators {

Result<> order(Host& host, ActionPipeline& pipeline, const Caller& caller, const v1::OrderRequest& request, v1::OrderReply& reply);
Result<> open_accounts(Host& host, const std::string& claimed_actor, const v1::OpenAccountsRequest& request, v1::OpenAccountsReply& reply);
// `from_ns`: when this process began.
Result<> set_account(Host& host, PaymentAdmission& admission, const v1::SetAccountRequest& request, v1::SetAccountReply& reply);
Result<> apply_cluster(Host& host, const v1::ApplyClusterRequest& request, v1::ApplyClusterReply& reply);
Result<> control_node(Host& host, const v1::ControlNodeRequest& request, v1::ControlNodeReply& reply);
Result<> add_fault(Host& host, const v1::AddFaultRequest& request, v1::AddFaultReply& reply);
Result<> clear_faults(Host& host, const v1::ClearFaultsRequest& request, v1::ClearFaultsReply& reply);
Result<> change_users(Host& host, Users& users, const v1::ChangePeopleRequest& request, v1::ChangePeopleReply& reply);

}  // namespace indoubt::operators
