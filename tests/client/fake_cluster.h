// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster as far as an importer can tell: accounts, balances, idempotency keys of what was paid. It answers at once, on the caller's
// thread, and can be told to die or to stay silent.
#pragma once
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "base/account_number.h"
#include "client/api/operator_client.h"
#include "client/api/payment_lists.h"

namespace indoubt::tests {

class FakeCluster : public client::OperatorClient {
  public:
    struct Account {
        base::Currency currency;
        std::int64_t minor = 0;
    };
    std::map<std::pair<base::NodeId, std::string>, Account> accounts_open;
    std::map<std::string, base::Xid> paid;  // by idempotency key
    std::string today;                      // "2026-12-20": what is dated later is kept; empty: all is paid at once
    std::map<std::string, events::PaymentPtr> waiting;  // what is kept, by idempotency key
    std::vector<events::Payment> seen;
    std::vector<client::OrderRequest> ordered;  // it refuses them
    std::optional<std::size_t> dies_after;  // answers so many, then only errors
    bool silent = false;                    // never answers
    bool books = true;                      // or it decides, and a branch never hears of it
    std::map<std::string, client::SubmitReply> compared;  // what it says of a row before anything is paid, by end-to-end id; others are new
    bool allows_duplicates = false;         // as it was told
    int joins_an_abort = 0;                 // so many first answers are those of an abort under way
    int locked = 0;                         // so many first answers are that it waited too long for a lock

    static events::ClusterShape shape() {
        events::ClusterShape shape;
        shape.coordinator = base::NodeId::of("T");
        shape.members = {{shape.coordinator, "Coordinator", ""},
                         {base::NodeId::of("A"), "Hafenbank", "HAFBDEH0XXX"},
                         {base::NodeId::of("B"), "Banque du Lac", "BLACLUL0XXX"},
                         {base::NodeId::of("C"), "Kestrel Pay", "KSTLNLA0XXX"}};
        return shape;
    }
    std::int64_t total() const {
        std::int64_t sum = 0;
        for (const auto& [key, account] : accounts_open) sum += account.minor;
        return sum;
    }

    client::SubmitReply comparison_for(const events::Payment& payment) const {
        const auto answer = compared.find(payment.refs.end_to_end_id);
        return answer == compared.end() ? client::SubmitReply{} : answer->second;
    }
    base::Result<client::SubmitReply> pay(const events::Payment& payment) {
        if (dies_after && seen.size() >= *dies_after) return base::unavailable("T is gone");
        seen.push_back(payment);
        client::SubmitReply reply;
        reply.xid = {base::NodeId::of("T"), 1, seen.size()};
        if (joins_an_abort > 0) {
            --joins_an_abort;
            reply.outcome = events::Outcome::abort;
            reply.duplicate = true;
            return reply;
        }
        if (locked > 0) {
            --locked;
            return refuse(reply, events::Refusal::lock_timeout, "no lock within 1000 ms");
        }
        if (const auto before = paid.find(payment.idempotency_key); before != paid.end()) {
            reply.xid = before->second;
            reply.outcome = events::Outcome::commit;
            reply.duplicate = true;
            return reply;
        }
        if (!today.empty() && payment.execution_date > today) {
            reply.xid = {};
            reply.duplicate = !waiting.try_emplace(payment.idempotency_key, std::make_shared<const events::Payment>(payment)).second;
            reply.parked_until = payment.execution_date;
            reply.text = "kept until " + reply.parked_until + ", and paid on that day";
            return reply;
        }
        for (const auto& booked : payment.legs) {
            // A participant checks all its accounts before it checks funds.
            for (const auto& leg : payment.legs) {
                if (leg.node != booked.node) continue;
                const auto found = accounts_open.find({leg.node, leg.name()});
                if (found == accounts_open.end())
                    return refuse(reply, events::Refusal::unknown_account, leg.account + " is not known at " + leg.node.name());
                if (found->second.currency != leg.amount.currency) return refuse(reply, events::Refusal::wrong_currency, "");
            }
            if (accounts_open.at({booked.node, booked.name()}).minor + booked.signed_minor() < 0)
                return refuse(reply, events::Refusal::insufficient_funds, "");
        }
        for (const auto& leg : payment.legs) accounts_open[{leg.node, leg.name()}].minor += leg.signed_minor();
        paid[payment.idempotency_key] = reply.xid;
        reply.outcome = events::Outcome::commit;
        return reply;
    }

    base::Result<client::ClusterInfo> info() override {
        client::ClusterInfo info;
        info.shape = shape();
        return info;
    }
    base::Result<client::SubmitReply> submit(const events::Payment& payment, std::optional<events::ProtocolChoice>, client::Wait) override {
        return pay(payment);
    }
    std::unique_ptr<client::SubmitSession> submit_session() override { return std::make_unique<Session>(*this); }
    base::Result<std::size_t> open_accounts(base::NodeId node, const std::vector<events::AccountLine>& lines, const std::string&) override {
        for (const auto& line : lines)
            if (const auto found = accounts_open.find({node, line.name()}); found != accounts_open.end() && found->second.currency != line.currency)
                return base::failed_precondition("account " + line.account + " is kept in another currency");
        std::size_t opened = 0;
        for (const auto& line : lines)
            opened += accounts_open.try_emplace({node, line.name()}, Account{line.currency, line.posted_minor}).second;
        return opened;
    }

