// SPDX-License-Identifier: GPL-3.0-or-later
// Conversions between base::Error and grpc::Status. The reason code travels in the status details as a google.rpc.Status with one
// google.rpc.ErrorInfo, which is the format that gRPC client libraries read. A second detail holds the ids of the message.
#pragma once
#include <grpcpp/support/status.h>

#include "base/result.h"

namespace indoubt::transport {

grpc::Status to_status(const base::Error& error);
// The reason is general if the status has no details, or none that this version knows.
base::Error to_error(const grpc::Status& status);

std::string error_info(const base::Error& error);  // a serialized google.rpc.ErrorInfo

}  // namespace indoubt::transport
