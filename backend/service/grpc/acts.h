// SPDX-License-Identifier: GPL-3.0-or-later
// The mutating calls of OperatorService but payments and orders about them (order_call.h). On a worker: they wait for nodes and disks. Each fills its coverage with
// the nodes it concerned. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/operator.pb.h"
#include "service/host/host.h"

namespace indoubt::operators {

grpc::Status open_accounts(Host& host, const v1::OpenAccountsRequest& request, v1::OpenAccountsReply& reply);
// `from_ns`: when this process began.
grpc::Status set_account(Host& host, const v1::SetAccountRequest& request, v1::SetAccountReply& reply, std::int64_t from_ns = 0);
grpc::Status control_node(Host& host, const v1::ControlNodeRequest& request, v1::ControlNodeReply& reply);
grpc::Status add_fault(Host& host, const v1::AddFaultRequest& request, v1::AddFaultReply& reply);
grpc::Status clear_faults(Host& host, const v1::ClearFaultsRequest& request, v1::ClearFaultsReply& reply);

}  // namespace indoubt::operators
