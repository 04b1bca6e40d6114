// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// One idempotency key is one payment, whichever coordinator and banks a second submission goes to.
#include <memory>
#include <vector>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

const QStringList own_protocol{"--protocol", "2pc-pa"};
constexpr qint64 bench_opening = 100'000'000;

QStringList key_cluster(const QString& protocol, const QStringList& more = {}) {
    return QStringList{"--faults", "1", "--participants", "4", "--bench-accounts", "2", "--protocol", protocol} + more;
}

// `banks` names the paying and the receiving bank, such as "AB".
QStringList keyed(const QString& key, const QString& banks, const QString& amount = "10.00") {
    const QString from = banks.left(1), to = banks.right(1);
    return QStringList{"submit", "--key", key, "--reference", key, "--amount", amount} +
           QStringList{"--from", from + "-000001", "--from-node", from, "--to", to + "-000002", "--to-node", to};
}

bool rejects_key(const Answer& answer) {
    return answer.code == 2 && answer.err.contains(QRegularExpression("(another|a different) payment"));
}

bool repeats_key(const Answer& answer) {
    return answer.code == 0 && answer.json().value("outcome") == "committed" && answer.json().value("duplicate").toBool();
}

qint64 debited_at(const Daemon& daemon, const QString& bank) { return bench_opening - daemon.balance(bank + "-000001"); }

// Moves the lead of the Raft group away from the coordinator T.
bool lead_elsewhere(const Daemon& daemon) {
    return daemon.ctl({"node", "crash", "T"}).code == 0 && daemon.ctl(keyed("elect", "BD")).code == 0 &&
           daemon.ctl({"node", "restart", "T"}).code == 0;
}

}  // namespace

