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

base::Error lost_primary(const std::string& address) {
    return base::unavailable(msg("the primary gateway at %1 did not respond, so it is unknown whether the "
                                 "request took effect; repeat it with the same idempotency key to get its result",
                                 address),
                             base::ReasonCode::primary_lost);
}

void pass_on(const CallHeaders& headers, grpc::ClientContext& context) {
    if (std::optional<std::string> token = headers.authorization) {
        // gRPC aborts the process when it is asked to send a value that is not printable ASCII.
        std::ranges::replace_if(
            *token, [](char c) { return c < ' ' || c > '~'; }, '?');
        context.AddMetadata(std::string(security::token_header), *token);
    }
    if (const std::string trace = events::parse_traceparent(headers.traceparent); !trace.empty())
        context.AddMetadata(events::traceparent_header, trace);
    context.AddMetadata(forwarded_header, "1");
    if (headers.delayed) context.AddMetadata(delayed_header, "1");
}

// On the wire, every kind of call is a pair of streams. Each direction has one message in flight, which preserves flow control.
class ForwardedCall final : public grpc::ServerGenericBidiReactor {
  public:
    ForwardedCall(const grpc::GenericCallbackServerContext& caller, const std::shared_ptr<grpc::Channel>& channel,
                  std::function<grpc::Status()> lost)
        : m_method(caller.method()), m_lost(std::move(lost)), m_context(grpc::ClientContext::FromCallbackServerContext(caller)) {
        pass_on(headers_of(caller), *m_context);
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
        void OnDone(const grpc::Status& status) override { m_call.Finish(is_broken_forward(status) ? m_call.m_lost() : status); }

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

    const std::string m_method;
    const std::function<grpc::Status()> m_lost;            // called if the primary does not respond
    const std::unique_ptr<grpc::ClientContext> m_context;  // inherits the caller's deadline
    Primary m_primary{*this};
    grpc::ByteBuffer m_request, m_reply;
    std::mutex m_mutex;
    bool m_replies_ended = false;  // no operation may be started on m_primary any more
};

// Counts the payments of a SubmitRequest or a PayRequest, and returns its status. As at the primary, an invalid payment does not count.
template <class Request>
grpc::Status reject_payments(const Gate& gate, Host& host, const CallHeaders& headers, const Request& message, const grpc::Status& status) {
    const Admission admitted = gate.admit(headers, message);
    count_rejected_call(host.requests(), message, admitted.status.ok() ? status : admitted.status);
    if (!admitted.status.ok()) return admitted.status;
    const auto count = [&, &caller = admitted.caller](const v1::Payment& given) {
        auto payment = wire::decode_payment(given.SerializeAsString());
        if (!payment) return;
        PaymentRequest request{.payment = std::move(payment).value(), .has_amount = given.has_amount()};
        if (!caller.owner) request.user = caller.person.name;
        if (caller.application && !sign_for_application(request, *caller.application, host.machine_ns())) return;
        if (validate_and_sign(request, &gate.users()))
            host.count_rejected(std::make_shared<const events::Payment>(std::move(request.payment)), msg("there was no primary gateway"));
    };
    if constexpr (std::is_same_v<Request, v1::PayRequest>)
        for (const v1::PayItem& item : message.items()) count(item.payment());
    else
        count(message.payment());
    return status;
}

// Rejects a Pay stream at its first message.
class RejectedPayStream final : public grpc::ServerGenericBidiReactor {
  public:
    RejectedPayStream(const Gate& gate, Host& host, CallHeaders headers, grpc::Status status)
        : m_gate(gate), m_host(host), m_headers(std::move(headers)), m_status(std::move(status)) {
        StartRead(&m_bytes);
    }
    void OnReadDone(bool ok) override {
        v1::PayRequest request;
        const bool decoded = ok && grpc::SerializationTraits<v1::PayRequest>::Deserialize(&m_bytes, &request).ok();
        Finish(decoded ? reject_payments(m_gate, m_host, m_headers, request, m_status) : m_status);
    }
    void OnDone() override { delete this; }

  private:
    const Gate& m_gate;
    Host& m_host;
    const CallHeaders m_headers;
    const grpc::Status m_status;
    grpc::ByteBuffer m_bytes;
};

}  // namespace

grpc::ServerGenericBidiReactor* relay_call(const grpc::GenericCallbackServerContext& context, const std::shared_ptr<grpc::Channel>& channel,
                                           std::string address) {
    return new ForwardedCall(context, channel, [address = std::move(address)] { return transport::to_status(lost_primary(address)); });
}

bool is_inconclusive(transport::UnaryCall& call, const grpc::Status& status) {
    const auto* reply = call.has_lost_attempt() ? dynamic_cast<const v1::SubmitReply*>(&call.reply()) : nullptr;
    return reply && (!status.ok() || reply->outcome() == v1::OUTCOME_ABORT);
}

