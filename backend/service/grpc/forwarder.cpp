// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/forwarder.h"

#include <grpcpp/client_context.h>
#include <grpcpp/generic/generic_stub.h>

#include <algorithm>
#include <utility>

#include "base/reason_code.h"
#include "net/security/token.h"
#include "net/transport/channel.h"
#include "net/transport/status.h"
#include "service/grpc/reactors.h"

namespace indoubt::operators {
namespace {

constexpr const char* forwarded_header = "indoubt-forwarded";

// The service adds details to its own errors. These codes without details mean that the connection or the primary's server has ended.
bool is_broken_forward(const grpc::Status& status) {
    const grpc::StatusCode code = status.error_code();
    return status.error_details().empty() && (code == grpc::UNAVAILABLE || code == grpc::CANCELLED || code == grpc::UNKNOWN);
}

// On the wire, every kind of call is a pair of streams. Each direction has one message in flight, which preserves flow control.
class ForwardedCall final : public grpc::ServerGenericBidiReactor {
  public:
    ForwardedCall(const grpc::GenericCallbackServerContext& caller, const std::shared_ptr<grpc::Channel>& channel, std::string address)
        : m_address(std::move(address)), m_method(caller.method()), m_context(grpc::ClientContext::FromCallbackServerContext(caller)) {
        const std::string header(security::token_header);
        if (const auto token = caller.client_metadata().find(header); token != caller.client_metadata().end()) {
            // gRPC aborts the process when it is asked to send a value that is not printable ASCII.
            std::string value(token->second.data(), token->second.size());
            std::ranges::replace_if(
                value, [](char c) { return c < ' ' || c > '~'; }, '?');
            m_context->AddMetadata(header, value);
        }
        m_context->AddMetadata(forwarded_header, "1");
        grpc::GenericStub(channel).PrepareBidiStreamingCall(m_context.get(), m_method, {}, &m_primary);
        StartRead(&m_request);
        m_primary.AddHold();  // until end_replies()
        m_primary.StartRead(&m_reply);
        m_primary.StartCall();
    }
    void OnReadDone(bool ok) override {
        const std::lock_guard lock(m_mutex);
        if (m_replies_ended) return;
        if (ok)
            m_primary.StartWrite(&m_request);
        else
            m_primary.StartWritesDone();
    }
    void OnWriteDone(bool ok) override {
        if (ok) return m_primary.StartRead(&m_reply);
        m_context->TryCancel();
        end_replies();
    }
    void OnCancel() override { m_context->TryCancel(); }
    void OnDone() override { delete this; }

  private:
    class Primary final : public grpc::ClientBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer> {
      public:
        explicit Primary(ForwardedCall& call) : m_call(call) {}
        void OnWriteDone(bool ok) override {
            if (ok) m_call.StartRead(&m_call.m_request);
        }
        void OnReadDone(bool ok) override {
            if (ok)
                m_call.StartWrite(&m_call.m_reply);
            else
                m_call.end_replies();
        }
        void OnDone(const grpc::Status& status) override {
            if (!is_broken_forward(status)) return m_call.Finish(status);
            m_call.Finish(
                transport::to_status(base::unavailable(msg("the primary gateway at %1 did not respond, so it is unknown whether the "
                                                           "request took effect; repeat the request to get its result",
                                                           m_call.m_address),
                                                       base::ReasonCode::primary_lost)));
        }

      private:
        ForwardedCall& m_call;
    };

    void end_replies() {
        {
            const std::lock_guard lock(m_mutex);
            m_replies_ended = true;
        }
        m_primary.RemoveHold();
    }

    const std::string m_address, m_method;
    const std::unique_ptr<grpc::ClientContext> m_context;  // inherits the caller's deadline
    Primary m_primary{*this};
    grpc::ByteBuffer m_request, m_reply;
    std::mutex m_mutex;
    bool m_replies_ended = false;  // no operation may be started on m_primary any more
};

}  // namespace

void Forwarder::follow(const GatewayRole& role) {
    const std::lock_guard lock(m_mutex);
    m_no_primary_cause = role.no_primary_cause.empty() ? msg("none has been elected yet") : role.no_primary_cause;
    if (role.primary_address == m_address) return;
    m_address = role.primary_address;
    m_channel = m_address.empty()
                    ? nullptr
                    : transport::open_channel(m_address, transport::Use::calls, security::TlsTarget{role.tls, role.gateway_name});
}

grpc::ServerGenericBidiReactor* Forwarder::forward(grpc::GenericCallbackServerContext* context) {
    using Rejected = Refused<grpc::ServerGenericBidiReactor>;
    std::unique_lock lock(m_mutex);
    const auto channel = m_channel;
    std::string address = m_address;
    Text cause = m_no_primary_cause;
    lock.unlock();
    // Two gateways can each take the other for the primary, so a call is forwarded only once.
    if (context->client_metadata().contains(forwarded_header))
        cause = msg("a failover is in progress");
    else if (channel)
        return new ForwardedCall(*context, channel, std::move(address));
    if (const Admission admitted = m_gate.admit(*context); !admitted.status.ok()) return new Rejected(admitted.status);
    return new Rejected(transport::to_status(
        base::unavailable(msg("the request was rejected because there is no primary gateway: %1", cause), base::ReasonCode::no_primary)));
}

}  // namespace indoubt::operators
