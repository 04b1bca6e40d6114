// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the XA transactions of recovery::Recovery through the released operator API. It asks for a refresh once a second, copies the
// decision record into its event logs, and passes operator actions on. It decides nothing, and runs no commit protocol.
#pragma once
#include <atomic>
#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "base/periodic_task.h"
#include "cluster/control/service_host.h"
#include "cluster/xa/record_copier.h"
#include "events/at_server.h"
#include "service/host/worker.h"

namespace indoubt::cluster {

class XaHost final : public ServiceHost {
  public:
    using ServiceHost::ServiceHost;
    ~XaHost() override { XaHost::stop(); }
    base::Result<> start() override;
    void stop() override;

    const operators::ClusterFacts& facts() const override { return *m_current_facts.load(); }
    std::vector<operators::NodeFacts> nodes() const override;
    std::vector<operators::NodeFacts> logs() const override { return m_logs.facts(true); }
    void import_changes() override;
    std::string own_metrics() const override;

    // ---- operator actions: xa_actions.cpp ----
    base::Result<> check_order(const base::Xid& xid, events::OrderKind kind, const std::vector<base::NodeId>& nodes) override;
    base::Result<> order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) override;
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override;
    base::Result<operators::NodeFacts> control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                               std::optional<base::Incarnation> seen) override;
    void keep_trace(const base::Xid& xid) override;  // publishes the transaction's locks and waiters

    // ---- the logs ----
    Past past_payment(const base::Xid& xid, bool wait) override;
    base::Result<Records> records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) override;
    base::Result<std::int64_t> cut_logs() override;

    // ---- there are no payments, accounts or faults here ----
    base::Result<> submit(events::PaymentPtr, std::optional<events::ProtocolChoice>, operators::ProgressCallback) override {
        return no_payments();
    }
    base::Result<> withdraw_scheduled(const std::string&, const events::OperatorNote&, operators::AnswerCallback) override {
        return no_payments();
    }
    base::Result<> open_accounts(base::NodeId, std::vector<events::AccountLine>, const events::OperatorNote&,
                                 operators::AnswerCallback) override {
        return no_accounts();
    }
    base::Result<> set_account(base::NodeId, const std::string&, const events::AccountSettings&, const events::OperatorNote&,
                               operators::AnswerCallback) override {
        return no_accounts();
    }
    base::Result<std::vector<std::string>> banks_named(base::NodeId, const std::string&) override { return no_accounts(); }
    base::Result<std::vector<events::EarlierPayment>> paid_like(base::NodeId, std::span<const events::Likeness>) override {
        return no_payments();
    }
    Past past_account(base::NodeId, const std::string&, std::size_t, std::uint64_t) override { return {}; }
    base::Result<operators::FaultFacts> add_fault(const std::string&, const events::OperatorNote&) override { return no_payments(); }
    std::vector<operators::FaultFacts> faults() const override { return {}; }
    base::Result<std::size_t> clear_faults(std::optional<std::uint64_t>, const events::OperatorNote&) override { return std::size_t{0}; }

  private:
    static base::Error no_payments();
    static base::Error no_accounts();
    void refresh();
    void report_problem(const base::Result<>& result, std::string& last);
    // These need m_mutex.
    base::Result<> follow_servers(const recovery::Snapshot& snapshot);
    base::Result<> follow_availability(const recovery::ServerStatus& server);
    base::Result<> turn(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note);
    base::Result<> audit(const Text& action, base::NodeId target, events::OperatorNote note);

    base::Result<RecordedId> recorded_id_of(const base::Xid& xid);
    bool was_warned(const RecordedId& recorded);
    base::Result<> carry_out(base::NodeId node, const runtime::OperatorOrder& order);
    base::Result<> resolve(base::NodeId node, const RecordedId& recorded, const runtime::OperatorOrder& order);
    void publish_locks(const base::Xid& xid);

    recovery::Recovery& m_recovery = *m_options.xa;
    operators::HubSource& m_source = m_hub.add_source();
    std::mutex m_mutex;  // for m_copier, for changes to m_logs, and for the members down to m_reported
    XaLogs m_logs{m_options, m_directory, m_clock, m_source};
    RecordCopier m_copier{m_recovery, m_logs};
    std::map<base::NodeId, int> m_failed_refreshes;     // in a row
    std::deque<operators::ClusterFacts> m_later_facts;  // callers of facts() may still refer to any of them
    std::string m_refresh_problem, m_copy_problem;      // as last written to the program's log
    std::set<RecordedId> m_warned;                      // an operator has been told that one of its branches has vanished
    std::set<base::Xid> m_locks_wanted;
    struct Reported {
        std::vector<events::AtServer> branches;
        std::chrono::steady_clock::time_point until;
    };
    std::map<std::pair<base::Xid, base::NodeId>, Reported> m_reported;  // locks that need not be published again yet

    std::atomic<const operators::ClusterFacts*> m_current_facts = &m_facts;
    mutable std::mutex m_snapshot_mutex;
    std::shared_ptr<const recovery::Snapshot> m_snapshot;
    std::atomic<bool> m_stopped = false;
    operators::Worker m_actions{"xa-actions"}, m_lock_queries{"xa-locks"};
    base::PeriodicTask m_refresher{base::real_clock(), "xa-refresh", std::chrono::seconds(1), [this] { refresh(); }};
};

}  // namespace indoubt::cluster
