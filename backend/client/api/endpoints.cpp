// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/endpoints.h"

#include <algorithm>
#include <random>

#include "base/strings.h"
#include "client/api/convert.h"
#include "net/hosts/cluster_file.h"
#include "net/security/address.h"
#include "net/transport/channel.h"
#include "rpcs/sharing.h"

namespace indoubt::client {
namespace {

using namespace std::chrono_literals;
constexpr auto connect_timeout = 5s, probe_timeout = 2s, failure_lifetime = 1s;
constexpr auto head_start = 1s;  // of each gateway over the next one
constexpr auto connect_poll = 20ms;

// gRPC advances a connection attempt only while a thread waits for it.
grpc_connectivity_state advance_connection(grpc::Channel& channel) {
    const auto state = channel.GetState(true);
    if (state != GRPC_CHANNEL_READY) channel.WaitForStateChange(state, std::chrono::system_clock::now() + connect_poll);
    return channel.GetState(false);
}

Result<v1::ClusterInfo> probe_daemon(const Endpoint& daemon) {
    grpc::ClientContext context;
    daemon.credentials->forget_token();  // The daemon may have restarted with a new one.
    if (const auto token = daemon.credentials->sign(context); !token) return token.error();
    // This outlasts the connection attempt in transport/channel.cpp, so that its error is reported instead of a timeout.
    context.set_deadline(std::chrono::system_clock::now() + connect_timeout + 1s);
    v1::ClusterInfo info;
    const grpc::Status status = daemon.stub->GetInfo(&context, {}, &info);
    if (!status.ok()) return from_status(status, daemon.address);
    return info;
}

}  // namespace

Endpoints::Endpoints(const std::vector<Connection>& connections) : m_gateways(!connections.front().cluster_file.empty()) {
    for (Connection connection : connections) {
        connection.target = security::address_given(connection.target);
        m_name += (m_name.empty() ? "" : ", ") + (connection.target.empty() ? connection.cluster_file : connection.target);
        if (!connection.ca_file.empty()) m_tls = security::TlsTarget{{connection.ca_file}, rpcs::shared_server_name};
        if (m_gateways)
            m_valid = add_gateways(connection);
        else
            add(connection.target, std::make_shared<Credentials>(connection));
    }
}

Result<> Endpoints::add_gateways(const Connection& connection) {
    const auto cluster = hosts::ClusterFile::read(connection.cluster_file);
    if (!cluster) return cluster.error();
    const auto credentials = std::make_shared<Credentials>(connection, cluster->directory);
    m_tls = security::TlsTarget{cluster->client_tls(), cluster->gateway_name()};
    for (const std::string& address : base::owned(base::split_terminated(connection.target, ','))) {
        if (security::socket_of(address) || address.find(':') == std::string::npos)
            return base::invalid_argument(msg("address '%1': with a cluster file, give a gateway as HOST:PORT", address));
        add(address, credentials);
    }
    if (!m_all.empty()) return base::Ok{};
    for (const std::string& address : cluster->gateway_addresses()) add(address, credentials);
    std::shuffle(m_all.begin(), m_all.end(), std::random_device());
    return base::Ok{};
}

void Endpoints::add(const std::string& address, std::shared_ptr<Credentials> credentials) {
    const auto channel =
        m_tls ? transport::open_channel(address, transport::Use::calls, *m_tls) : transport::open_channel(address, transport::Use::calls);
    m_all.push_back({address, channel, v1::OperatorService::NewStub(channel), std::move(credentials)});
}

Result<Endpoint*> Endpoints::choose(std::size_t skip, const std::function<bool()>& cancelled) {
    if (!m_valid) return m_valid.error();
    if (!fail_over()) return &m_all.front();
    if (!m_tls) return choose_daemon(skip > 0, cancelled);
    // A missing token is reported without waiting for a connection.
    grpc::ClientContext unused;
    if (const auto token = m_all.front().credentials->sign(unused); !token) return token.error();
    if (const std::lock_guard lock(m_mutex); std::chrono::steady_clock::now() < m_failure_expires) return m_failure;
    std::size_t current = m_current;
    const auto connected = first_connected(current + skip, cancelled);
    const auto found = connected ? Result<std::size_t>(*connected) : diagnose(cancelled);
    if (found) {
        if (skip == 0 || m_all[current].channel->GetState(false) != GRPC_CHANNEL_READY) m_current.compare_exchange_strong(current, *found);
        return &m_all[*found];
    }
    if (cancelled()) return base::unavailable(msg("the request was cancelled"));
    const std::lock_guard lock(m_mutex);
    m_failure_expires = std::chrono::steady_clock::now() + failure_lifetime;
    return m_failure = found.error();
}

// A connection that has stayed open still leads to the process that was checked. Otherwise all daemons are asked again.
Result<Endpoint*> Endpoints::choose_daemon(bool after_failure, const std::function<bool()>& cancelled) {
    const std::lock_guard lock(m_mutex);
    if (m_checked && !after_failure && m_all[m_current].channel->GetState(false) == GRPC_CHANNEL_READY) return &m_all[m_current];
    m_checked = false;
    std::optional<std::size_t> chosen;
    std::optional<base::Error> failure;
    for (std::size_t i = 0; i < m_all.size(); ++i) {
        if (cancelled()) return base::unavailable(msg("the request was cancelled"));
        const auto info = probe_daemon(m_all[i]);
        if (!info) {
            if (!failure) failure = base::Error{info.error().code, {}, info.error().reason};
            add_clause(failure->message, info.error().message);
            continue;
        }
        if (m_cluster && info->shape().identity() != m_cluster->shape().identity())
            return base::invalid_argument(
                msg("the services given with --connect belong to different clusters (%1 and %2); give those "
                    "of one cluster",
                    m_cluster->shape().name(), info->shape().name()));
        // If no daemon has answered before, an earlier address on the list may be the original.
        if (m_cluster ? info->data_directory() != m_cluster->data_directory() : i > 0 && info->restored()) {
            const std::string& copy = m_cluster && m_cluster->restored() && !info->restored() ? m_cluster->address() : m_all[i].address;
            return base::invalid_argument(
                msg("%1 serves a copy of the cluster, so it is not used for failover; give only one of the addresses", copy));
        }
        if (!m_cluster) m_cluster = *info;
        if (!chosen) chosen = i;
    }
    if (!chosen) return *failure;
    m_checked = true;
    return &m_all[m_current = *chosen];
}

std::optional<std::size_t> Endpoints::first_connected(std::size_t first, const std::function<bool()>& cancelled) {
    const auto began = std::chrono::steady_clock::now();
    for (auto now = began; now - began < connect_timeout && !cancelled(); now = std::chrono::steady_clock::now()) {
        int connecting = 0;
        for (std::size_t i = 0; i < m_all.size() && now - began >= connecting * head_start; ++i) {
            const std::size_t index = (first + i) % m_all.size();
            const auto state = advance_connection(*m_all[index].channel);
            if (state == GRPC_CHANNEL_READY) return index;
            if (state != GRPC_CHANNEL_TRANSIENT_FAILURE) ++connecting;
        }
        if (connecting == 0) break;
    }
    return std::nullopt;
}

// Returns a gateway after all if it has come back while its channel was waiting to reconnect.
Result<std::size_t> Endpoints::diagnose(const std::function<bool()>& cancelled) {
    Text causes;
    for (std::size_t i = 0; i < m_all.size() && !cancelled(); ++i) {
        const Text problem = security::probe_tls(m_all[i].address, *m_tls, probe_timeout, cancelled).problem;
        const auto until = std::chrono::steady_clock::now() + connect_timeout;
        while (problem.empty() && !cancelled() && std::chrono::steady_clock::now() < until)
            if (advance_connection(*m_all[i].channel) == GRPC_CHANNEL_READY) return i;
        add_clause(causes, problem.empty() ? msg("%1 accepts TLS but does not respond to gRPC", m_all[i].address) : problem);
    }
    return base::unavailable(m_gateways ? msg("cannot connect to a gateway: %1", causes) : causes);
}

}  // namespace indoubt::client
