// SPDX-License-Identifier: GPL-3.0-or-later
// The operator service of a gateway. It restarts the OperatorServer when the gateway is promoted or demoted, so that a new primary recovers
// its state from the logs and settings exactly as a restarted daemon does. It also loads changes of the shared settings. Thread-safe.
#pragma once
#include <functional>
#include <memory>
#include <mutex>
#include <string>

#include "base/periodic_task.h"
#include "service/alerts/primary_watch.h"
#include "service/history/payment_history.h"
#include "service/host/host.h"
#include "service/host/shared_settings.h"

namespace indoubt::transport {
class UnaryEntry;
}

namespace indoubt::operators {

class OperatorServer;

class GatewayServer {
  public:
    struct Addresses {
        std::string service;
        std::string metrics = {};  // empty: there is no metrics endpoint
    };
    struct Options {
        Addresses listen;
        std::string metrics_token;
        SharedSettings* settings = nullptr;  // null: the cluster has no shared store
        std::function<void(const Text&)> warn;
        std::string metrics_identity = {};  // see http::Server
        std::shared_ptr<transport::UnaryEntry> entry = nullptr;
    };
    GatewayServer(Host& host, Options options);
    ~GatewayServer();

    // Returns the addresses with their bound ports, which stay the same. A restart waits for the calls in progress.
    Result<Addresses> serve(const GatewayRole& role);

  private:
    void follow_settings();
    // These need m_mutex.
    Result<> restart();
    void report(const Result<>& followed);

    Host& m_host;
    const PaymentHistory::Running m_following;  // continues across restarts
    std::mutex m_mutex;
    Options m_options;
    GatewayRole m_role;
    bool m_settings_failing = false;
    int m_quiet_failures = 20;                 // A host that has just started needs a moment to reach the store.
    std::unique_ptr<OperatorServer> m_server;  // null after a failed start
    PrimaryWatch m_primary_watch{m_host};
    base::PeriodicTask m_task;
};

}  // namespace indoubt::operators
