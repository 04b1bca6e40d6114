// SPDX-License-Identifier: GPL-3.0-or-later
// When decisions are delayed although all votes are on disk, the report blames the same node as the alert.
#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "events/message.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

namespace {

constexpr std::int64_t ms = 1'000'000, midday = 1'763'640'000'000 * ms;  // 2025-11-20T12:00:00Z

// Payments between two banks, each decided 3.5 s after its votes were on disk. The messages of only some are still available.
class SlowVotes : public tests::RecordedCluster {
  public:
    std::string slow = "B";  // the node whose votes arrive late; T: all arrive in time
    bool messages = true;
    std::uint64_t forgotten = 0;  // the number of initial payments whose messages are gone
    int asked = 0;

    void pay(const char* from, const char* to) {
        auto one = std::make_shared<view::Transaction>();
        one->xid = {base::NodeId::of("T"), 1, payments.size() + 1};
        one->payment = tests::transfer("INV-" + std::to_string(payments.size()), from, "1", to, "2", 100);
        one->begun_hlc = midday + static_cast<std::int64_t>(payments.size()) * 50 * ms;
        one->decided_at = one->xid.coordinator;
        one->decided_hlc = one->begun_hlc + 3520 * ms;
        for (const char* name : {from, to}) {
            view::Branch branch;
            branch.node = base::NodeId::of(name);
            branch.prepared_hlc = one->begun_hlc + 20 * ms;
            branch.decided_hlc = one->decided_hlc + 10 * ms;
            branch.phase = view::BranchPhase::committed;
            one->branches.push_back(branch);
        }
        one->ended_hlc = one->last_hlc = one->decided_hlc + 10 * ms;
        one->decision = events::Outcome::commit;
        one->state = view::PaymentState::committed;
        payments.push_back(std::move(one));
    }

    base::Result<std::vector<events::Event>> timeline(const base::Xid& xid, client::Coverages*) override {
        ++asked;
        std::vector<events::Event> events;
        const view::Transaction& payment = *payments.at(xid.counter - 1);
        for (const auto& branch : payment.branches) {
            if (!messages || xid.counter <= forgotten) break;
            if (payment.open() && branch.node == base::NodeId::of(slow)) continue;
            auto vote = std::make_shared<events::Message>();
            vote->kind = events::MessageKind::vote_yes;
            events::Event event;
            event.node = xid.coordinator;
            event.peer = branch.node;
            event.kind = events::EventKind::receive;
            event.hlc = branch.node == base::NodeId::of(slow) ? payment.decided_hlc - ms : branch.prepared_hlc + ms;
            event.xid = xid;
            event.payload = std::shared_ptr<const events::Message>(std::move(vote));
            events.push_back(std::move(event));
        }
        return events;
    }
};

std::vector<std::string> wrong_in(SlowVotes& cluster) {
    const auto made = report::of_incident(cluster, {midday, midday + 60'000 * ms}, report::Reader{midday + 3'600'000 * ms});
    if (!made) return {made.error().message};
    std::vector<std::string> all;
    for (const auto& table : made->tables)
        for (const auto& row : table.rows)
            if (table.title == "Causes") all.push_back(row[2] + ": " + row[3]);
    return all;
}

}  // namespace

class LateVoteTest : public QObject {
    Q_OBJECT
    using Texts = std::vector<std::string>;

  private slots:
    // A late YES from B to T must not be reported as "Coordinator T is responding slowly".
    void a_node_whose_votes_arrive_late_is_named() {
        SlowVotes cluster;
        for (int i = 0; i < 50; ++i) cluster.pay("A", "B"), cluster.pay("B", "C");
        QCOMPARE(wrong_in(cluster), Texts{"Banque du Lac is responding slowly: 100"});
        QVERIFY2(cluster.asked <= 6, "a few tell of all");
    }

    // A bank that has answered a thousand payments must not be reported as "up but not responding".
    void a_slow_node_is_not_reported_as_unresponsive() {
        SlowVotes cluster;
        for (int i = 0; i < 50; ++i) cluster.pay("A", "B");
        auto open = std::make_shared<view::Transaction>(*cluster.payments.back());
        open->state = view::PaymentState::in_doubt;
        open->decision = events::Outcome::none;
        open->decided_hlc = open->ended_hlc = 0;
        for (auto& branch : open->branches) branch.phase = view::BranchPhase::prepared, branch.decided_hlc = 0;
        cluster.payments.back() = std::move(open);
        QCOMPARE(wrong_in(cluster), Texts{"Banque du Lac is responding slowly: 50"});
    }

    void a_coordinator_that_has_all_votes_and_does_not_decide_is_named() {
        SlowVotes cluster;
        cluster.slow = "T";
        for (int i = 0; i < 50; ++i) cluster.pay("A", "B");
        QCOMPARE(wrong_in(cluster), Texts{"Coordinator T is responding slowly: 50"});
    }

    void the_second_payment_is_used_if_the_first_has_no_messages() {
        SlowVotes cluster;
        cluster.forgotten = 1;
        for (int i = 0; i < 2; ++i) cluster.pay("A", "B");
        QCOMPARE(wrong_in(cluster), Texts{"Banque du Lac is responding slowly: 2"});
    }

    // Operators act on reports, so a report must not guess.
    void without_messages_no_node_is_blamed() {
        SlowVotes cluster;
        cluster.messages = false;
        for (int i = 0; i < 50; ++i) cluster.pay("A", "B");
        QCOMPARE(wrong_in(cluster), Texts{"decisions of T were delayed: the node was slow, or votes arrived late: 50"});
    }
};

INDOUBT_TEST(LateVoteTest);
#include "late_vote_test.moc"
