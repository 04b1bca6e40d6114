// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/forwarder.h"

#include <grpcpp/client_context.h>
#include <grpcpp/generic/generic_stub.h>
#include <array>
#include <functional>

#include <grpcpp/impl/codegen/proto_utils.h>
#include <algorithm>
#include <utility>

#include "base/reason_code.h"
#include "net/security/token.h"
#include "net/transport/channel.h"
#include "net/transport/status.h"
#include "service/convert/application_fields.h"
#include "service/grpc/access.h"
#include "service/grpc/reactors.h"
#include "service/grpc/rejected_calls.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

// The service adds details to its own errors. These codes without details mean that the connection or the primary's server has ended.
bool is_broken_forward(const grpc::Status& status) {
    const grpc::StatusCode code = status.error_code();
    return status.error_details().empty() && (code == grpc::UNAVAILABLE || code == grpc::CANCELLED || code == grpc::UNKNOWN);
}

// On the wire, every kind of call is a pair of streams. Each direction has one message in flight, which preserves flow control.
class ForwardedCall final : public grpc::ServerGenericBidiReactor {
  public:
    ForwardedCall(const grpc::GenericCallbackServerContext& caller, const std::shared_ptr<grpc::Channel>& channel, std::string address,
                  std::function<void()> lost = {}, std::function<grpc::Status(const base::Error&)> status_of = transport::to_status)
        : m_address(std::move(address)),
          m_method(caller.method()),
          m_lost(std::move(lost)),
          m_status_of(std::move(status_of)),
          m_context(grpc::ClientContext::FromCallbackServerContext(caller)) {
        const std::string header(security::token_header);
        if (const auto token = caller.client_metadata().find(header); token != caller.client_metadata().end()) {
            // gRPC aborts the process when it is asked to send a value that is not printable ASCII.
            std::string value(token->second.data(), token->second.size());
            std::ranges::replace_if(
                value, [](char c) { return c < ' ' || c > '~'; }, '?');
            m_context->AddMetadata(header, value);
        }
        if (const std::string trace = traceparent_of(caller); !trace.empty()) m_context->AddMetadata(events::traceparent_header, trace);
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
            if (m_call.m_lost) m_call.m_lost();
            m_call.Finish(
                m_call.m_status_of(base::unavailable(msg("the primary gateway at %1 did not respond, so it is unknown whether the "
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
    const std::function<void()> m_lost;                                 // called if the primary does not respond
    const std::function<grpc::Status(const base::Error&)> m_status_of;  // for the error in that case
    const std::unique_ptr<grpc::ClientContext> m_context;               // inherits the caller's deadline
    Primary m_primary{*this};
    grpc::ByteBuffer m_request, m_reply;
    std::mutex m_mutex;
    bool m_replies_ended = false;  // no operation may be started on m_primary any more
};

// Rejects a Submit call, or a Pay stream at its first message.
template <class Request>
class RejectedPayments final : public grpc::ServerGenericBidiReactor {
  public:
    RejectedPayments(const Gate& gate, Host& host, const grpc::GenericCallbackServerContext& context, grpc::Status status)
        : m_gate(gate), m_host(host), m_context(context), m_status(std::move(status)) {
        StartRead(&m_bytes);
    }
    void OnReadDone(bool ok) override {
        Request request;
        if (!ok || !grpc::SerializationTraits<Request>::Deserialize(&m_bytes, &request).ok()) return Finish(m_status);
        const Admission admitted = m_gate.admit(m_context, request);
        count_rejected_call(m_host.requests(), request, admitted.status.ok() ? m_status : admitted.status);
        if (!admitted.status.ok()) return Finish(admitted.status);
        if constexpr (std::is_same_v<Request, v1::PayRequest>)
            for (const v1::PayItem& item : request.items()) count(item.payment(), admitted.caller);
        else
            count(request.payment(), admitted.caller);
        Finish(m_status);
    }
    void OnDone() override { delete this; }

  private:
    // As at the primary, an invalid request does not count.
    void count(const v1::Payment& given, const Caller& caller) {
        auto payment = wire::decode_payment(given.SerializeAsString());
        if (!payment) return;
        PaymentRequest request{.payment = std::move(payment).value(), .has_amount = given.has_amount()};
        if (!caller.owner) request.user = caller.person.name;
        if (caller.application && !sign_for_application(request, *caller.application, m_host.machine_ns())) return;
        if (validate_and_sign(request, &m_gate.users()))
            m_host.count_rejected(std::make_shared<const events::Payment>(std::move(request.payment)), msg("there was no primary gateway"));
    }

    const Gate& m_gate;
    Host& m_host;
    const grpc::GenericCallbackServerContext& m_context;
    const grpc::Status m_status;
    grpc::ByteBuffer m_bytes;
};

}  // namespace

grpc::ServerGenericBidiReactor* relay_call(const grpc::GenericCallbackServerContext& context, const std::shared_ptr<grpc::Channel>& channel,
                                           std::string address) {
    return new ForwardedCall(context, channel, std::move(address));
}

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
    // The messages are not decoded, so a call counts as one request. The primary itself counts a call that its client has cancelled.
    const auto count_unanswered = [this, context] {
        const auto is_called = [context](const char* method) { return context->method().ends_with(method); };
        if (std::ranges::any_of(std::array{"/Submit", "/Pay", "/Enqueue"}, is_called) && !context->IsCancelled() &&
            m_gate.identify(*context).status.ok())
            m_host.requests().failed(rejected_request(base::ErrorCode::unavailable));
    };
    const auto status_of = [this, context](const base::Error& error) {
        return transport::to_status(m_gate.identify(*context).caller.application ? error_for_application(error) : error);
    };
    // Two gateways can each take the other for the primary, so a call is forwarded only once.
    if (context->client_metadata().contains(forwarded_header))
        cause = msg("a failover is in progress");
    else if (channel)
        return new ForwardedCall(*context, channel, std::move(address), count_unanswered, status_of);
    const bool submits = context->method().ends_with("/Submit");  // RejectedPayments admits it with its request.
    if (const Admission admitted = submits ? m_gate.identify(*context) : m_gate.admit(*context); !admitted.status.ok())
        return new Rejected(admitted.status);
    const grpc::Status status = status_of(
        base::unavailable(msg("the request was rejected because there is no primary gateway: %1", cause), base::ReasonCode::no_primary));
    if (submits) return new RejectedPayments<v1::SubmitRequest>(m_gate, m_host, *context, status);
    if (context->method().ends_with("/Pay")) return new RejectedPayments<v1::PayRequest>(m_gate, m_host, *context, status);
    count_unanswered();
    return new Rejected(status);
}

}  // namespace indoubt::operators
