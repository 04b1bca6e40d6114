// SPDX-License-Identifier: GPL-3.0-or-later
// Relays calls from a standby gateway to the primary without decoding them. The primary checks the caller's token and permissions. Without
// a primary, calls are rejected, and the payments in them are counted. Thread-safe.
#pragma once
#include <grpcpp/channel.h>
#include <grpcpp/generic/async_generic_service.h>

#include <memory>
#include <mutex>
#include <string>

#include "service/grpc/access.h"
#include "service/host/gateway_role.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Relays one call to the server at `address`.
grpc::ServerGenericBidiReactor* relay_call(const grpc::GenericCallbackServerContext& context, const std::shared_ptr<grpc::Channel>& channel,
                                           std::string address);

class Forwarder {
  public:
    Forwarder(const Gate& gate, Host& host) : m_gate(gate), m_host(host) {}
    void follow(const GatewayRole& role);  // calls in progress stay with the previous primary
    grpc::ServerGenericBidiReactor* forward(grpc::GenericCallbackServerContext* context);

  private:
    const Gate& m_gate;
    Host& m_host;
    std::mutex m_mutex;
    std::string m_address;
    Text m_no_primary_cause;
    std::shared_ptr<grpc::Channel> m_channel;  // null if no primary is known
};

}  // namespace indoubt::operators
