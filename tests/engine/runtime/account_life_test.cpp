// SPDX-License-Identifier: GPL-3.0-or-later
// An account's limits and states in a node: in the log, across a restart and a snapshot, and from one day to the next.
#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using events::AccountSettings;
using events::AccountState;
using events::Refusal;
using tests::HandCluster;

class AccountLifeTest : public QObject {
    Q_OBJECT
    static events::PaymentPtr pay(const std::string& key, std::int64_t minor) {
        auto p = std::make_shared<events::Payment>();
        p->idempotency_key = p->refs.reference = key;
        p->debtor = {"Mara", "DE1", ""};
        p->creditor = {"Velo", "LU1", ""};
        p->amount = tests::eur(minor);
        p->legs = {{base::NodeId::of("A"), events::LegKind::debit, "DE1", tests::eur(minor)},
                   {base::NodeId::of("B"), events::LegKind::credit, "LU1", tests::eur(minor)}};
        return p;
    }
    static void open(HandCluster& cluster) {
        cluster.open("A", "DE1", 10'000);
        cluster.open("B", "LU1", 0);
    }
    static base::Result<> set(HandCluster& cluster, const AccountSettings& settings) {
        auto note = std::make_shared<events::OperatorNote>();
        note->actor = "Ana";
        note->reason = "a court order";
        cluster.node("A").driver->handle(runtime::SetAccount{7, "DE1", settings, note});
        cluster.settle();
        const auto& answer = cluster.answers.back();
        return answer.code == base::ErrorCode::ok ? base::Result<>(base::Ok{}) : base::Error{answer.code, answer.text};
    }
    // The reason for the payment's rejection, or none if it committed.
    static Refusal outcome(HandCluster& cluster, const std::string& key, std::int64_t minor) {
        cluster.submit(pay(key, minor));
        cluster.settle();
        for (auto answer = cluster.answers.rbegin(); answer != cluster.answers.rend(); ++answer)
            if (answer->outcome != events::Outcome::none)
                return answer->outcome == events::Outcome::commit ? Refusal::none : answer->refusal;
        return Refusal::injected;
    }
    static const ledger::Account& payer(HandCluster& cluster) { return *cluster.node("A").driver->core().books().ledger().find("DE1"); }

  private slots:
    void a_frozen_account_votes_no_until_it_is_reopened_even_after_a_restart() {
        HandCluster cluster;
        open(cluster);
        QVERIFY(set(cluster, {.state = AccountState::frozen}));
        QCOMPARE(outcome(cluster, "ONE", 100), Refusal::account_frozen);
        cluster.restart("A");
        QCOMPARE(outcome(cluster, "TWO", 100), Refusal::account_frozen);
        cluster.node("A").driver->take_snapshot();
        cluster.restart("A", true);
        QCOMPARE(outcome(cluster, "THREE", 100), Refusal::account_frozen);
        QVERIFY(set(cluster, {.state = AccountState::open}));
        QCOMPARE(outcome(cluster, "FOUR", 100), Refusal::none);
    }
    void a_prepared_payment_ends_as_decided_whatever_the_account_state() {
        HandCluster cluster;
        open(cluster);
        cluster.fault("T", "hold YES from B to T always");
        cluster.submit(pay("ONE", 4'000));
        cluster.settle();
        QVERIFY(set(cluster, {.state = AccountState::frozen, .floor_minor = 9'000}));
        cluster.restart("A");
        QCOMPARE(payer(cluster).held_minor, std::int64_t{4'000});
        cluster.order("T", cluster.last_submitted(), commit::OrderKind::abort);
        QCOMPARE(payer(cluster).held_minor, std::int64_t{0});
    }
    void daily_spending_survives_a_restart_and_a_snapshot_and_resets_the_next_day() {
        HandCluster cluster;
        open(cluster);
        QVERIFY(set(cluster, {.day_limit_minor = 1'000}));
        QCOMPARE(outcome(cluster, "ONE", 600), Refusal::none);
        QCOMPARE(outcome(cluster, "TWO", 500), Refusal::over_day_limit);
        cluster.restart("A");
        QCOMPARE(payer(cluster).spent_minor, std::int64_t{600});
        QCOMPARE(outcome(cluster, "THREE", 500), Refusal::over_day_limit);
        cluster.node("A").driver->take_snapshot();
        cluster.restart("A", true);
        QCOMPARE(outcome(cluster, "FOUR", 500), Refusal::over_day_limit);
        QCOMPARE(outcome(cluster, "FIVE", 400), Refusal::none);
        cluster.today += 1;
        cluster.pass_ms(10);
        QCOMPARE(outcome(cluster, "SIX", 1'000), Refusal::none);
    }
    void a_payment_in_doubt_counts_for_the_day_on_which_it_was_prepared() {
        HandCluster cluster;
        open(cluster);
        QVERIFY(set(cluster, {.day_limit_minor = 1'000}));
        cluster.fault("T", "crash after force COMMIT at T");
        cluster.submit(pay("ONE", 600));
        cluster.settle();
        cluster.node("A").driver->take_snapshot();
        for (const bool with_snapshot : {false, true}) {
            cluster.restart("A", with_snapshot);
            QCOMPARE(payer(cluster).held_minor, std::int64_t{600});
        }
        cluster.heal("T");
        cluster.today += 1;
        cluster.restart("T");
        cluster.pass_ms(2'000);
        QCOMPARE(payer(cluster).posted_minor, std::int64_t{9'400});
        QCOMPARE(outcome(cluster, "TWO", 1'000), Refusal::none);
    }
    void only_an_empty_account_is_closed_and_closing_is_final() {
        HandCluster cluster;
        open(cluster);
        QVERIFY(set(cluster, {.state = AccountState::closing}));
        QCOMPARE(outcome(cluster, "PART", 100), Refusal::account_closed);
        const auto early = set(cluster, {.state = AccountState::closed});
        QVERIFY(!early && early.error().message.find("still has a balance of 100.00 EUR") != std::string::npos);
        QCOMPARE(outcome(cluster, "REST", 10'000), Refusal::none);
        QVERIFY(set(cluster, {.state = AccountState::closed}));
        const std::size_t written = cluster.node("A").log.durable.size();
        QVERIFY(!set(cluster, {.state = AccountState::open}));
        QCOMPARE(cluster.node("A").log.durable.size(), written);
        cluster.restart("A");
        QCOMPARE(payer(cluster).state, AccountState::closed);
    }
    void an_account_that_a_forced_payment_may_still_need_is_not_closed() {
        HandCluster cluster;
        open(cluster);
        cluster.fault("T", "crash before force COMMIT at T");
        cluster.submit(pay("ALL", 10'000));
        cluster.settle();
        cluster.order("A", cluster.last_submitted(), commit::OrderKind::force_commit);
        QCOMPARE(payer(cluster).posted_minor, std::int64_t{0});
        const auto closed = set(cluster, {.state = AccountState::closed});
        QVERIFY(!closed && closed.error().message.find("has a forced outcome here") != std::string::npos);
    }
};
INDOUBT_TEST(AccountLifeTest);
#include "account_life_test.moc"
