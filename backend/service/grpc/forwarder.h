// SPDX-License-Identifier: GPL-3.0-or-later
// Relays calls from a standby gateway to the primary, which checks the caller's token and permissions. Streams are not decoded. Without a
// primary, calls are rejected, and the payments in them are counted. During an orderly restart, a Submit waits for the next primary
// instead. Thread-safe.
#pragma once
#include <grpcpp/channel.h>
#include <grpcpp/generic/async_generic_service.h>

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/periodic_task.h"
#include "service/grpc/access.h"
#include "service/host/gateway_role.h"
#include "service/host/host.h"

namespace indoubt::operators {

// Relays one call to the server at `address`.
grpc::ServerGenericBidiReactor* relay_call(const grpc::GenericCallbackServerContext& context, const std::shared_ptr<grpc::Channel>& channel,
                                           std::string address);

// Whether a repeated Submit was rejected or aborted, while its earlier attempt may still commit. Its caller gets lost_attempt() instead.
bool is_inconclusive(transport::UnaryCall& call, const grpc::Status& status);
base::Error lost_attempt();

class Forwarder {
  public:
    Forwarder(const Gate& gate, Host& host) : m_gate(gate), m_host(host) {}
    void follow(const GatewayRole& role);  // calls in progress stay with the previous primary
    void forward(const UnaryCallPtr& call) { attempt({call, m_host.clock().now()}); }
    void stop_waiting();                                                                   // before the service stops
    grpc::ServerGenericBidiReactor* forward(grpc::GenericCallbackServerContext* context);  // a stream

  private:
    struct Primary {
        std::shared_ptr<grpc::Channel> channel;  // null: the call is rejected
        base::Error error;                       // for that rejection, or else for the case that the primary does not respond
    };
    struct Attempt {
        UnaryCallPtr call;
        base::Clock::Time since;
    };
    void attempt(Attempt next);
    bool wait(const Attempt& failed);  // false: the caller must finish it
    void attempt_waiting();
    Primary primary_for(const CallHeaders& headers);
    grpc::Status status_for(const CallHeaders& headers, const base::Error& error) const;
    grpc::Status unanswered(const std::string& path, const CallHeaders& headers, bool cancelled, const base::Error& error);

    const Gate& m_gate;
    Host& m_host;
    std::mutex m_mutex;
    std::string m_address;
    Text m_no_primary_cause;
    std::shared_ptr<grpc::Channel> m_channel;  // null if no primary is known
    std::vector<Attempt> m_waiting;
    bool m_stopping = false;
    base::PeriodicTask m_task{m_host.clock(), "forwarder", base::PeriodicTask::on_request, [this] { attempt_waiting(); }};
};

}  // namespace indoubt::operators
