// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

// A cluster that tolerates the loss of a manager has three managers and three participants. Only the participants are banks.
class ManagersTest : public QObject {
    Q_OBJECT
  private slots:
    void payments_to_unknown_banks_are_paid_where_there_are_further_managers() {
        const Daemon daemon({"--protocol", "paxos-commit", "--faults", "1"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        std::string csv = "end_to_end_id,debtor_account,creditor_account,amount,currency,debtor_bic,creditor_bic\n";
        const int count = 24;
        for (int i = 0; i < count; ++i) {
            const std::string number = std::to_string(100 + i);
            csv += "E-" + number + ",PAYER-" + number + ",PAYEE-" + number + ",1.00,EUR,PAYR" + "US" + number.substr(1) + ",PAYE" + "US" +
                   number.substr(1) + "\n";
        }
        const Answer answer = daemon.json({"import", daemon.write("batch.csv", csv), "--open-accounts", "10"});
        QVERIFY2(answer.code == 0, answer.text());
        QCOMPARE(answer.json().value("committed").toInteger(), count);
    }

    void traffic_starts_where_there_are_further_managers() {
        const Daemon daemon({"--protocol", "paxos-commit", "--faults", "1"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer answer = daemon.json({"traffic", "--count", "40", "--rate", "200"});
        QVERIFY2(answer.code == 0, answer.text());
        QCOMPARE(answer.json().value("sent").toInteger(), 40);
        QVERIFY2(answer.json().value("committed").toInteger() > 20, answer.text());
    }

    // The new leader has never heard of the key. Admission finds it at the other nodes, so no second transaction begins.
    void a_payment_that_is_repeated_at_another_manager_is_shown_as_it_was_paid() {
        const Daemon daemon({"--protocol", "raft-2pc", "--faults", "1"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QStringList order{"submit", "--demo", "--reference", "BESIDE", "--key", "key-1", "--wait", "applied"};
        const Answer first = daemon.json(order + QStringList{"--protocol", "paxos-commit"});
        QVERIFY2(first.code == 0 && first.json().value("outcome") == "committed", first.text());
        QVERIFY(daemon.json({"node", "stop", "T"}).code == 0);
        const QStringList meanwhile{"submit", "--demo", "--reference", "MEANWHILE", "--key", "key-2", "--wait", "decided"};
        QTRY_COMPARE_WITH_TIMEOUT(daemon.json(meanwhile).json().value("outcome").toString(), QString("committed"),
                                  30'000);  // another node is the leader
        QVERIFY(daemon.json({"node", "start", "T"}).code == 0);
        const Answer again = daemon.json(order);
        QVERIFY2(again.json().value("duplicate").toBool() && again.json().value("xid") == first.json().value("xid"), again.text());
        const auto listed = [&] { return daemon.json({"tx", "list", "--filter", "ref:BESIDE"}).json().value("transactions").toArray(); };
        QTRY_COMPARE_WITH_TIMEOUT(listed().size(), 1, 20'000);
        const Answer shown = daemon.json({"tx", "show", "BESIDE"});
        QVERIFY2(shown.json().value("xid") == first.json().value("xid"), shown.text());
    }
};

INDOUBT_TEST(ManagersTest);
#include "managers_test.moc"
