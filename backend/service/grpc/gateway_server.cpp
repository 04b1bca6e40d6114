// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/gateway_server.h"

#include <chrono>
#include <utility>

#include "messaging/subscriptions/file.h"
#include "net/transport/channel.h"
#include "net/transport/unary_call.h"
#include "service/grpc/service.h"
#include "storage/disk/directory_files.h"

namespace indoubt::operators {
namespace {
constexpr std::chrono::milliseconds settings_poll_interval{500};
}

GatewayServer::GatewayServer(Host& host, Options options)
    : m_host(host),
      m_following(host.history()),
      m_options(std::move(options)),
      m_task(host.clock(), "settings", settings_poll_interval, [this] { follow_settings(); }) {}

GatewayServer::~GatewayServer() = default;

Result<GatewayServer::Addresses> GatewayServer::serve(const GatewayRole& role) {
    const std::lock_guard lock(m_mutex);
    const GatewayRole before = std::exchange(m_role, role);
    if (m_server && role.primary == before.primary && (!role.primary || role.term == before.term))
        m_server->follow(role);
    else if (auto started = restart(); !started)
        return started.error();
    if (m_options.settings) m_task.start();
    return m_options.listen;
}

Result<> GatewayServer::restart() {
    const bool changes_role = m_server != nullptr;
    const auto held_calls = m_options.entry ? m_options.entry->hold() : nullptr;
    m_server.reset();
    if (m_options.settings) {
        report(m_options.settings->refresh(m_role.primary));  // Without the store, the gateway starts with the files that it has.
        m_options.settings->mark_loaded();
    }
    m_host.hub().refresh();
    Addresses& listen = m_options.listen;
    int port = 0;
    grpc::ServerBuilder builder;
    if (auto listening = transport::listen_on(builder, listen.service, &port, m_role.tls, false); !listening) return listening;
    const OperatorServer::Gateway gateway{m_role, settings_poll_interval * (m_options.settings ? 2 : 0)};
    auto server = OperatorServer::start(m_host, builder, listen.service, m_options.metrics_token, gateway);
    if (!server) return server.error();
    listen.service = transport::bound_address(listen.service, port);
    if (const Text why = (*server)->rules_unreadable(); !why.empty()) m_options.warn(why);
    if (!listen.metrics.empty()) {
        auto metrics = (*server)->serve_metrics(listen.metrics, m_options.metrics_identity);
        if (metrics)
            listen.metrics = std::move(metrics).value();
        else if (changes_role)
            m_options.warn(metrics.error().message);  // A failover must not depend on the metrics.
        else
            return metrics.error();
    }
    m_server = std::move(server).value();
    m_server->attach(m_options.entry);
    return base::Ok{};
}

void GatewayServer::follow_settings() {
    const std::lock_guard lock(m_mutex);
    if (!m_server) return report(restart());
    SharedSettings& settings = *m_options.settings;
    const auto refreshed = settings.refresh(m_role.primary);
    auto changed = settings.unloaded();
    if (changed.erase(storage::users_file) != 0)
        if (const auto loaded = m_server->load_users(); !loaded) return report(loaded);
    // Acknowledgements are frequent, so an unconfirmed one must not restart the service and interrupt payments.
    if (changed.erase(std::string(subscriptions::file_name)) != 0) m_server->reload_subscriptions();
    // A primary finds other rules or types than its own only after an unconfirmed change, or if it started without the store.
    if (m_role.primary && !changed.empty()) return report(restart());
    settings.mark_loaded();
    report(refreshed);
}

void GatewayServer::report(const Result<>& followed) {
    m_quiet_failures = followed || m_quiet_failures == 0 ? 0 : m_quiet_failures - 1;
    if (m_quiet_failures > 0) return;
    if (!std::exchange(m_settings_failing, !followed) && !followed)
        m_options.warn(msg("this gateway cannot update its users and other settings: %1", followed.error().message));
}

}  // namespace indoubt::operators
