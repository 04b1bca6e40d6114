// SPDX-License-Identifier: GPL-3.0-or-later
// Receives the gRPC calls of a unary method as transport::UnaryCall.
#pragma once
#include <grpcpp/impl/rpc_service_method.h>

#include "net/transport/unary_call.h"

namespace indoubt::operators {

// For grpc::Service::MarkMethodRawCallback(), which takes ownership. If it `batches`, calls pass through a CallBatcher.
grpc::internal::MethodHandler* make_unary_handler(const google::protobuf::MethodDescriptor& method, transport::UnaryEntry::Serve serve,
                                                  bool batches);

}  // namespace indoubt::operators
