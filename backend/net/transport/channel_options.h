// SPDX-License-Identifier: GPL-3.0-or-later
// The gRPC options that plain and TLS connections share.
#pragma once
#include "net/transport/channel.h"

namespace indoubt::transport {

grpc::ChannelArguments channel_arguments(Use use);
// As in channel.h, for a caller that has added to channel_arguments().
std::shared_ptr<grpc::Channel> open_channel(const std::string& address, grpc::ChannelArguments arguments);
std::shared_ptr<grpc::Channel> open_channel(const std::string& address, Use use, const security::TlsTarget& tls,
                                            grpc::ChannelArguments arguments);
void add_server_arguments(grpc::ServerBuilder& builder);

}  // namespace indoubt::transport
