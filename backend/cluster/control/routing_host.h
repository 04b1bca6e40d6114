// SPDX-License-Identifier: GPL-3.0-or-later
// Routes the operator service's payments, actions and log queries to the nodes. PaymentHost runs those in its own process, and Gateway
// reaches them on other hosts.
#pragma once
#include "cluster/control/key_admission.h"
#include "cluster/control/leader_desk.h"
#include "cluster/control/rejections.h"
#include "cluster/control/service_host.h"
#include "cluster/history/log_queries.h"
#include "cluster/repair/control_copies.h"

namespace indoubt::cluster {

class RoutingHost : public ServiceHost {
  public:
    using ServiceHost::ServiceHost;

    std::vector<operators::NodeFacts> nodes() const override;

    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                          operators::ProgressCallback progress) override;
    std::vector<bool> keys_are_unused(const std::vector<std::string>& keys) override;
    void count_rejected(events::PaymentPtr payment, const Text& why, base::NodeId node) override {
        m_rejections.add(node.empty() ? m_roster.coordinator().id() : node, why, std::move(payment), m_roster.shape().protocol);
    }
    operators::Availability availability() override;
    base::NodeId node_below_reserve(const events::Payment& payment) override;
    void retry_stored_payments() override { notify_schedule({m_roster.coordinator().id(), {}}); }
    base::Result<> withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note,
                                      operators::AnswerCallback answer) override;
    base::Result<> order(base::NodeId node, runtime::OperatorOrder order, operators::AnswerCallback answer) override;
    base::Result<> open_accounts(base::NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote& note,
                                 operators::AnswerCallback answer) override;
    base::Result<> review_store(base::NodeId node, events::StoreRequest request, operators::AnswerCallback answer) override;
    base::Result<> set_account(base::NodeId node, const std::string& account, const events::AccountSettings& settings,
                               const events::OperatorNote& note, operators::AnswerCallback answer) override;
    base::Result<> remark(base::NodeId node, const base::Xid& xid, std::shared_ptr<const events::OperatorNote> note,
                          operators::AnswerCallback answer) override;

    std::shared_ptr<const events::Safeguards> safeguards(base::NodeId node) const override {
        const Member* member = m_roster.find(node);
        return member ? member->safeguards().get().table : nullptr;
    }
    base::Result<> log_safeguards(base::NodeId node, std::vector<events::RecordPtr> records, operators::AnswerCallback answer) override;
    base::Result<> copy_controls(base::NodeId node, bool wait) override { return m_copier.copy(node, wait); }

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
        const auto known = m_roster.known(node);
        return known ? (*known)->read_log(from_lsn, most) : known.error();
    }

  protected:
    void start_routing();  // once the nodes run
    void stop_routing();   // before they stop

    Roster m_roster;
    Rejections m_rejections{m_hub, m_clock};
    std::unique_ptr<KeyAdmission> m_admission;  // null: one coordinator knows every key

  private:
    void publish_pending() override { m_rejections.report(); }
    base::Result<> begin_or_count(RoutedPayment submission);  // counts it as rejected if no coordinator is up
    bool accepts_only_retries(const events::Payment& payment);
    base::Result<> begin(RoutedPayment submission);
    void notify_schedule(const runtime::AccountChanged& change) const;
    operators::AnswerCallback notifying_schedule(runtime::AccountChanged change, operators::AnswerCallback answer);
    base::NodeId leader();  // of the Raft group, as the view showed it a moment ago; empty: none

    const LogQueries m_queries{m_roster, m_clock, m_options.index_wait_ms};
    ControlCopier m_copier{m_roster, m_hub, m_clock};
    operators::Worker m_key_asker{"key-asker"};
    std::atomic<std::int64_t> m_disks_fine_until_ns = 0, m_leader_until_ns = 0;
    std::atomic<base::NodeId> m_leader{};
    std::unique_ptr<LeaderDesk> m_leaders;  // where any of several managers may lead
};

}  // namespace indoubt::cluster
