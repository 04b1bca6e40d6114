// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/channel.h"

#include <grpcpp/generic/generic_stub.h>

#include <thread>
#include <utility>

namespace indoubt::client {
namespace {

base::Error interrupted(const base::Error& last) {
    return {last.code, msg("the request was interrupted and may have taken effect; its retry failed: %1", last.message)};
}

}  // namespace

Result<std::string> Target::ask_encoded(std::string_view method, const std::string& request, std::chrono::milliseconds deadline) {
    const std::string path = std::string("/") + v1::OperatorService::service_full_name() + "/" + std::string(method);
    const grpc::Slice encoded(request);
    grpc::ByteBuffer reply;
    const auto done = call(deadline, {}, repeatable(rpcs::policy_of(method)), nullptr, [&](Endpoint& endpoint, grpc::ClientContext& context) {
        grpc::CompletionQueue queue;
        grpc::Status status;
        const auto started = grpc::GenericStub(endpoint.channel).PrepareUnaryCall(&context, path, grpc::ByteBuffer(&encoded, 1), &queue);
        started->StartCall();
        started->Finish(&reply, &status, nullptr);
        void* tag = nullptr;
        bool ok = false;
        queue.Next(&tag, &ok);
        return status;
    });
    if (!done) return done.error();
    grpc::Slice bytes;
    if (!reply.DumpToSingleSlice(&bytes).ok()) return base::unavailable(msg("the response from %1 was interrupted; try again", name()));
    return std::string(bytes.begin(), bytes.end());
}

Result<> Target::call(std::chrono::milliseconds deadline, const std::stop_token& stop, bool may_repeat, bool* repeated,
                      const std::function<Result<grpc::Status>(Endpoint&, grpc::ClientContext&)>& attempt) {
    bool token_replaced = false, uncertain = false;
    std::chrono::steady_clock::time_point failover_ends;
    for (std::size_t failures = 0;;) {
        grpc::ClientContext context;
        const auto endpoint = choose(failures, [&] { return stop.stop_requested() || calls_ended(); });
        if (!endpoint) return uncertain ? interrupted(endpoint.error()) : endpoint.error();
        Credentials& credentials = *(*endpoint)->credentials;
        const auto signed_with = credentials.sign(context);
        if (!signed_with) return uncertain ? interrupted(signed_with.error()) : signed_with.error();
        context.set_deadline(std::chrono::system_clock::now() + deadline);
        const UnderWay under_way(*this, context);
        if (calls_ended()) return base::unavailable(msg("the program is shutting down"));
        const std::stop_callback stops(stop, [&context] { context.TryCancel(); });
        const auto status = attempt(**endpoint, context);
        if (!status) return status.error();
        if (status->ok()) return base::Ok{};
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
        if (calls_ended()) return base::unavailable(msg("the program shut down before the response arrived"));
        const bool unauthenticated = status->error_code() == grpc::StatusCode::UNAUTHENTICATED;
        if (unauthenticated && !std::exchange(token_replaced, true) && credentials.has_other_token(*signed_with)) continue;

        base::Error error = from_status(*status, (*endpoint)->address);
        const GatewayFailure failure = fails_over() ? gateway_failure(*status) : GatewayFailure::none;
        if (failure == GatewayFailure::none) return error;
        if (failure == GatewayFailure::outcome_unknown && !may_repeat)
            return base::unavailable(!has_gateways() ? msg("the daemon failed during the request; check whether it took effect before you repeat it") : msg("the gateway failed during the request; check whether it took effect before you repeat it"));
        const auto now = std::chrono::steady_clock::now();
        if (failures++ == 0) failover_ends = now + std::min(deadline, failover_timeout);
        if (now >= failover_ends) return uncertain ? interrupted(error) : error;
        if (failure == GatewayFailure::outcome_unknown) uncertain = true;
        if (repeated) *repeated = uncertain;
        if (failures > 1) std::this_thread::sleep_for(failover_pause);
    }
}

void Target::end_calls() {
    std::lock_guard lock(m_calls_mutex);
    m_ended = true;
    for (auto* context : m_calls) context->TryCancel();
}

Target::UnderWay::UnderWay(Target& target, grpc::ClientContext& context) : m_target(target), m_context(context) {
    std::lock_guard lock(m_target.m_calls_mutex);
    m_target.m_calls.insert(&m_context);
}

Target::UnderWay::~UnderWay() {
    std::lock_guard lock(m_target.m_calls_mutex);
    m_target.m_calls.erase(&m_context);
}

bool Target::calls_ended() const {
    std::lock_guard lock(m_calls_mutex);
    return m_ended;
}

}  // namespace indoubt::client