class OneKeyTest : public QObject {
    Q_OBJECT
  private slots:
    void the_leader_honours_a_key_of_the_coordinator_data() {
        QTest::addColumn<bool>("restarted");
        QTest::addColumn<bool>("coordinator_down");
        QTest::newRow("all up") << false << false;
        QTest::newRow("coordinator down") << false << true;
        QTest::newRow("coordinator down after a kill") << true << true;
    }
    void the_leader_honours_a_key_of_the_coordinator() {
        QFETCH(bool, restarted);
        QFETCH(bool, coordinator_down);
        Daemon daemon(key_cluster("raft-2pc"));
        QVERIFY2(daemon.up() && lead_elsewhere(daemon), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.ctl(keyed("K", "AB") + own_protocol).code, 0, 30'000);
        if (restarted) {
            daemon.kill();
            daemon.start();
        }
        if (coordinator_down) QCOMPARE(daemon.ctl({"node", "crash", "T"}).code, 0);
        for (const QStringList& other : {keyed("K", "CD"), keyed("K", "AB", "99.00")}) {
            const Answer answer = daemon.ctl(other);
            QVERIFY2(rejects_key(answer), answer.text());
        }
        const Answer again = daemon.json(keyed("K", "AB"));
        QVERIFY2(repeats_key(again), again.text());
        QCOMPARE(debited_at(daemon, "A"), 1000);
        QCOMPARE(debited_at(daemon, "C"), 0);
    }

    void the_coordinator_honours_keys_of_the_group_that_it_has_not_heard_of() {
        const Daemon daemon(key_cluster("raft-2pc"));
        QVERIFY2(daemon.up() && lead_elsewhere(daemon), qPrintable(daemon.problem()));
        for (const char* link : {"cut T and T2", "cut T and T3"}) QCOMPARE(daemon.ctl({"fault", "add", link}).code, 0);
        QCOMPARE(daemon.ctl(keyed("paid", "AB")).code, 0);
        QCOMPARE(daemon
                     .ctl(keyed("scheduled", "AB") << "--execution-date"
                                                   << "2099-01-03")
                     .code,
                 0);
        for (const char* key : {"paid", "scheduled"}) {
            const Answer answer = daemon.ctl(keyed(key, "CD") + own_protocol);
            QVERIFY2(rejects_key(answer), answer.text());
        }
        QCOMPARE(debited_at(daemon, "C"), 0);
    }

    void concurrent_submissions_at_two_coordinators_pay_once() {
        const Daemon daemon(key_cluster("raft-2pc", {"--prepare-timeout-ms", "120000"}));
        QVERIFY2(daemon.up() && lead_elsewhere(daemon), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "hold PREPARE from T always"}).code, 0);  // No bank knows the key yet.
        const Answer first = daemon.ctl(keyed("K", "AB") + own_protocol + QStringList{"--wait", "none"});
        QVERIFY2(first.code == 0, first.text());
        const Answer second = daemon.ctl(keyed("K", "CD"));
        QVERIFY2(rejects_key(second), second.text());
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(debited_at(daemon, "A"), 1000, 30'000);

        std::vector<std::unique_ptr<QProcess>> racers;
        for (int i = 0; i < 8; ++i) racers.push_back(daemon.begin(i % 2 == 0 ? keyed("race", "AB") + own_protocol : keyed("race", "CD")));
        for (const auto& racer : racers) QVERIFY(racer->waitForFinished(120'000));
        QCOMPARE(debited_at(daemon, "A") + debited_at(daemon, "C"), 2000);
    }

    void a_key_that_only_stopped_nodes_know_is_not_unused_and_new_keys_are_paid() {
        const Daemon daemon(key_cluster("raft-2pc"));
        QVERIFY2(daemon.up() && lead_elsewhere(daemon), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.ctl(keyed("K", "AA") + own_protocol).code, 0, 30'000);
        for (const char* node : {"T", "A"}) QCOMPARE(daemon.ctl({"node", "crash", node}).code, 0);
        const Answer unknown = daemon.ctl(keyed("K", "CD"));
        QVERIFY2(unknown.code != 0 && unknown.err.contains("node A is not responding"), unknown.text());
        QCOMPARE(debited_at(daemon, "C"), 0);
        const Answer fresh = daemon.ctl(keyed("new", "CD"));
        QVERIFY2(fresh.code == 0, fresh.text());
        QCOMPARE(daemon.ctl({"node", "restart", "A"}).code, 0);
        const Answer known = daemon.ctl(keyed("K", "CD"));
        QVERIFY2(rejects_key(known), known.text());
    }

    void what_the_acceptors_committed_without_the_coordinator_keeps_its_key() {
        Daemon daemon(key_cluster("paxos-commit", {"--prepare-timeout-ms", "3000"}));
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash after send PREPARE 2 of 2 at T"}).code, 0);
        (void)daemon.ctl(keyed("K", "AB"));
        QTRY_COMPARE_WITH_TIMEOUT(debited_at(daemon, "A"), 1000, 120'000);
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        for (const bool restarted : {false, true}) {
            if (restarted) {
                daemon.stop();
                daemon.start();
            }
            for (const QStringList& other : {keyed("K", "CD"), keyed("K", "AB", "99.00")}) {
                const Answer answer = daemon.ctl(other);
                QVERIFY2(rejects_key(answer), answer.text());
            }
            const Answer again = daemon.json(keyed("K", "AB"));
            QVERIFY2(repeats_key(again), again.text());
        }
        QCOMPARE(debited_at(daemon, "C"), 0);
    }

    void the_key_of_an_aborted_payment_is_free() {
        const Daemon daemon(key_cluster("raft-2pc"));
        QVERIFY2(daemon.up() && lead_elsewhere(daemon), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl(keyed("K", "AB", "9000000.00") + own_protocol).code, 1);
        const Answer other = daemon.ctl(keyed("K", "CD"));
        QVERIFY2(other.code == 0, other.text());
    }
};

INDOUBT_TEST(OneKeyTest);
#include "one_key_test.moc"
