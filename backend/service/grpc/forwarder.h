// SPDX-License-Identifier: GPL-3.0-or-later
// Relays calls from a standby gateway to the primary without decoding them. The primary checks the caller's token and permissions.
// Thread-safe.
#pragma once
#include <google/protobuf/descriptor.h>
#include <grpcpp/channel.h>
#include <grpcpp/generic/async_generic_service.h>

#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "service/grpc/access.h"
#include "service/host/gateway_role.h"

namespace indoubt::operators {

const google::protobuf::ServiceDescriptor& operator_service_descriptor();
// Whether only the primary serves this method. That is the case unless it is known to be a read of mirrored state.
bool needs_primary(const google::protobuf::MethodDescriptor& method);
// The same for a path such as "/indoubt.v1.OperatorService/Submit". False for other services and unknown methods.
bool needs_primary(std::string_view path);

class Forwarder final : public grpc::CallbackGenericService {
  public:
    explicit Forwarder(const Gate& gate) : m_gate(gate) {}
    void follow(const GatewayRole& role);  // calls in progress stay with the previous primary
    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override;

  private:
    const Gate& m_gate;
    std::mutex m_mutex;
    std::string m_address;
    Text m_no_primary_cause;
    std::shared_ptr<grpc::Channel> m_channel;  // null if no primary is known
};

}  // namespace indoubt::operators
