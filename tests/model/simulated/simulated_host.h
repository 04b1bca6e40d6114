// SPDX-License-Identifier: GPL-3.0-or-later
// The service's Host port over a simulated cluster, for one run of the service. It supports what the model-based test uses: there is no
// audit log, nodes can only be restarted, and faults can only be added.
#pragma once
#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/simulated/simulated_cluster.h"
#include "service/history/journal.h"
#include "service/history/payment_history.h"
#include "support/fake_clock.h"
#include "view/fold/view.h"

namespace indoubt::tests {

class SimulatedHost final : public operators::Host {
  public:
    template <class T = base::Ok>
    using Result = base::Result<T>;
    using NodeId = base::NodeId;
    using Note = events::OperatorNote;
    using Answer = operators::AnswerCallback;

    SimulatedHost(SimulatedCluster& cluster, const std::string& address, const std::string& directory, const std::set<NodeId>& down = {})
        : m_cluster(cluster), m_hub([&cluster] { return cluster.now_ns(); }) {
        m_facts.shape = cluster.shape();
        m_facts.address = address;
        m_facts.data_directory = directory;
        m_facts.trace = "all";
        cluster.start(m_hub.add_source(), down);
        m_hub.start();
        catch_up();
    }
    ~SimulatedHost() override { m_cluster.kill(); }

    // Unlike the hub's own function, this has no time limit.
    void catch_up() {
        while (!m_hub.catch_up()) {
        }
    }

    // Advances the nodes and the service's periodic tasks together. The tasks run on the calling thread.
    void advance(std::int64_t duration_ns) {
        constexpr std::int64_t step_most_ns = 250 * simulation::ms;
        for (; duration_ns > 0; duration_ns -= step_most_ns) {
            const std::int64_t step_ns = std::min(duration_ns, step_most_ns);
            m_cluster.advance(step_ns);
            m_clock.advance(std::chrono::nanoseconds(step_ns));
        }
    }

    const operators::ClusterFacts& facts() const override { return m_facts; }
    std::vector<operators::NodeFacts> nodes() const override {
        std::vector<operators::NodeFacts> all;
        for (const auto& member : m_facts.shape.members) all.push_back(m_cluster.facts(member.node));
        m_hub.with_view([&](const view::View& view) {
            for (auto& one : all)
                if (const auto* row = view.node(one.node)) one.in_doubt = row->in_doubt;
        });
        return all;
    }
    operators::Hub& hub() override { return m_hub; }
    operators::PaymentHistory& history() override { return m_history; }
    operators::Journal& journal() override {
        std::call_once(m_journal_opened, [this] { m_journal.open(); });
        return m_journal;
    }
    std::int64_t now_ns() const override { return m_cluster.now_ns(); }
    base::Clock& clock() const override { return m_clock; }

    Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol,
                    operators::ProgressCallback progress) override {
        runtime::Submit input;
        input.payment = std::move(payment);
        input.protocol = std::move(protocol);
        return m_cluster.submit(std::move(input), std::move(progress));
    }
    Result<> order(NodeId node, runtime::OperatorOrder order, Answer answer) override {
        return m_cluster.request(node, std::move(order), std::move(answer));
    }
    Result<> open_accounts(NodeId node, std::vector<events::AccountLine> lines, const Note& note, Answer answer) override {
        return m_cluster.request(node, runtime::OpenAccounts{0, std::move(lines), std::make_shared<const Note>(note)}, std::move(answer));
    }
    Result<> set_account(NodeId node, const std::string& account, const events::AccountSettings& settings, const Note& note,
                         Answer answer) override {
        auto sent =
            m_cluster.request(node, runtime::SetAccount{0, account, settings, std::make_shared<const Note>(note)}, std::move(answer));
        m_cluster.notify(coordinator(), runtime::AccountChanged{node, account});
        return sent;
    }
    Result<> withdraw_scheduled(const std::string& key, const Note& note, Answer answer) override {
        return m_cluster.request(coordinator(), runtime::WithdrawParked{0, key, std::make_shared<const Note>(note)}, std::move(answer));
    }
    Result<> remark(NodeId node, const base::Xid& xid, std::shared_ptr<const Note> note, Answer answer) override {
        return m_cluster.request(node, runtime::AuditOrder{0, std::move(note), xid}, std::move(answer));
    }

