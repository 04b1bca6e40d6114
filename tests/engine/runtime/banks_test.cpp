// SPDX-License-Identifier: GPL-3.0-or-later
// Accounts with the same number at several banks, in a participant's books and in its log.
#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using events::LegKind;
using tests::HandCluster;
using tests::HandNode;

namespace {

const std::string number = "0001234567";

events::PaymentPtr pay(const std::string& key, const std::string& bank, std::int64_t minor) {
    auto payment = std::make_shared<events::Payment>();
    payment->idempotency_key = key;
    payment->debtor.account = "DE1";
    payment->creditor.account = number;
    payment->amount = tests::eur(minor);
    payment->legs = {{base::NodeId::of("A"), LegKind::debit, "DE1", payment->amount},
                     {base::NodeId::of("B"), LegKind::credit, number, payment->amount, bank}};
    return payment;
}

void set_bank(HandCluster& cluster, const std::string& bank) {
    events::AccountSettings settings;
    settings.bank = bank;
    cluster.node("B").driver->handle(runtime::SetAccount{++cluster.requests, number, settings});
    cluster.settle();
}

events::AccountLine line(const std::string& bank, std::int64_t minor = 0) {
    return {number, "", base::Currency::of("EUR"), minor, -1, bank};
}

void open(HandCluster& cluster, std::vector<events::AccountLine> lines) {
    cluster.node("B").driver->handle(runtime::OpenAccounts{++cluster.requests, std::move(lines)});
    cluster.settle();
}

const ledger::Account* at_b(HandCluster& cluster, const std::string& name) {
    return cluster.node("B").driver->core().books().ledger().find(name);
}

}  // namespace

class BanksTest : public QObject {
    Q_OBJECT
  private slots:
    void each_bank_has_its_own_account_also_after_a_restart() {
        HandCluster cluster;
        cluster.open_story_accounts();
        open(cluster, {line("CHASUS33"), line("BOFAUS3N")});
        cluster.submit(pay("1", "CHASUS33", 100));
        cluster.submit(pay("2", "BOFAUS3N", 50));
        cluster.submit(pay("3", "CITIUS33", 7));
        cluster.settle();
        for (const bool with_snapshot : {false, true}) {
            QCOMPARE(cluster.posted("B", number + "@CHASUS33"), std::int64_t{100});
            QCOMPARE(cluster.posted("B", number + "@BOFAUS3N"), std::int64_t{50});
            QVERIFY(!at_b(cluster, number));
            HandNode& node = cluster.node("B");
            node.log.snapshot(node.driver->core().next_lsn() - 1, node.driver->core().snapshot());
            cluster.restart("B", with_snapshot);
        }
        QCOMPARE(cluster.posted("A", "DE1"), std::int64_t{248000 - 150});
    }

    void the_bank_of_an_unqualified_account_is_a_persistent_setting() {
        HandCluster cluster;
        cluster.open_story_accounts();
        open(cluster, {line("", 700)});
        set_bank(cluster, "CHASUS33 BOFAUS3N");
        for (const bool with_snapshot : {false, true, true}) {
            QCOMPARE(at_b(cluster, number)->bank, std::string("CHASUS33 BOFAUS3N"));
            QCOMPARE(at_b(cluster, number)->posted_minor, std::int64_t{700});
            HandNode& node = cluster.node("B");
            node.log.snapshot(node.driver->core().next_lsn() - 1, node.driver->core().snapshot());
            cluster.restart("B", with_snapshot);
        }
        // Until this account's bank is specified, neither bank can open another account with that number or receive money for it.
        open(cluster, {line("CHASUS33")});
        QVERIFY(!at_b(cluster, number + "@CHASUS33"));
        cluster.submit(pay("1", "CHASUS33", 100));
        cluster.settle();
        QCOMPARE(cluster.answers.back().refusal, events::Refusal::bank_unclear);
        QVERIFY2(cluster.answers.back().text.find("CHASUS33 and BOFAUS3N") != std::string::npos, cluster.answers.back().text.c_str());
        set_bank(cluster, "CHASUS33");
        open(cluster, {line("CHASUS33"), line("BOFAUS3N")});
        QVERIFY(!at_b(cluster, number + "@CHASUS33") && at_b(cluster, number + "@BOFAUS3N"));
        QCOMPARE(at_b(cluster, number)->posted_minor, std::int64_t{700});
    }
};

INDOUBT_TEST(BanksTest);
#include "banks_test.moc"
