// SPDX-License-Identifier: GPL-3.0-or-later
// The inside of Cluster: the host of the operator service. It puts the parts together, starts and stops them; each does its own work.
// Internal to cluster.
#pragma once
#include <future>

#include "cluster/cluster.h"
#include "cluster/xa/database_nodes.h"
#include "cluster/control/fault_control.h"
#include "cluster/control/key_admission.h"
#include "cluster/control/leader_desk.h"
#include "cluster/history/log_queries.h"
#include "cluster/config/memory.h"
#include "cluster/repair/log_repairer.h"
#include "cluster/control/node_control.h"
#include "cluster/plan.h"
#include "cluster/control/rejections.h"
#include "net/security/registry.h"
#include "service/history/payment_history.h"
#include "service/history/journal.h"

namespace indoubt::operators {
class OperatorServer;
}

namespace indoubt::cluster {

class Cluster::Impl : public operators::Host {
  public:
    Impl(ClusterOptions options, DataDirectory directory);
    ~Impl() override;
    base::Result<> start();
    void stop();
    const std::string& metrics_address() const { return m_metrics_address; }
    const std::filesystem::path& token_file() const { return m_token_file; }

    const operators::ClusterFacts& facts() const override { return m_facts; }
    std::vector<operators::NodeFacts> nodes() const override;
    operators::Hub& hub() override { return m_hub; }
    operators::PaymentHistory& history() override { return m_history; }
    operators::Journal& journal() override { return m_journal; }
    std::int64_t now_ns() const override { return m_clock.host_ns(); }
    events::Day today() const override { return m_clock.today(); }
    base::Clock& clock() const override { return *m_options.service_clock; }

    // ---- payments and orders go to their nodes: host.cpp ----
    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                          operators::ProgressCallback progress) override;
    bool key_is_unused(const std::string& key) override;
    base::Result<> withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note,
                                   operators::AnswerCallback answer) override;
    base::Result<> order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) override;
    base::Result<> check_order(const base::Xid& xid, events::OrderKind kind, const std::vector<base::NodeId>& nodes) override {
        return m_databases ? m_databases->check(xid, kind, nodes) : base::Result<>(base::Ok{});
    }
    base::Result<> open_accounts(base::NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote& note,
                                 operators::AnswerCallback answer) override;
    base::Result<> set_account(base::NodeId node, const std::string& account, const events::AccountSettings& settings,
                               const events::OperatorNote& note, operators::AnswerCallback answer) override;
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override;

    // ---- nodes and faults ----
    void keep_trace(const base::Xid& xid) override {
        if (m_databases) m_databases->look_at(xid);
        m_node_control.keep_trace(xid);
    }
    base::Result<operators::NodeFacts> control(base::NodeId node, operators::NodeAction action, const events::OperatorNote& note,
                                               std::optional<base::Incarnation> seen) override {
        return journalled(m_node_control.control(node, action, note, !m_facts.faults_allowed, seen));
    }
    base::Result<operators::FaultFacts> add_fault(const std::string& rule, const events::OperatorNote& note) override {
        return journalled(m_fault_control.add(rule, note));
    }
    std::vector<operators::FaultFacts> faults() const override { return m_fault_control.list(); }
    base::Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const events::OperatorNote& note) override {
        return journalled(m_fault_control.clear(id, note));
    }

    // ---- what only the logs know ----
    Past past_payment(const base::Xid& xid, bool wait) override { return m_queries.payment(xid, wait); }
    Past past_account(base::NodeId node, const std::string& account, std::size_t most, std::uint64_t below) override {
        return m_queries.account(node, account, most, below);
    }
    base::Result<std::vector<std::string>> banks_named(base::NodeId node, const std::string& account) override {
        return m_queries.banks_named(node, account);
    }
    base::Result<std::vector<events::EarlierPayment>> paid_like(base::NodeId payer, std::span<const events::Likeness> rows) override {
        return m_queries.paid_like(payer, rows);
    }
    base::Result<Records> records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        return m_queries.records(node, from_lsn, most);
    }
    base::Result<Records> stored_records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        const auto known = m_members.known(node);
        return known ? (*known)->read_log(from_lsn, most) : known.error();
    }
    base::Result<std::int64_t> cut_logs() override { return journalled(m_queries.cut()); }

  private:
    // Returns the result once the journal has what the call did.
    template <class Value>
    base::Result<Value> journalled(base::Result<Value> result) {
        m_journal.sync();
        return result;
    }
    base::Result<> begin_or_count(Submission submission);  // counts it as rejected if no coordinator is up
    base::Result<> begin(Submission submission);
    base::Result<> prepare();  // shape, token, nodes; nothing runs yet
    void add_node(const events::ClusterShape::Member& member, const std::filesystem::path& sockets, std::size_t trace_events);
    base::Result<> open_first_accounts();
    base::Result<> serve();

    const ClusterOptions m_options;
    const ProgramLog m_log;
    DataDirectory m_directory;
    operators::ClusterFacts m_facts;
    Started m_started;  // to be remembered once it runs
    std::string m_token;
    std::filesystem::path m_token_file;
    std::string m_metrics_address;  // empty: nobody may ask there
    HostClock m_clock;
    runtime::FaultBox m_faults;
    operators::Hub m_hub;
    std::optional<MemoryKeeper> m_memory;
    Rejections m_rejections{m_hub, m_clock};
    operators::Journal m_journal{*this, {[this] { m_rejections.report(); }, [this](const Text& what) { m_log(Remark::trouble, what.english()); }}};
    Members m_members;
    Links m_links{m_members};
    const Audit m_audit{m_members, m_log};
    LostRecords m_lost_records{m_members, m_hub, m_log};
    HistoryReplay m_history_replay{m_members, m_hub, m_clock, replayed_records_max(m_options)};
    const LogQueries m_queries{m_members, m_clock, m_options.index_wait_ms};
    FaultControl m_fault_control{m_members, m_faults, m_audit, *this};
    NodeControl m_node_control{m_members, m_links, m_lost_records, m_history_replay, m_audit, m_options, m_log};
    std::unique_ptr<LogRepairer> m_repairer;    // of nodes that have lost records
    std::unique_ptr<LeaderDesk> m_desk;  // where any of several managers may lead
    std::unique_ptr<KeyAdmission> m_admission;  // null: one coordinator knows every key
    std::unique_ptr<DatabaseNodes> m_databases;  // null: this cluster has participants of its own
    operators::PaymentHistory m_history{*this};
    std::unique_ptr<operators::OperatorServer> m_server;
    std::optional<security::Registration> m_registration;
    std::future<void> m_tidied;
    bool m_stopped = false;
};

}  // namespace indoubt::cluster