base::Error lost_attempt() {
    return base::unavailable(
        msg("a restart has interrupted the request, so it is unknown whether it took effect; repeat it to get its result"),
        base::ReasonCode::primary_lost);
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

Forwarder::Primary Forwarder::primary_for(const CallHeaders& headers) {
    const std::lock_guard lock(m_mutex);
    // Two gateways can each take the other for the primary, so a call is forwarded only once.
    if (m_channel && !headers.forwarded) return {m_channel, lost_primary(m_address)};
    const Text cause = headers.forwarded ? msg("a failover is in progress") : m_no_primary_cause;
    return {nullptr, base::unavailable(msg("the request was rejected because there is no primary gateway: %1", cause),
                                       base::ReasonCode::no_primary)};
}

grpc::Status Forwarder::status_for(const CallHeaders& headers, const base::Error& error) const {
    return transport::to_status(m_gate.identify(headers).caller.application ? error_for_application(error) : error);
}

// A call counts as one request, however many payments it has. The primary itself counts a call that its client has cancelled.
grpc::Status Forwarder::unanswered(const std::string& path, const CallHeaders& headers, bool cancelled, const base::Error& error) {
    const auto is_called = [&path](const char* method) { return path.ends_with(method); };
    if (std::ranges::any_of(std::array{"/Submit", "/Pay", "/Enqueue"}, is_called) && !cancelled && m_gate.identify(headers).status.ok())
        m_host.requests().failed(rejected_request(base::ErrorCode::unavailable));
    return status_for(headers, error);
}

// Its idempotency key makes it safe to repeat a Submit whose answer was lost.
bool Forwarder::wait(const Attempt& failed) {
    constexpr std::chrono::seconds wait_max{10};
    transport::UnaryCall& call = *failed.call;
    if (call.method().name() != "Submit" || call.cancelled() || call.headers().forwarded || !m_gate.identify(call.headers()).status.ok())
        return false;
    const bool is_worthwhile = m_host.expects_primary() && m_host.clock().now() - failed.since < wait_max;
    std::unique_lock lock(m_mutex);
    if (m_stopping) {
        lock.unlock();  // The service may be destroyed as soon as its last call has left.
        return call.hand_back();
    }
    if (!is_worthwhile) return false;
    call.note_delay();
    m_waiting.push_back(failed);
    m_task.wake(std::chrono::milliseconds(50));
    return true;
}

void Forwarder::attempt_waiting() {
    std::unique_lock lock(m_mutex);
    const auto waiting = std::exchange(m_waiting, {});
    lock.unlock();
    for (const Attempt& one : waiting) attempt(one);
}

void Forwarder::stop_waiting() {
    {
        const std::lock_guard lock(m_mutex);
        m_stopping = true;
    }
    m_task.stop();
    attempt_waiting();
}

void Forwarder::attempt(Attempt next) {
    using google::protobuf::Message;
    const UnaryCallPtr call = next.call;
    const CallHeaders& headers = call->headers();
    const std::string path = "/" + call->method().service()->full_name() + "/" + call->method().name();
    const Primary primary = primary_for(headers);
    if (!primary.channel) {
        if (wait(next)) return;
        if (call->has_lost_attempt()) return call->finish(unanswered(path, headers, call->cancelled(), lost_attempt()));
        const bool is_repeated = headers.forwarded && m_host.expects_primary();  // by the standby that has sent it
        if (const auto* submit = dynamic_cast<const v1::SubmitRequest*>(&call->request()); submit && !is_repeated)
            return call->finish(reject_payments(m_gate, m_host, headers, *submit, status_for(headers, primary.error)));
        if (const grpc::Status admitted = m_gate.admit(headers).status; !admitted.ok()) return call->finish(admitted);
        return call->finish(unanswered(path, headers, call->cancelled() || is_repeated, primary.error));
    }
    auto context = std::make_shared<grpc::ClientContext>();
    context->set_deadline(call->deadline());
    pass_on(headers, *context);
    call->on_cancel([running = std::weak_ptr(context)] {
        if (const auto forwarded = running.lock()) forwarded->TryCancel();
    });
    auto answered = [this, last = std::move(next), path, context, error = primary.error](const grpc::Status& status) mutable {
        context.reset();  // It holds the channel, which must not outlive the service.
        transport::UnaryCall& caller = *last.call;
        const bool is_lost = is_broken_forward(status);
        if (is_lost) caller.note_lost_attempt();
        if ((is_lost || (!status.ok() && transport::to_error(status).reason == base::ReasonCode::no_primary)) && wait(last)) return;
        if (is_lost) return caller.finish(unanswered(path, caller.headers(), caller.cancelled(), error));
        caller.finish(is_inconclusive(caller, status) ? transport::to_status(lost_attempt()) : status);
    };
    grpc::TemplatedGenericStub<Message, Message>(primary.channel)
        .UnaryCall(context.get(), path, {}, &call->request(), &call->reply(), std::move(answered));
}

grpc::ServerGenericBidiReactor* Forwarder::forward(grpc::GenericCallbackServerContext* context) {
    using Rejected = Refused<grpc::ServerGenericBidiReactor>;
    const CallHeaders headers = headers_of(*context);
    const Primary primary = primary_for(headers);
    const auto fail = [this, context, headers, error = primary.error] {
        return unanswered(context->method(), headers, context->IsCancelled(), error);
    };
    if (primary.channel) return new ForwardedCall(*context, primary.channel, fail);
    if (const Admission admitted = m_gate.admit(headers); !admitted.status.ok()) return new Rejected(admitted.status);
    if (context->method().ends_with("/Pay")) return new RejectedPayStream(m_gate, m_host, headers, status_for(headers, primary.error));
    return new Rejected(fail());
}

}  // namespace indoubt::operators
