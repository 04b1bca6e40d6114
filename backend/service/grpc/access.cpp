// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/access.h"

#include <grpc/grpc.h>

#include "base/text.h"
#include "indoubt/v1/people.pb.h"
#include "service/actions/invitations.h"
#include "service/convert/application_fields.h"
#include "service/convert/attempts.h"
#include "service/convert/convert.h"
#include "net/security/token.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {

CallHeaders headers_of(const grpc::ServerContextBase& context) {
    const auto& metadata = context.client_metadata();
    CallHeaders headers{.forwarded = metadata.contains(forwarded_header), .delayed = metadata.contains(delayed_header)};
    if (const auto token = metadata.find({security::token_header.data(), security::token_header.size()}); token != metadata.end())
        headers.authorization.emplace(token->second.data(), token->second.size());
    // W3C Trace Context says to ignore a repeated header.
    if (const auto [trace, end] = metadata.equal_range(events::traceparent_header); std::distance(trace, end) == 1)
        headers.traceparent.assign(trace->second.data(), trace->second.size());
    return headers;
}

Admission Gate::identify(const CallHeaders& headers) const {
    const auto turn_away = [](const Text& why) { return Admission{to_status({base::ErrorCode::unauthenticated, why}), {}}; };
    if (!headers.authorization)
        return turn_away(msg("the call has no token; send the metadata 'authorization: Bearer TOKEN' with the content of the cluster's "
                             "token file"));
    const auto given = security::bearer_token(*headers.authorization);
    if (!given)
        return turn_away(msg("the metadata 'authorization' does not begin with 'Bearer '; send 'authorization: Bearer TOKEN' with the content of the cluster's token file"));
    const std::string_view token = *given;
    if (m_hashed ? security::same_token(security::hash_of_token(token), m_token) : security::same_token(token, m_token)) return {grpc::Status::OK, Users::owner()};
    if (const auto valid = m_settings ? m_settings->check(storage::users_file) : base::Ok{}; !valid)
        return turn_away(msg("only the owner token is valid now, because %1", valid.error().message));
    if (auto person = m_users.with_token(token)) return {grpc::Status::OK, std::move(*person)};
    if (auto application = m_users.application_with_token(token)) return {grpc::Status::OK, std::move(*application)};
    if (m_hashed || headers.forwarded) return turn_away(msg("the token is not valid for this cluster; it may have been revoked or rotated"));
    return turn_away(msg("the token is not valid for this cluster. The owner token changes at each start, so read the token file again. "
                         "A user's token may have been revoked or rotated"));
}

static base::Error not_for_applications() { return error_for_application({base::ErrorCode::permission_denied, {}}); }

Admission Gate::admit(const CallHeaders& headers) const {
    Admission admission = identify(headers);
    if (admission.caller.application) admission.status = to_status(not_for_applications());
    return admission;
}

// The limits come first, so that denied calls count too.
Admission Gate::admit_application(Admission admission, const google::protobuf::Message& request, bool delayed) const {
    const rpcs::Policy* policy = rpcs::policy_of_request(request.GetDescriptor()->name());
    auto slot = m_limits.enter(*admission.caller.application, policy && policy->method == "ListEvents", delayed);
    if (!slot) return {to_status(slot.error()), std::move(admission.caller)};
    if (const auto allowed = policy && policy->for_applications ? check_application_fields(request) : not_for_applications(); !allowed) {
        m_refusals.write(attempt_of(request), admission.caller.person.name, false, allowed.error().message);
        return {to_status(allowed.error()), std::move(admission.caller)};
    }
    admission.slot = std::move(slot).value();
    return admission;
}

Admission Gate::admit(const CallHeaders& headers, const google::protobuf::Message& request) const {
    Admission admission = identify(headers);
    if (admission.caller.application) return admit_application(std::move(admission), request, headers.delayed);
    if (request.GetDescriptor() == v1::AcceptInvitationRequest::descriptor()) {
        if (const auto valid = m_settings ? m_settings->check(storage::users_file) : base::Ok{}; !valid) return {to_status(valid.error()), {}};
        const auto invited = m_users.with_invitation(static_cast<const v1::AcceptInvitationRequest&>(request).secret());
        if (!invited) return {to_status(unknown_invitation()), {}};
        return {grpc::Status::OK, {{invited->person.name}}};
    }
    if (!admission.status.ok()) return admission;
    if (const auto allowed = authorise(m_users, admission.caller, requirement_of(request)); !allowed) {
        admission.status = to_status(allowed.error());
        m_refusals.write(attempt_of(request), admission.caller.person.name, false, allowed.error().message);
    }
    return admission;
}

namespace {

class Guard : public grpc::experimental::Interceptor {
  public:
    Guard(grpc::experimental::ServerRpcInfo* info, const Gate& gate, LastingCalls& calls) : m_info(info), m_gate(gate), m_calls(calls) {}
    ~Guard() override {
        if (m_call) m_calls.over(m_call);
    }
    void Intercept(grpc::experimental::InterceptorBatchMethods* methods) override {
        if (methods->QueryInterceptionHookPoint(grpc::experimental::InterceptionHookPoints::POST_RECV_INITIAL_METADATA)) {
            const Admission admitted = m_gate.admit(headers_of(*m_info->server_context()));
            grpc_call* call = m_info->server_context()->c_call();
            // What TryCancel does, with a status that says why.
            if (!admitted.status.ok())
                grpc_call_cancel_with_status(call, static_cast<grpc_status_code>(admitted.status.error_code()), admitted.status.error_message().c_str(), nullptr);
            else
                m_calls.began(m_call = call, admitted.caller);
        }
        methods->Proceed();
    }

  private:
    grpc::experimental::ServerRpcInfo* m_info;
    const Gate& m_gate;
    LastingCalls& m_calls;
    grpc_call* m_call = nullptr;
};

class GuardFactory : public grpc::experimental::ServerInterceptorFactoryInterface {
  public:
    GuardFactory(const Gate& gate, LastingCalls& calls, ExemptMethods exempt) : m_gate(gate), m_calls(calls), m_exempt(std::move(exempt)) {}
    grpc::experimental::Interceptor* CreateServerInterceptor(grpc::experimental::ServerRpcInfo* info) override {
        if (m_exempt(info->method())) return nullptr;
        return new Guard(info, m_gate, m_calls);
    }

  private:
    const Gate& m_gate;
    LastingCalls& m_calls;
    const ExemptMethods m_exempt;
};

}  // namespace

std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> make_guard(const Gate& gate, LastingCalls& calls, ExemptMethods exempt) {
    return std::make_unique<GuardFactory>(gate, calls, std::move(exempt));
}

}  // namespace indoubt::operators
