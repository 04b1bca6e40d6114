// SPDX-License-Identifier: GPL-3.0-or-later
// The gRPC options that plain and TLS connections share. Internal to transport.
#pragma once
#include "net/transport/channel.h"

namespace indoubt::transport {

grpc::ChannelArguments channel_arguments(Use use);
void add_server_arguments(grpc::ServerBuilder& builder);

}  // namespace indoubt::transport
