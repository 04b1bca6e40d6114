// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/channel.h"

#include <grpcpp/generic/generic_stub.h>

#include <thread>

#include "base/reason_code.h"
#include "rpcs/api_level.h"

namespace indoubt::client {
namespace {

base::Error interrupted(const base::Error& last) {
    return base::unavailable(msg("the request was interrupted and may have taken effect; its retry failed: %1", last.message));
}

base::Error other_level(const std::string& address, std::uint32_t level) {
    return base::failed_precondition(level < rpcs::api_level
        ? msg("the daemon at %1 has API level %2, but this client needs level %3; upgrade the daemon and restart it", address, level, rpcs::api_level)
        : msg("the daemon at %1 has API level %2, but this client knows only level %3; upgrade this client", address, level, rpcs::api_level),
        base::ReasonCode::api_level_differs);
}

}  // namespace

base::Error error_of_check(const Result<grpc::Status>& check, const Endpoint& endpoint) {
    if (!check) return check.error();
    base::Error error = from_status(*check, endpoint.address);
    if (error.code == base::ErrorCode::deadline_exceeded) error.message = msg("the cluster at %1 did not respond, so the request was not sent", endpoint.address);
    return error;
}

// The next connection of a channel may lead to another process.
void Target::forget_closed_connections() {
    const std::lock_guard lock(m_calls_mutex);
    std::erase_if(m_checked, [](const Endpoint* endpoint) { return endpoint->channel->GetState(false) != GRPC_CHANNEL_READY; });
}

// Then the next call uses the same connection. After a pause that is unknown, because an idle channel does not notice that its connection
// has closed, and gRPC would send the call again on a new one.
bool Target::has_just_answered(const Endpoint& endpoint) const {
    constexpr std::chrono::milliseconds pause_max{100};
    const std::lock_guard lock(m_calls_mutex);
    const auto last = m_answered.find(&endpoint);
    return last != m_answered.end() && std::chrono::steady_clock::now() - last->second < pause_max && endpoint.channel->GetState(false) == GRPC_CHANNEL_READY;
}

Result<Endpoint*> Target::choose(std::size_t skip, const std::function<bool()>& cancelled) {
    forget_closed_connections();  // Choosing a gateway opens a new one.
    return m_endpoints.choose(skip, cancelled);
}

Result<grpc::Status> Target::check_api_level(Endpoint& endpoint, const std::stop_token& stop, std::chrono::milliseconds deadline) {
    forget_closed_connections();
    if (const std::lock_guard lock(m_calls_mutex); m_checked.contains(&endpoint)) return grpc::Status::OK;
    v1::ClusterInfo info;
    const auto status = send(endpoint, deadline, stop, [&](Endpoint& daemon, grpc::ClientContext& context) { return daemon.stub->GetInfo(&context, {}, &info); });
    if (!status) return status;
    // The call is then sent unchecked: the daemon must reject and audit the call that was meant, and an invitation needs no valid token.
    if (status->error_code() == grpc::UNAUTHENTICATED || status->error_code() == grpc::PERMISSION_DENIED) return grpc::Status::OK;
    if (!status->ok()) return status;
    if (info.api_level() != rpcs::api_level) return other_level(endpoint.address, info.api_level());
    const std::lock_guard lock(m_calls_mutex);
    m_checked.insert(&endpoint);
    return status;
}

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

Result<grpc::Status> Target::send(Endpoint& endpoint, std::chrono::milliseconds deadline, const std::stop_token& stop, const Attempt& attempt) {
    for (bool token_replaced = false;; token_replaced = true) {
        grpc::ClientContext context;
        const auto signed_with = endpoint.credentials->sign(context, has_just_answered(endpoint));
        if (!signed_with) return signed_with.error();
        context.set_deadline(std::chrono::system_clock::now() + deadline);
        const UnderWay under_way(*this, context);
        if (calls_ended()) return base::unavailable(msg("the program is shutting down"));
        const std::stop_callback stops(stop, [&context] { context.TryCancel(); });
        auto status = attempt(endpoint, context);
        if (const std::lock_guard lock(m_calls_mutex); status && status->ok())
            m_answered[&endpoint] = std::chrono::steady_clock::now();
        else
            m_answered.erase(&endpoint);
        if (!status || status->ok()) return status;
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
        if (calls_ended()) return base::unavailable(msg("the program shut down before the response arrived"));
        if (status->error_code() != grpc::UNAUTHENTICATED || token_replaced || !endpoint.credentials->has_other_token(*signed_with)) return status;
    }
}

Result<> Target::call(std::chrono::milliseconds deadline, const std::stop_token& stop, bool may_repeat, bool* repeated, const Attempt& attempt) {
    bool uncertain = false;
    std::chrono::steady_clock::time_point failover_ends;
    for (std::size_t failures = 0;;) {
        const auto endpoint = choose(failures, [&] { return stop.stop_requested() || calls_ended(); });
        if (!endpoint) return uncertain ? interrupted(endpoint.error()) : endpoint.error();
        auto status = check_api_level(**endpoint, stop, deadline);
        const bool is_sent = status && status->ok();
        if (is_sent) status = send(**endpoint, deadline, stop, attempt);
        if (!status) return uncertain ? interrupted(status.error()) : status.error();
        if (status->ok()) return base::Ok{};

        base::Error error = is_sent ? from_status(*status, (*endpoint)->address) : error_of_check(status, **endpoint);
        GatewayFailure failure = fails_over() ? gateway_failure(*status) : GatewayFailure::none;
        if (!is_sent && failure == GatewayFailure::outcome_unknown) failure = GatewayFailure::not_executed;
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
