// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/control/service_host.h"

#include "base/text.h"
#include "net/security/address.h"
#include "net/security/files.h"
#include "net/security/token.h"
#include "net/transport/channel.h"
#include "service/grpc/gateway_server.h"
#include "service/grpc/service.h"
#include "service/host/restored_copy.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {

ServiceHost::ServiceHost(ClusterOptions options, DataDirectory directory)
    : m_options(std::move(options)),
      m_log(m_options.log_line),
      m_directory(std::move(directory)),
      m_restore_to_accept_ns(storage::restore_to_accept_ns(m_directory.path())),
      m_clock(m_options.wall_ns),
      m_hub([this] { return m_clock.host_ns(); }) {}

ServiceHost::~ServiceHost() = default;

base::Result<> ServiceHost::prepare_service(const MemoryShares& shares) {
    auto token = m_options.token.empty() ? security::make_token() : m_options.token;
    if (!token) return token.error();
    m_token = std::move(token).value();
    m_token_file = m_directory.token_file();
    if (auto written = security::write_token_file(m_token_file, m_token); !written) return written.error();

    auto sockets = m_directory.socket_directory();
    if (!sockets) return sockets.error();
    m_facts.address = m_options.listen == "unix" ? security::socket_address(*sockets / "operator.sock") : m_options.listen;
    m_facts.data_directory = m_directory.path().string();
    m_facts.trace = word(m_options.trace);
    m_facts.time_zone = m_options.time_zone;
    m_facts.prepare_timeout_ms = m_options.prepare_timeout_ms;
    m_hub.limit(hub_limits(m_options, shares));
    m_memory.emplace(m_hub, hub_limits(m_options, shares), m_options.memory_mb);
    return base::Ok{};
}

base::Result<> ServiceHost::prepare_feed_key(const std::string& seed) {
    const auto path = m_directory.path() / storage::feed_key_file;
    if (std::error_code code; std::filesystem::exists(path, code) || code) return base::Ok{};
    const auto key = seed.empty() ? security::make_token() : security::hash_of_token("feed key " + seed);
    return key ? security::write_token_file(path, *key) : key.error();
}

base::Result<> ServiceHost::serve() {
    int port = 0;
    grpc::ServerBuilder builder;
    m_hub.refresh();  // The view must know all accounts before the first request.
    if (auto listening = transport::listen_on(builder, m_facts.address, &port); !listening) return listening.error();
    auto server = operators::OperatorServer::start(*this, builder, m_facts.address, m_token);
    if (!server) return server.error();
    m_server = std::move(server).value();
    m_server->attach(m_options.entry);
    m_facts.address = transport::bound_address(m_facts.address, port);
    if (const Text why = m_server->rules_unreadable(); !why.empty()) m_log(Remark::trouble, why.english());
    if (const Text why = m_server->resume_sharing(); !why.empty()) m_log(Remark::trouble, "cannot share the cluster: " + why.english());
    if (!m_options.metrics.empty()) {
        auto metrics = m_server->serve_metrics(m_options.metrics, m_options.metrics_tls);
        if (!metrics) return metrics.error();
        m_metrics_address = std::move(metrics).value();
    }
    const std::lock_guard lock(m_registration_mutex);
    const auto accepted = operators::require_accepted_restore(*this);
    if (!accepted) m_log(Remark::trouble, accepted.error().message.english());
    if (!m_options.announce) return base::Ok{};
    security::RunningCluster entry;
    entry.name = m_facts.shape.name;
    entry.environment = m_facts.shape.environment;
    entry.address = m_facts.address;
    entry.token_file = m_token_file.string();
    entry.data_directory = m_facts.data_directory;
    entry.started_ns = m_clock.now_ns();
    entry.restored_copy = !accepted;
    auto registered = security::Registration::enter(std::move(entry));
    if (registered)
        m_registration.emplace(std::move(registered).value());
    else
        m_log(Remark::trouble, "cannot register the cluster, so clients must use --connect: " +
                                   registered.error().message.english());  // it runs all the same
    return base::Ok{};
}

void ServiceHost::restore_accepted() {
    const std::lock_guard lock(m_registration_mutex);
    if (const auto updated = m_registration ? m_registration->end_restored_copy() : base::Ok{}; !updated)
        m_log(Remark::trouble, "cannot register the cluster, so clients must use --connect: " + updated.error().message.english());
}

base::Result<> ServiceHost::serve(const GatewayRole& role) {
    if (!m_gateway_server) {
        operators::GatewayServer::Options options{.listen = {m_facts.address, m_options.metrics},
                                                  .metrics_token = m_token,
                                                  .settings = m_settings ? &*m_settings : nullptr,
                                                  .warn = [this](const Text& what) { m_log(Remark::trouble, what.english()); },
                                                  .metrics_identity = m_options.metrics_tls,
                                                  .entry = m_options.entry};
        m_gateway_server = std::make_unique<operators::GatewayServer>(*this, std::move(options));
    }
    const auto bound = m_gateway_server->serve(role);
    if (!bound) return bound.error();
    // Other threads read these, and only the first call can change them.
    if (m_facts.address != bound->service) m_facts.address = bound->service;
    if (m_metrics_address != bound->metrics) m_metrics_address = bound->metrics;
    return base::Ok{};
}

void ServiceHost::share_settings(operators::SettingsStore store) { m_settings.emplace(m_directory.path(), std::move(store)); }

base::Result<> ServiceHost::check_settings() { return m_settings ? m_settings->check() : Host::check_settings(); }

base::Result<> ServiceHost::save_setting(std::string_view name, const std::string& content) {
    return settings().save(std::string(name), content, [&] {
        return m_settings ? m_settings->save(std::string(name), content, now_ns()) : Host::save_setting(name, content);
    });
}

base::Result<> ServiceHost::save_progress(std::string_view name, const std::string& content) {
    return m_settings ? m_settings->save(std::string(name), content) : Host::save_setting(name, content);
}

void ServiceHost::stop_serving() {
    m_gateway_server.reset();
    {
        const std::lock_guard lock(m_registration_mutex);
        m_registration.reset();
    }
    if (m_server) m_server->stop();
}

void ServiceHost::close_history() {
    m_memory.reset();
    m_hub.stop();
    m_journal.close();
    m_server.reset();
    std::error_code ignored;
    if (const auto socket = security::socket_of(m_facts.address)) std::filesystem::remove(*socket, ignored);
}

}  // namespace indoubt::cluster