    std::shared_ptr<const events::Safeguards> safeguards(NodeId node) const override { return m_cluster.safeguards(node); }
    Result<> log_safeguards(NodeId node, std::vector<events::RecordPtr> records, Answer answer) override {
        return m_cluster.request(node, runtime::RepairRecords{0, std::move(records)}, std::move(answer));
    }

    void keep_trace(const base::Xid&) override {}  // Every event is published.
    Result<operators::NodeFacts> control(NodeId node, operators::NodeAction action, const Note&,
                                         std::optional<base::Incarnation>) override {
        if (action != operators::NodeAction::restart) return not_simulated();
        m_cluster.restart(node);
        return m_cluster.facts(node);
    }
    Result<operators::FaultFacts> add_fault(const std::string& text, const Note&) override {
        const auto rule = runtime::parse_fault(text);
        if (!rule) return rule.error();
        return operators::FaultFacts{m_cluster.faults().add(*rule), rule->text};
    }
    std::vector<operators::FaultFacts> faults() const override { return {}; }
    Result<std::size_t> clear_faults(std::optional<std::uint64_t>, const Note&) override { return not_simulated(); }

    Past past_payment(const base::Xid& xid, bool) override {
        Past past;
        for (const auto& member : m_facts.shape.members) add_records(past, member.node, [&](const auto& log) { return log.payment(xid); });
        std::ranges::stable_sort(past.events, [](const auto& a, const auto& b) { return events::position(a) < events::position(b); });
        return past;
    }
    Past past_account(NodeId node, const std::string& account, std::size_t most, std::uint64_t below) override {
        Past past;
        add_records(past, node, [&](const auto& log) { return log.account(account, most, below); });
        return past;
    }
    Result<std::vector<events::EarlierPayment>> paid_like(NodeId payer, std::span<const events::Likeness> rows) override {
        const auto log = m_cluster.log(payer);
        if (!log) return log.error();
        return (*log)->paid_like(rows, today());
    }
    Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        const auto log = m_cluster.log(node);
        if (!log) return log.error();
        return Records{(*log)->read(from_lsn, most).value(), (*log)->stats().synced_lsn};
    }
    Result<Records> stored_records(NodeId node, std::uint64_t from_lsn, std::size_t most) override {
        return m_cluster.stored_records(node, from_lsn, most);
    }
    Result<std::vector<std::string>> banks_named(NodeId, const std::string&) override { return not_simulated(); }
    Result<std::int64_t> cut_logs() override { return now_ns(); }  // The nodes do not run between requests.

  private:
    static base::Error not_simulated() { return {base::ErrorCode::unimplemented, "this call is not simulated"}; }
    NodeId coordinator() const { return m_facts.shape.coordinator; }

    template <class Query>
    void add_records(Past& past, NodeId node, const Query& query) {
        const auto log = m_cluster.log(node);
        if (!log) {
            past.complete = false;
            past.missing.push_back(node);
            return;
        }
        const storage::FoundRecords found = query(**log).value();
        past.complete = past.complete && found.complete;
        past.older_hlc = found.older_hlc;
        for (const events::Event& event : found.events) past.events.emplace_back(event).durable = false;  // No sync will follow.
    }

    SimulatedCluster& m_cluster;
    operators::ClusterFacts m_facts;
    mutable FakeClock m_clock;
    operators::Hub m_hub;
    operators::PaymentHistory m_history{*this};
    std::once_flag m_journal_opened;
    operators::Journal m_journal{*this};
};

}  // namespace indoubt::tests
