// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/channel.h"

#include <cstdlib>

#include "base/reason_code.h"
#include "client/api/running.h"
#include "net/security/address.h"
#include "net/security/listener.h"
#include "net/security/registry.h"
#include "net/security/token.h"
#include "net/transport/channel.h"

namespace indoubt::client {
Target::Target(Connection connection)
    : m_connection{security::address_given(connection.target), std::move(connection.token_file)}, m_channel(transport::open_channel(m_connection.target, transport::Use::calls)), m_stub(v1::OperatorService::NewStub(m_channel)) {}

// A cluster of this user that is named by its address alone tells in the registry where its token is.
Result<std::string> Target::token_file() const {
    if (!m_connection.token_file.empty()) return m_connection.token_file;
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
    if (security::stranger_listens(name()))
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

Result<> Target::call(std::chrono::milliseconds deadline, const std::stop_token& stop, const std::function<Result<grpc::Status>(grpc::ClientContext&)>& attempt) {
    for (bool first = true;; first = false) {
        grpc::ClientContext context;
        const auto signed_with = sign(context);
        if (!signed_with) return signed_with.error();
        context.set_deadline(std::chrono::system_clock::now() + deadline);
        const UnderWay under_way(*this, context);
        if (under_way.ended()) return base::unavailable(msg("the program is shutting down"));
        const std::stop_callback stops(stop, [&context] { context.TryCancel(); });
        const auto status = attempt(context);
        if (!status) return status.error();
        if (status->ok()) return base::Ok{};
        if (stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
        if (under_way.ended()) return base::unavailable(msg("the program shut down before the response arrived"));
        if (status->error_code() != grpc::StatusCode::UNAUTHENTICATED || !first || !has_other_token(*signed_with)) return error(*status);
    }
}

base::Error Target::error(const grpc::Status& status) const { return from_status(status, name()); }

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

bool Target::UnderWay::ended() const {
    std::lock_guard lock(m_target.m_calls_mutex);
    return m_target.m_ended;
}

}  // namespace indoubt::client
