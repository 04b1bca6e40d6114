// SPDX-License-Identifier: GPL-3.0-or-later
// A channel to a user's own gRPC service, whose certificates do not come from the cluster's CA.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "net/security/host_port.h"

namespace grpc {
class Channel;
}

namespace indoubt::transport {

struct ServiceTls {
    std::string ca_file;                     // if empty, the system's CAs are trusted
    std::string certificate_file, key_file;  // both or neither
};

// Like open_channel() for calls, but gRPC never repeats a call.
std::shared_ptr<grpc::Channel> open_service_channel(const security::HostPort& server, const std::optional<ServiceTls>& tls);

}  // namespace indoubt::transport
