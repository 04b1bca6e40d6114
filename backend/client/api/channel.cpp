// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/channel.h"

#include <cstdlib>
#include <sstream>
#include <thread>
#include <utility>

#include "base/reason_code.h"
#include "client/api/running.h"
#include "net/security/address.h"
#include "net/security/host_port.h"
#include "net/security/listener.h"
#include "net/security/registry.h"
#include "net/security/token.h"

namespace indoubt::client {
namespace {

// Also accepts gRPC's own spellings of a local address, such as "ipv4:127.0.0.1:1,127.0.0.1:2".
bool is_on_this_machine(std::string target) {
    if (security::socket_of(target)) return true;
    for (const std::string_view scheme : {"ipv4:", "ipv6:", "dns:///", "dns:"})
        if (target.starts_with(scheme)) target.erase(0, scheme.size());
    std::istringstream list(target);
    for (std::string address; std::getline(list, address, ',');) {
        std::string host = address.substr(0, address.rfind(':'));
        if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
        if (host != "0.0.0.0" && !security::is_loopback(host)) return false;
    }
    return true;
}

base::Error interrupted(const base::Error& last) {
    return {last.code, msg("the request was interrupted and may have taken effect; its retry failed: %1", last.message)};
}

}  // namespace

Target::Target(Connection connection)
    : m_connection{security::address_given(connection.target), std::move(connection.token_file), std::move(connection.cluster_file)},
      m_endpoints(m_connection) {}

// A cluster of this user that is named by its address alone tells in the registry where its token is.
Result<std::string> Target::token_file() const {
    if (!m_connection.token_file.empty()) return m_connection.token_file;
    if (has_gateways()) {
        if (const char* file = std::getenv(token_variable); file && *file) return std::string(file);
        const auto owner = m_endpoints.cluster_directory() / "owner.token";
        if (std::error_code error; std::filesystem::exists(owner, error)) return owner.string();
        return base::not_found(msg("there is no owner.token beside %1; give your token with --token-file or INDOUBT_TOKEN_FILE",
                                   m_connection.cluster_file), base::ReasonCode::token_unavailable);
    }
    for (const auto& running : security::running_clusters())
        if (security::same_address(running.address, name())) return running.token_file;
    if (const char* file = std::getenv(token_variable); file && *file) return std::string(file);
    return base::not_found(msg("no cluster of the current user is registered at %1; check the address, or give the token with "
                               "--token-file or INDOUBT_TOKEN_FILE", name()), base::ReasonCode::token_unavailable);
}

Result<std::string> Target::token() {
    if (!m_token.empty()) return m_token;
    auto file = token_file();
    if (!file) return file.error();
    auto token = security::read_token_file(*file);
    if (!token) return base::Error{token.error().code, msg("cannot read the token for %1: %2", name(), token.error().message), base::ReasonCode::token_unavailable};
    return m_token = std::move(token).value();
}

Result<std::string> Target::sign(grpc::ClientContext& context) {
    if (!m_endpoints.valid()) return m_endpoints.valid().error();
    if (!has_gateways() && !is_on_this_machine(name()))
        return base::invalid_argument(msg("%1 is not a loopback address, so the token was not sent; add --cluster FILE to connect with TLS", name()));
    if (!has_gateways() && security::stranger_listens(name()))
        return base::Error{base::ErrorCode::permission_denied, msg("the process listening at %1 belongs to another user, so the token "
                                                                   "was not sent; check that your cluster is still running there", name())};
    std::lock_guard lock(m_mutex);
    auto known = token();
    if (known) context.AddMetadata(std::string(security::token_header), std::string(security::token_scheme) + *known);
    return known;
}

void Target::forget_token() {
    std::lock_guard lock(m_mutex);
    m_token.clear();
}

bool Target::has_other_token(const std::string& refused) {
    std::lock_guard lock(m_mutex);
    if (m_token == refused) m_token.clear();
    const auto now = token();
    return now && *now != refused;
}

Result<> Target::call(std::chrono::milliseconds deadline, const std::stop_token& stop, bool may_repeat, bool* repeated,
                      const std::function<Result<grpc::Status>(Stub&, grpc::ClientContext&)>& attempt) {
    bool token_replaced = false, uncertain = false;
    std::chrono::steady_clock::time_point failover_ends;
    for (std::size_t failures = 0;;) {
        grpc::ClientContext context;
        const auto signed_with = sign(context);
        if (!signed_with) return signed_with.error();
        const auto endpoint = choose(failures, [&] { return stop.stop_requested() || calls_ended(); });
        if (!endpoint) return uncertain ? interrupted(endpoint.error()) : endpoint.error();
        context.set_deadline(std::chrono::system_clock::now() + deadline);
        const UnderWay under_way(*this, context);
        if (calls_ended()) return base::unavailable(msg("the program is shutting down"));
        const std::stop_callback stops(stop, [&context] { context.TryCancel(); });
        const auto status = attempt(*(*endpoint)->stub, context);
        if (!status) return status.error();
        if (status->ok()) return base::Ok{};
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
        if (calls_ended()) return base::unavailable(msg("the program shut down before the response arrived"));
        const bool unauthenticated = status->error_code() == grpc::StatusCode::UNAUTHENTICATED;
        if (unauthenticated && !std::exchange(token_replaced, true) && has_other_token(*signed_with)) continue;

        base::Error error = from_status(*status, (*endpoint)->address);
        const GatewayFailure failure = has_gateways() ? gateway_failure(*status) : GatewayFailure::none;
        if (failure == GatewayFailure::none) return error;
        if (failure == GatewayFailure::outcome_unknown && !may_repeat)
            return base::unavailable(msg("the gateway failed during the request; check whether it took effect before you repeat it"));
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