    std::unique_ptr<client::Subscription> watch(client::EventSink& sink, std::uint64_t) override {
        sink.whole(true);
        return nullptr;
    }
    base::Result<client::ClusterClock> clock() override { return unused(); }
    base::Result<client::ScheduledList> scheduled(const std::string&, std::size_t) override {
        client::ScheduledList list;
        for (const auto& [key, payment] : waiting) list.payments.push_back({payment, "dated", payment->execution_date, 0, "waiting", {}, "", ""});
        list.matched = list.payments.size();
        return list;
    }
    base::Result<client::ParkedPayment> withdraw_scheduled(const client::WithdrawOrder&, client::Coverages*) override { return unused(); }
    base::Result<client::TransactionList> list(const std::string&, std::size_t) override { return unused(); }
    base::Result<client::TransactionList> page(const client::PageRequest&, std::stop_token) override { return unused(); }
    base::Result<client::TransactionList> export_payments(const client::PageRequest& request, const client::TakePayments& take,
                                                          std::stop_token stop) override {
        return client::export_by_pages(*this, request, take, stop);
    }
    base::Result<base::Xid> resolve_reference(const std::string&) override { return unused(); }
    base::Result<view::TransactionPtr> show(const base::Xid&, client::Coverages*) override { return unused(); }
    base::Result<std::vector<events::Event>> timeline(const base::Xid&, client::Coverages*) override { return unused(); }
    base::Result<std::vector<events::Event>> records(base::NodeId, std::uint64_t, std::size_t, client::Coverages*) override { return unused(); }
    base::Result<client::PointInTime> moment(std::int64_t, std::size_t) override { return unused(); }
    base::Result<client::HistorySpan> history_span() override { return unused(); }
    base::Result<view::AccountRow> set_account(const client::AccountOrder&, client::Coverages*) override { return unused(); }
    base::Result<client::OrderReply> order(const client::OrderRequest& order) override {
        ordered.push_back(order);
        return unused();
    }
    base::Result<client::OrderList> orders(const client::OrderQuestion&) override { return unused(); }
    base::Result<client::NodeStatus> restart(base::NodeId, base::Incarnation, const std::string&) override { return unused(); }
    base::Result<client::NodeStatus> accept_loss(base::NodeId, const std::string&, const std::string&, client::Coverages*) override { return unused(); }
    base::Result<client::NodeStatus> node(base::NodeId, client::NodeAction, const std::string&, client::Coverages*) override { return unused(); }
    base::Result<client::Fault> add_fault(const std::string&, const std::string&, client::Coverages*) override { return unused(); }
    base::Result<std::vector<client::Fault>> faults(client::Coverages*) override { return unused(); }
    base::Result<std::size_t> clear_faults(std::optional<std::uint64_t>, const std::string&, client::Coverages*) override { return unused(); }
    base::Result<client::AccountList> accounts(const std::string&, std::size_t, std::int64_t) override { return unused(); }
    base::Result<client::AccountList> accounts_of(const std::vector<std::string>& numbers) override {
        client::AccountList list;
        for (const auto& [key, account] : accounts_open)
            if (std::find(numbers.begin(), numbers.end(), base::parts_of(key.second).number) != numbers.end())
                list.accounts.push_back({key.first, key.second, "", account.currency, account.minor, account.minor});
        return list;
    }
    base::Result<client::AccountHistory> history(const std::string&, std::size_t) override { return unused(); }
    base::Result<client::AccountHistory> older_bookings(base::NodeId, const std::string&, std::int64_t) override { return unused(); }
    base::Result<> keep_trace(const base::Xid&) override { return unused(); }
    void end_calls() override {}

  private:
    class Session : public client::SubmitSession {
      public:
        explicit Session(FakeCluster& cluster) : m_cluster(cluster) {}
        void submit(const events::Payment& payment, client::Wait wait, Done done) override {
            if (m_cluster.silent) return;
            auto reply = m_cluster.pay(payment);
            done(reply);
            if (!m_cluster.books || wait != client::Wait::applied || !reply || reply->outcome != events::Outcome::commit) return;
            reply->applied = true;
            done(reply);
        }
        base::Result<std::vector<base::Result<client::SubmitReply>>> compare(const std::vector<events::Payment>& file) override {
            std::vector<base::Result<client::SubmitReply>> answers;
            for (const auto& payment : file) answers.push_back(m_cluster.comparison_for(payment));
            return answers;
        }
        void allow(base::DoubtKind kind) override { m_cluster.allows_duplicates = m_cluster.allows_duplicates || kind == base::DoubtKind::duplicate; }

      private:
        FakeCluster& m_cluster;
    };
    static base::Error unused() { return {base::ErrorCode::unimplemented, "an importer does not ask this"}; }
    static client::SubmitReply refuse(client::SubmitReply reply, events::Refusal refusal, std::string text) {
        reply.outcome = events::Outcome::abort;
        reply.refusal = refusal;
        reply.text = std::move(text);
        return reply;
    }
};

}  // namespace indoubt::tests
