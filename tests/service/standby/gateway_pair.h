// SPDX-License-Identifier: GPL-3.0-or-later
// Two gateways on fake hosts, with real TLS servers and a settings store in memory.
#pragma once
#include <grpcpp/client_context.h>

#include <QTemporaryDir>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/security/authority.h"
#include "net/security/token.h"
#include "net/transport/channel.h"
#include "service/fake_host.h"
#include "service/grpc/gateway_server.h"

namespace indoubt::tests {

inline const std::string gateway_owner_token(64, 'a'), gateway_metrics_token(64, 'b');

class MemorySettings {
  public:
    std::atomic<bool> down = false, loses_responses = false;

    operators::SettingsStore store() {
        return {[this](const std::string& name, const std::string& content) -> Result<> {
                    const std::lock_guard lock(m_mutex);
                    if (!down) m_files[name] = content;
                    if (down || loses_responses) return base::unavailable("timed out");
                    return base::Ok{};
                },
                [this]() -> Result<operators::SettingsStore::Files> {
                    const std::lock_guard lock(m_mutex);
                    if (down) return base::unavailable("no majority");
                    return m_files;
                }};
    }
    void clear() {
        const std::lock_guard lock(m_mutex);
        m_files.clear();
    }

  private:
    std::mutex m_mutex;
    operators::SettingsStore::Files m_files;
};

struct TokenContext : grpc::ClientContext {
    explicit TokenContext(const std::string& token = gateway_owner_token) {
        if (!token.empty()) AddMetadata("authorization", "Bearer " + token);
        set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(60));
    }
};

class FakeGateway : public FakeHost {
  public:
    using Stub = v1::OperatorService::Stub;

    FakeGateway(const security::TlsFiles& tls, MemorySettings& shared) : m_settings(m_directory.path().toStdString(), shared.store()) {
        m_own_facts.data_directory = m_directory.path().toStdString();
        m_role = {.tls = tls, .owner_token_hash = security::hash_of_token(gateway_owner_token), .gateway_name = "gateway.test"};
        // No other test uses this loopback address, so none can take the port during a restart.
        m_server.emplace(*this,
                         operators::GatewayServer::Options{{"127.0.44.1:0"}, gateway_metrics_token, &m_settings, [](const Text&) {}});
    }

    void promote() {
        m_role.primary = true;
        ++m_role.term;
        address = m_server->serve(m_role).value().service;
    }
    void follow(const std::string& primary, const Text& cause = {}) {
        m_role.primary = false;
        m_role.primary_address = primary;
        m_role.no_primary_cause = cause;
        address = m_server->serve(m_role).value().service;
    }
    void stop() { m_server.reset(); }

    std::shared_ptr<grpc::Channel> channel() const {
        return transport::open_channel(address, transport::Use::calls, {{m_role.tls.ca_file, {}}, m_role.gateway_name});
    }
    template <class Request, class Reply>
    std::pair<grpc::Status, Reply> call(grpc::Status (Stub::*method)(grpc::ClientContext*, const Request&, Reply*),
                                        const Request& request = {}, const std::string& token = gateway_owner_token) const {
        TokenContext context(token);
        Reply reply;
        const grpc::Status status = (Stub(channel()).*method)(&context, request, &reply);
        return {status, reply};
    }
    bool accepts(const std::string& token) const { return call(&Stub::ListPeople, {}, token).first.ok(); }

    const operators::ClusterFacts& facts() const override { return m_own_facts; }
    Result<> check_settings() override { return m_settings.check(); }
    Result<> save_setting(std::string_view name, const std::string& content) override {
        return m_settings.save(std::string(name), content, now_ns());
    }

    std::string address;

  private:
    QTemporaryDir m_directory;
    operators::ClusterFacts m_own_facts = FakeHost::facts();
    operators::SharedSettings m_settings;
    operators::GatewayRole m_role;
    std::optional<operators::GatewayServer> m_server;
};

struct GatewayPair {
    GatewayPair() {
        const std::int64_t now = security::system_time_ns(), hour = 3'600'000'000'000;
        const security::Authority authority{tls.ca_file, directory.filePath("ca.key").toStdString()};
        authority.create("Test", now - hour, now + 2 * hour).value();
        authority.issue("gateway", {{"gateway.test"}, now - hour, now + hour}, tls.identity_file).value();
        first.promote();
        second.follow(first.address);
    }
    ~GatewayPair() {
        second.stop();
        first.stop();
    }

    QTemporaryDir directory;
    const security::TlsFiles tls{directory.filePath("ca.pem").toStdString(), directory.filePath("host.pem").toStdString()};
    MemorySettings shared;
    FakeGateway first{tls, shared}, second{tls, shared};
};

}  // namespace indoubt::tests
