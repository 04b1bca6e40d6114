// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of OperatorService about payment types and what continues what. On a worker. Internal to operator.
#pragma once
#include <grpcpp/support/status.h>

#include "indoubt/v1/types.pb.h"
#include "service/payments/type_registry.h"

namespace indoubt::operators {

grpc::Status list_types(Host& host, TypeRegistry& type_registry, const v1::ListTypesRequest& request, v1::ListTypesReply& reply);
grpc::Status load_types(Host& host, TypeRegistry& type_registry, const v1::LoadTypesRequest& request, v1::LoadTypesReply& reply);
grpc::Status get_follow_ups(Host& host, TypeRegistry& type_registry, const v1::GetFollowUpsRequest& request, v1::GetFollowUpsReply& reply);

}  // namespace indoubt::operators
