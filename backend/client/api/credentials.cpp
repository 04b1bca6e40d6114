// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/credentials.h"

#include <cstdlib>

#include "base/reason_code.h"
#include "base/strings.h"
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
    for (const std::string_view address : base::split_terminated(target, ',')) {
        std::string host(address.substr(0, address.rfind(':')));
        if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
        if (host != "0.0.0.0" && !security::is_loopback(host)) return false;
    }
    return true;
}

}  // namespace

// The registry has the token file of this user's own clusters.
Result<std::string> Credentials::token_file() const {
    if (!m_connection.token_file.empty()) return m_connection.token_file;
    if (has_gateways()) {
        if (const char* file = std::getenv(token_variable); file && *file) return std::string(file);
        const auto owner = m_cluster_directory / "owner.token";
        if (std::error_code error; std::filesystem::exists(owner, error)) return owner.string();
        return base::not_found(
            msg("there is no owner.token beside %1; give your token with --token-file or INDOUBT_TOKEN_FILE", m_connection.cluster_file),
            base::ReasonCode::token_unavailable);
    }
    for (const auto& running : security::running_clusters())
        if (security::same_address(running.address, name())) return running.token_file;
    if (const char* file = std::getenv(token_variable); file && *file) return std::string(file);
    return base::not_found(msg("no cluster of the current user is registered at %1; check the address, or give the token with "
                               "--token-file or INDOUBT_TOKEN_FILE",
                               name()),
                           base::ReasonCode::token_unavailable);
}

Result<std::string> Credentials::token() {
    if (!m_token.empty()) return m_token;
    auto file = token_file();
    if (!file) return file.error();
    auto token = security::read_token_file(*file);
    if (!token)
        return base::Error{token.error().code, msg("cannot read the token for %1: %2", name(), token.error().message),
                           base::ReasonCode::token_unavailable};
    return m_token = std::move(token).value();
}

Result<std::string> Credentials::sign(grpc::ClientContext& context, bool checked) {
    const bool uses_tls = has_gateways() || !m_connection.ca_file.empty();
    if (!uses_tls && !is_on_this_machine(name()))
        return base::invalid_argument(
            msg("%1 is not a loopback address, so the token was not sent; to connect with TLS, use an invitation or add --cluster FILE",
                name()));
    if (!uses_tls && !checked && security::stranger_listens(name()))
        return base::Error{base::ErrorCode::permission_denied, msg("the process listening at %1 belongs to another user, so the token "
                                                                   "was not sent; check that your cluster is still running there",
                                                                   name())};
    std::lock_guard lock(m_mutex);
    auto known = token();
    if (known) context.AddMetadata(std::string(security::token_header), std::string(security::token_scheme) + *known);
    return known;
}

void Credentials::forget_token() {
    std::lock_guard lock(m_mutex);
    m_token.clear();
}

bool Credentials::has_other_token(const std::string& refused) {
    std::lock_guard lock(m_mutex);
    if (m_token == refused) m_token.clear();
    const auto now = token();
    return now && *now != refused;
}

}  // namespace indoubt::client
