// SPDX-License-Identifier: GPL-3.0-or-later
// What every host of the operator service has: the data directory, the clock, the hub, the journal, the history and the listening
// service. PaymentHost adds nodes that make payments, and XaHost adds XA transactions. Internal to cluster.
#pragma once
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "cluster/config/data_directory.h"
#include "cluster/config/memory.h"
#include "cluster/config/options.h"
#include "cluster/node/clock.h"
#include "net/security/registry.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "service/host/host.h"
#include "service/host/shared_settings.h"

namespace indoubt::operators {
class GatewayServer;
class OperatorServer;
}  // namespace indoubt::operators

namespace indoubt::cluster {

using operators::GatewayRole;

class ServiceHost : public operators::Host {
  public:
    ServiceHost(ClusterOptions options, DataDirectory directory);
    ~ServiceHost() override;
    virtual base::Result<> start() = 0;
    virtual void stop() = 0;  // also after a failed start; further calls do nothing
    const std::string& metrics_address() const { return m_metrics_address; }
    const std::filesystem::path& token_file() const { return m_token_file; }
    const std::string& token() const { return m_token; }

    const operators::ClusterFacts& facts() const override { return m_facts; }
    operators::Hub& hub() override { return m_hub; }
    operators::PaymentHistory& history() override { return m_history; }
    operators::Journal& journal() override { return m_journal; }
    std::int64_t now_ns() const override { return m_clock.host_ns(); }
    std::int64_t machine_ns() const override { return m_clock.now_ns(); }
    events::Day today() const override { return m_clock.today(); }
    base::Clock& clock() const override { return *m_options.service_clock; }
    base::Result<> check_settings() override;
    base::Result<> save_setting(std::string_view name, const std::string& content) override;
    base::Result<> save_progress(std::string_view name, const std::string& content) override;
    std::int64_t restore_to_accept_ns() const override { return m_restore_to_accept_ns; }
    void restore_accepted() override;
    bool settings_outdated() const { return m_settings && m_settings->outdated(); }

  protected:
    // Makes the token, chooses the address and limits the hub's memory.
    base::Result<> prepare_service(const MemoryShares& shares);
    // Creates the feed key unless it exists. It is random, unless gateways without etcd pass a `seed` that they all have.
    base::Result<> prepare_feed_key(const std::string& seed = {});
    base::Result<> serve();
    // Serves as a gateway instead. Call it again when the role may have changed, or after an error, but not during or after stop_serving().
    // A promotion or demotion restarts the service, which waits for the calls in progress.
    base::Result<> serve(const GatewayRole& role);
    void share_settings(operators::SettingsStore store);  // before the first serve(); the store is used until stop_serving() returns
    void stop_serving();
    void close_history();              // after the last event
    virtual void publish_pending() {}  // gives the hub the events that the journal must not miss

    // Returns the result once the journal has what the call did.
    template <class Value>
    base::Result<Value> journalled(base::Result<Value> result) {
        m_journal.sync();
        return result;
    }

    const ClusterOptions m_options;
    const ProgramLog m_log;
    DataDirectory m_directory;
    std::int64_t m_restore_to_accept_ns;
    operators::ClusterFacts m_facts;
    std::string m_token;
    HostClock m_clock;
    operators::Hub m_hub;
    operators::Journal m_journal{*this,
                                 {[this] { publish_pending(); }, [this](const Text& what) { m_log(Remark::trouble, what.english()); }}};

  private:
    std::filesystem::path m_token_file;
    std::string m_metrics_address;  // empty: there is no metrics endpoint
    std::optional<MemoryKeeper> m_memory;
    operators::PaymentHistory m_history{*this};
    std::unique_ptr<operators::OperatorServer> m_server;
    std::optional<operators::SharedSettings> m_settings;
    std::unique_ptr<operators::GatewayServer> m_gateway_server;
    std::mutex m_registration_mutex;
    std::optional<security::Registration> m_registration;
};

}  // namespace indoubt::cluster
