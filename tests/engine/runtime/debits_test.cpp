// SPDX-License-Identifier: GPL-3.0-or-later
// Several debits of one account in a node: which one waits for which, and what a restart restores. The rule itself is tested in
// tests/engine/ledger.
#include <algorithm>

#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using events::EventKind;
using events::Outcome;
using tests::HandCluster;
using tests::HandNode;

class DebitsTest : public QObject {
    Q_OBJECT
    static events::PaymentPtr pay(const std::string& key, std::int64_t minor) {
        auto p = std::make_shared<events::Payment>();
        p->idempotency_key = p->refs.reference = key;
        p->debtor = {"Payroll", "DE1", ""};
        p->creditor = {"Somebody", "LU1", ""};
        p->amount = tests::eur(minor);
        p->legs = {{base::NodeId::of("A"), events::LegKind::debit, "DE1", tests::eur(minor)},
                   {base::NodeId::of("B"), events::LegKind::credit, "LU1", tests::eur(minor)}};
        return p;
    }
    static const ledger::Account& payer(HandCluster& cluster) { return *cluster.node("A").driver->core().books().ledger().find("DE1"); }

  private slots:
    void debits_of_one_account_are_prepared_at_the_same_time() {
        HandCluster cluster;
        cluster.open("A", "DE1", 1000);
        cluster.open("B", "LU1", 0);
        cluster.fault("T", "hold YES from B to T always");
        for (int i = 0; i < 10; ++i) cluster.submit(pay("P" + std::to_string(i), 100));
        cluster.settle();
        QCOMPARE(payer(cluster).held_minor, std::int64_t{1000});
        QCOMPARE(cluster.count(EventKind::wait), std::size_t{0});
    }
    void a_debit_that_has_to_wait_names_all_it_waits_for_and_gets_its_answer_from_them() {
        HandCluster cluster;
        cluster.open("A", "DE1", 1000);
        cluster.open("B", "LU1", 0);
        cluster.fault("T", "crash before force COMMIT at T");
        cluster.submit(pay("ONE", 300));
        cluster.submit(pay("TWO", 300));
        cluster.submit(pay("THREE", 500));
        cluster.settle();
        const auto wait =
            std::find_if(cluster.trace.begin(), cluster.trace.end(), [](const auto& event) { return event.kind == EventKind::wait; });
        QVERIFY(wait != cluster.trace.end());
        QCOMPARE(wait->note()->others.size(), std::size_t{2});
        QVERIFY(wait->note()->other == wait->note()->others.front());
        cluster.restart("T");  // it presumes abort
        cluster.pass_ms(600);
        QCOMPARE(payer(cluster).held_minor, std::int64_t{0});
        QCOMPARE(payer(cluster).posted_minor, std::int64_t{1000});
    }
    void a_restart_restores_the_holds_in_any_order_of_records() {
        HandCluster cluster;
        cluster.open("A", "DE1", 1000);
        cluster.open("B", "LU1", 0);
        cluster.fault("T", "hold YES from B to T always");
        for (int i = 0; i < 5; ++i) cluster.submit(pay("P" + std::to_string(i), 10 + i));
        cluster.settle();
        HandNode& a = cluster.node("A");
        const auto recovered = [&](const ports::Recovered& log) {
            runtime::Outputs outputs;
            return runtime::Core::recover(a.driver->core().config(), log, 1, outputs).value();
        };
        ports::Recovered log = a.log.recovered();
        const runtime::Core forth = recovered(log);
        QVERIFY(forth.books().ledger() == a.driver->core().books().ledger());
        const auto prepared = [](const auto& event) { return event->record()->kind == events::RecordKind::prepared; };
        const auto first = std::find_if(log.tail.begin(), log.tail.end(), prepared);
        QCOMPARE(std::count_if(first, log.tail.end(), prepared), 5);
        std::reverse(first, log.tail.end());
        const runtime::Core back = recovered(log);
        QVERIFY(forth.books().ledger() == back.books().ledger() && forth.books().ledger().hash() == back.books().ledger().hash());
    }
    void one_debit_at_a_time_is_logged_and_switching_it_off_releases_waiters() {
        HandCluster cluster;
        cluster.open("A", "DE1", 1000);
        cluster.open("B", "LU1", 0);
        const auto set = [&](bool alone, const char* account = "DE1") {
            auto note = std::make_shared<events::OperatorNote>();
            note->actor = "Ana";
            note->reason = "a lesson";
            cluster.node("A").driver->handle(runtime::SetAccount{7, account, {.alone = alone, .bank = {}}, note});
            cluster.settle();
            return cluster.answers.back();
        };
        QCOMPARE(set(true).code, base::ErrorCode::ok);
        const std::size_t written = cluster.node("A").log.durable.size();
        const events::Record& record = *cluster.node("A").log.durable.back()->record();
        QCOMPARE(record.kind, events::RecordKind::account_set);
        QVERIFY(record.order && record.order->actor == "Ana" && record.order->reason == "a lesson");
        QCOMPARE(set(true).code, base::ErrorCode::ok);
        QCOMPARE(cluster.node("A").log.durable.size(), written);  // the setting is unchanged
        QCOMPARE(set(true, "NOBODY").code, base::ErrorCode::not_found);
        cluster.restart("A");
        QVERIFY(payer(cluster).alone);

        cluster.fault("T", "hold YES from B to T always");
        for (int i = 0; i < 3; ++i) cluster.submit(pay("P" + std::to_string(i), 100));
        cluster.settle();
        QCOMPARE(payer(cluster).held_minor, std::int64_t{100});
        QCOMPARE(cluster.node("A").driver->core().books().ledger().waiting("DE1"), std::size_t{2});
        set(false);
        QCOMPARE(payer(cluster).held_minor, std::int64_t{300});
        QCOMPARE(cluster.node("A").driver->core().books().ledger().waiting("DE1"), std::size_t{0});
        QCOMPARE(payer(cluster).posted_minor, std::int64_t{1000});
    }
};
INDOUBT_TEST(DebitsTest);
#include "debits_test.moc"
