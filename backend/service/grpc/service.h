// SPDX-License-Identifier: GPL-3.0-or-later
// The gRPC server of OperatorService: token on every call, reflection and health, canonical errors. Any gRPC client may use it.
#pragma once
#include <grpcpp/server_builder.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "base/text.h"
#include "service/host/gateway_role.h"
#include "service/host/host.h"

namespace indoubt::transport {
class UnaryEntry;
}

namespace indoubt::operators {

class OperatorServer {
  public:
    // A gateway accepts `token` only for metrics, and its owner runs the host's history (gateway_server.h).
    struct Gateway {
        GatewayRole role;
        std::chrono::milliseconds settings_delay;  // the time that the other gateways normally need to load a change
    };

    // `builder` has been told where to listen (net/transport/channel.h). `where` names that place in errors.
    static Result<std::unique_ptr<OperatorServer>> start(Host& host, grpc::ServerBuilder& builder, const std::string& where, const std::string& token,
                                                         const std::optional<Gateway>& gateway = std::nullopt);
    ~OperatorServer();
    OperatorServer(const OperatorServer&) = delete;
    OperatorServer& operator=(const OperatorServer&) = delete;

    // Also serves the calls of `entry`, unless it is null, until stop().
    void attach(std::shared_ptr<transport::UnaryEntry> entry);
    // Where Prometheus may ask, with the same token or a user's (service/alerts/metrics_endpoint.h). The address, with the port that it has.
    Result<std::string> serve_metrics(const std::string& listen, const std::string& identity_file = {});
    // Why no alert rule is watched: their file is damaged. Empty: they are.
    Text rules_unreadable();
    // Serves the cluster over TLS if its owner has chosen that. The host must know its own address by now. Returns the problem, if any.
    Text resume_sharing();

    void follow(const GatewayRole& role);  // tells a standby where the primary is
    Result<> load_users();                 // reads the users file again, and ends the streams of revoked tokens
    void reload_subscriptions();

    // Ends every stream, lets running calls answer for `deadline_ms`, then cuts them off. Callbacks that still arrive are ignored.
    void stop(int deadline_ms = 300);

  private:
    OperatorServer();
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace indoubt::operators
