// SPDX-License-Identifier: GPL-3.0-or-later
// The host of a cluster that makes payments. It puts the nodes and their helpers together, starts and stops them. Internal to cluster.
#pragma once
#include <future>

#include "cluster/control/fault_control.h"
#include "cluster/control/key_admission.h"
#include "cluster/control/leader_desk.h"
#include "cluster/history/log_queries.h"
#include "cluster/config/memory.h"
#include "cluster/repair/log_repairer.h"
#include "cluster/control/node_control.h"
#include "cluster/plan.h"
#include "cluster/control/rejections.h"
#include "cluster/control/service_host.h"

namespace indoubt::cluster {

class PaymentHost final : public ServiceHost {
  public:
    using ServiceHost::ServiceHost;
    ~PaymentHost() override;
    base::Result<> start() override;
    void stop() override;
    std::vector<operators::NodeFacts> nodes() const override;

    // ---- payments and orders go to their nodes: host.cpp ----
    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                          operators::ProgressCallback progress) override;
    bool key_is_unused(const std::string& key) override;
    base::Result<> withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note,
                                   operators::AnswerCallback answer) override;
    base::Result<> order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) override;
    base::Result<> open_accounts(base::NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote& note,
                                 operators::AnswerCallback answer) override;
    base::Result<> set_account(base::NodeId node, const std::string& account, const events::AccountSettings& settings,
                               const events::OperatorNote& note, operators::AnswerCallback answer) override;
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override;

    // ---- nodes and faults ----
    void keep_trace(const base::Xid& xid) override { m_node_control.keep_trace(xid); }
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
    void publish_pending() override { m_rejections.report(); }
    base::Result<> begin_or_count(Submission submission);  // counts it as rejected if no coordinator is up
    base::Result<> begin(Submission submission);
    base::Result<> prepare();  // shape, token, nodes; nothing runs yet
    void add_node(const events::ClusterShape::Member& member, const std::filesystem::path& sockets, std::size_t trace_events);
    base::Result<> open_first_accounts();

    Started m_started;  // to be remembered once it runs
    runtime::FaultBox m_faults;
    Rejections m_rejections{m_hub, m_clock};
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
    std::future<void> m_tidied;
    bool m_stopped = false;
};

}  // namespace indoubt::cluster
