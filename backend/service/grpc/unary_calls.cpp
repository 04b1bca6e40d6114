// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/unary_calls.h"

#include <grpcpp/impl/codegen/proto_utils.h>

#include <algorithm>
#include <memory>

#include "base/check.h"
#include "indoubt/v1/settlement.pb.h"
#include "service/convert/application_fields.h"
#include "service/convert/attempts.h"
#include "service/grpc/rejected_calls.h"

namespace indoubt::operators {

// On the wire, a unary call is a stream with one message in each direction.
class UnaryCalls::Reactor final : public grpc::ServerGenericBidiReactor {
  public:
    Reactor(Components& components, const Route& route, const google::protobuf::MethodDescriptor& method,
            grpc::CallbackServerContext& context)
        : m_components(components),
          m_route(route),
          m_context(context),
          m_request(empty_message(method.input_type())),
          m_reply(empty_message(method.output_type())) {
        StartRead(&m_bytes);
    }
    void OnReadDone(bool ok) override {
        if (!ok || !Codec::Deserialize(&m_bytes, m_request.get()).ok())
            return Finish({grpc::StatusCode::UNIMPLEMENTED, ""});  // as gRPC's own handlers answer
        Admission admitted = m_components.gate.admit(m_context, *m_request);
        count_rejected_call(m_components.host.requests(), *m_request, admitted.status);
        if (!admitted.status.ok()) return Finish(admitted.status);
        m_slot = std::move(admitted.slot);
        if (!m_route.worker->run([this, caller = std::move(admitted.caller)] { answer(run(caller)); }))
            Finish(to_status(cluster_stopping()));
    }
    void OnDone() override { delete this; }

  private:
    using Codec = grpc::SerializationTraits<Message>;

    static Message* empty_message(const google::protobuf::Descriptor* type) {
        return google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New();
    }
    grpc::Status run(const Caller& caller) {
        m_components.host.import_changes();
        if (m_context.IsCancelled()) return {grpc::StatusCode::CANCELLED, "the call was cancelled before it began"};
        if (const Text gone = m_components.users.why_gone(caller); !gone.empty())
            return to_status({base::ErrorCode::unauthenticated, gone});
        const Call call{caller, [this] { return m_context.IsCancelled(); }};
        if (!caller.application) return m_route.run(*m_request, *m_reply, call);
        INDOUBT_CHECK(m_route.run_for_application != nullptr, "a method that applications may call has a handler for them");
        const Result<> done = m_route.run_for_application(*m_request, *m_reply, call);
        keep_application_fields(*m_reply);
        return done ? grpc::Status::OK : to_status(error_for_application(done.error()));
    }
    void answer(const grpc::Status& status) {
        m_slot.reset();
        count_rejected_call(m_components.host.requests(), *m_request, status);
        bool owned = false;
        const grpc::Status encoded = status.ok() ? Codec::Serialize(*m_reply, &m_bytes, &owned) : status;
        if (encoded.ok())
            StartWriteAndFinish(&m_bytes, {}, encoded);
        else
            Finish(encoded);
    }

    Components& m_components;
    const Route& m_route;
    grpc::CallbackServerContext& m_context;
    const std::unique_ptr<Message> m_request, m_reply;
    grpc::ByteBuffer m_bytes;  // first the request, then the reply
    CallSlot m_slot;
};

bool UnaryCalls::serves(const google::protobuf::MethodDescriptor& method) const {
    const auto route = m_routes.find(method.input_type());
    INDOUBT_CHECK(route == m_routes.end() || route->second.reply == method.output_type(), "a route has the reply type of its method");
    return route != m_routes.end();
}

grpc::ServerGenericBidiReactor* UnaryCalls::start(const google::protobuf::MethodDescriptor& method, grpc::CallbackServerContext& context) {
    return new Reactor(m_components, m_routes.at(method.input_type()), method, context);
}

// Settle succeeds even if one of its payments was aborted or is unresolved. A retry must then learn that payment's present result.
static bool is_complete(const google::protobuf::Message& reply) {
    const auto* settled = dynamic_cast<const v1::SettleReply*>(&reply);
    return !settled || std::ranges::all_of(settled->payments(), [](const auto& one) { return one.outcome() == v1::OUTCOME_COMMIT; });
}

grpc::Status UnaryCalls::run_once(const Message& request, const std::string& key, const std::string& actor, const Caller& caller,
                                  Message& reply, const std::function<Result<>()>& change) {
    const std::string scoped_key = key.empty() ? key : request.GetDescriptor()->name() + "/" + key;
    const auto work = [&]() -> Result<std::string> {
        if (const Result<> done = change(); !done) return done.error();
        return reply.SerializeAsString();
    };
    const auto answer = m_once.run(scoped_key, key.empty() ? key : request.SerializeAsString(), work, [&] { return is_complete(reply); });
    if (answer.refused) m_components.refusals.write(attempt_of(request), actor, caller.owner, answer.reply.error().message);
    if (!answer.reply) return to_status(answer.reply.error());
    reply.ParseFromString(*answer.reply);
    return grpc::Status::OK;
}

}  // namespace indoubt::operators
