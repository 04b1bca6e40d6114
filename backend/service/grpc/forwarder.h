// SPDX-License-Identifier: GPL-3.0-or-later
// Relays calls from a standby gateway to the primary without decoding them. The primary checks the caller's token and permissions.
// Thread-safe.
#pragma once
#include <grpcpp/channel.h>
#include <grpcpp/generic/async_generic_service.h>

#include <memory>
#include <mutex>
#include <string>

#include "service/grpc/access.h"
#include "service/host/gateway_role.h"

namespace indoubt::operators {

class Forwarder {
  public:
    explicit Forwarder(const Gate& gate) : m_gate(gate) {}
    void follow(const GatewayRole& role);  // calls in progress stay with the previous primary
    grpc::ServerGenericBidiReactor* forward(grpc::GenericCallbackServerContext* context);

  private:
    const Gate& m_gate;
    std::mutex m_mutex;
    std::string m_address;
    Text m_no_primary_cause;
    std::shared_ptr<grpc::Channel> m_channel;  // null if no primary is known
};

}  // namespace indoubt::operators
