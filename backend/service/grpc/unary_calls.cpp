// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/unary_calls.h"

#include "indoubt/v1/payment.pb.h"

#include <algorithm>
#include <memory>

#include "base/check.h"
#include "indoubt/v1/settlement.pb.h"
#include "net/transport/status.h"
#include "service/convert/application_fields.h"
#include "service/convert/attempts.h"
#include "service/grpc/forwarder.h"
#include "service/grpc/reactors.h"
#include "service/grpc/rejected_calls.h"

namespace indoubt::operators {

void UnaryCalls::serve(const UnaryCallPtr& call) {
    Admission admitted = m_components.gate.admit(call->headers(), call->request());
    count_rejected_call(m_components.host.requests(), call->request(), admitted.status);
    if (!admitted.status.ok())
        return call->finish(is_inconclusive(*call, admitted.status) ? transport::to_status(lost_attempt()) : admitted.status);
    if (call->method().input_type() == v1::SubmitRequest::descriptor())
        return submit_payment(m_components.host, *m_components.admission, m_components.statuses, call, std::move(admitted));
    const Route& route = m_routes.at(call->method().input_type());
    const bool queued =
        route.worker->run([this, &route, call, admitted = std::move(admitted), arrived = std::chrono::steady_clock::now()]() mutable {
            const grpc::Status status = run(route, *call, admitted.caller, arrived);
            admitted.slot.reset();
            count_rejected_call(m_components.host.requests(), call->request(), status);
            call->finish(status);
        });
    if (!queued) call->finish(to_status(cluster_stopping()));
}

grpc::Status UnaryCalls::run(const Route& route, transport::UnaryCall& call, const Caller& caller,
                             std::chrono::steady_clock::time_point arrived) {
    m_components.host.import_changes();
    if (call.cancelled()) return {grpc::StatusCode::CANCELLED, "the call was cancelled before it began"};
    if (const Text gone = m_components.users.why_gone(caller); !gone.empty()) return to_status({base::ErrorCode::unauthenticated, gone});
    const Call context{caller, [&call] { return call.cancelled(); }, {}, arrived};
    if (!caller.application) return route.run(call.request(), call.reply(), context);
    INDOUBT_CHECK(route.run_for_application != nullptr, "a method that applications may call has a handler for them");
    const Result<> done = route.run_for_application(call.request(), call.reply(), context);
    keep_application_fields(call.reply());
    return done ? grpc::Status::OK : to_status(error_for_application(done.error()));
}

bool UnaryCalls::serves(const google::protobuf::MethodDescriptor& method) const {
    const auto route = m_routes.find(method.input_type());
    INDOUBT_CHECK(route == m_routes.end() || route->second.reply == method.output_type(), "a route has the reply type of its method");
    return route != m_routes.end() || method.input_type() == v1::SubmitRequest::descriptor();
}

// Settle succeeds even if one of its payments was aborted or is unresolved. A retry must then learn that payment's present result.
static bool is_complete(const google::protobuf::Message& reply) {
    if (const auto* cancelled = dynamic_cast<const v1::CancelPaymentsReply*>(&reply))
        return std::ranges::none_of(cancelled->results(), [](const auto& one) { return one.state() == v1::CANCEL_STATE_CANCELLING; });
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
