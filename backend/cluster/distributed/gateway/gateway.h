// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the operator service for a cluster on several hosts, on mirrors of all nodes' logs (resources/docs/internals/hosts.md).
#pragma once

#include "cluster/control/routing_host.h"
#include "cluster/distributed/gateway/log_comparison.h"
#include "cluster/distributed/gateway/remote_faults.h"
#include "cluster/history/history_replay.h"
#include "cluster/repair/log_repairer.h"
#include "storage/disk/directory_files.h"

namespace indoubt::cluster {

inline constexpr std::int64_t restart_time_max_ns = 10'000'000'000;  // After that, a node or a primary counts as absent.

class Gateway final : public RoutingHost {
  public:
    struct Setup {
        const hosts::ClusterFile& file;
        std::string host;  // its own
        std::shared_ptr<const events::ClusterShape> shape;
        Terms& terms;
        std::optional<operators::SettingsStore> settings;  // with etcd
        std::function<bool()> cancelled;                   // ends the wait for a long copy in start()
        std::function<void(Rejection)> share_rejection = {};
        std::function<base::Result<>(const std::string&, const std::function<base::Result<>()>&)> publish = {};  // RollingChange; with etcd
    };
    Gateway(ClusterOptions options, DataDirectory directory, Setup setup)
        : RoutingHost(std::move(options), std::move(directory)), m_setup(std::move(setup)) {
        m_restore_to_accept_ns = storage::restore_to_accept_ns(m_directory.path().parent_path());  // that of its host
    }
    ~Gateway() override;

    // These three belong to one thread at a time, and are in gateway_start.cpp.
    base::Result<> start() override;
    void stop() override;
    base::Result<> update_role(const Text& no_primary_cause);  // call it regularly

    std::optional<base::Error> mirror_failure() const;  // The gateway cannot continue after one.

    std::vector<view::HostFacts> hosts() const override;
    void examine_files(std::vector<rpcs::Finding>& findings) override;
    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                          operators::ProgressCallback progress) override;
    bool expects_primary() const override;
    base::Result<> apply_configuration(const std::string& cluster_file, const std::function<base::Result<>()>& audit) override;
    void keep_trace(const base::Xid& xid) override;
    base::Result<view::NodeFacts> control(base::NodeId node, view::NodeAction action, const events::OperatorNote& note,
                                          std::optional<base::Incarnation> seen) override;
    base::Result<view::FaultFacts> add_fault(const std::string& rule, const events::OperatorNote& note) override {
        return journalled(m_faults.add(rule, note));
    }
    std::vector<view::FaultFacts> faults() const override { return m_faults.list(); }
    base::Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const events::OperatorNote& note) override {
        return journalled(m_faults.clear(id, note));
    }

    Past past_payment(const base::Xid& xid, bool wait) override;
    base::Result<std::int64_t> await_records() override { return sync_mirrors(); }
    Past past_account(base::NodeId node, const std::string& account, std::size_t most, std::uint64_t below) override;
    base::Result<std::vector<std::string>> banks_named(base::NodeId node, const std::string& account) override;
    base::Result<std::vector<events::EarlierPayment>> paid_like(base::NodeId payer, std::span<const events::Likeness> rows) override;
    base::Result<std::int64_t> cut_logs() override;

  private:
    base::Result<> open_mirrors();
    base::Result<std::map<std::string, std::int64_t>> fill_mirrors();  // returns each host's watermark
    void connect(const std::map<std::string, std::int64_t>& watermarks);
    void replay_mirrors();
    std::int64_t barrier();
    // Waits until the mirrors of the reachable nodes hold all that was written before the call, and returns that time.
    base::Result<std::int64_t> sync_mirrors();
    void send_verdicts();
    void follow_restarts();
    bool can_commit(const RemoteNode& node) const;
    // Gives admission the idempotency keys that another gateway may have submitted to `host`, or to any host if it is null. Regular calls
    // without `all` keep a call with `all` short.
    void learn_keys(const RemoteHost* host, bool all);
    void save_contacts();

    const Setup m_setup;
    LinkContext m_context{m_setup.file, m_setup.terms, m_clock};
    Mirrors m_mirrors;
    LogComparison m_comparison{m_roster};
    RemoteHosts m_hosts;
    RemoteNodes m_nodes;
    const Audit m_audit{m_roster, m_log};
    RemoteFaults m_faults{m_roster, m_hosts, m_audit, m_hub, m_clock};
    std::atomic<std::uint64_t> m_primary_term = 0;  // 0 as a standby
    std::unique_ptr<LogRepairer> m_repairer;        // as the primary
    std::mutex m_keys_mutex;
    std::mutex m_restart_mutex;  // orders follow_restarts() and the end of `node stop`
    // Uptimes until which a primary is expected: after another host's orderly stop, and after this gateway's start.
    std::atomic<std::int64_t> m_restart_until_ns = 0, m_start_until_ns = 0;
    bool m_stopped = false;
    base::PeriodicTask m_contact_task{base::real_clock(), "contacts", std::chrono::seconds(1), [this] { save_contacts(); }};
    base::PeriodicTask m_task{base::real_clock(), "gateway", std::chrono::milliseconds(100), [this] {
                                  follow_restarts();
                                  send_verdicts();
                                  learn_keys(nullptr, false);
                                  m_faults.refresh();
                              }};
};

}  // namespace indoubt::cluster
