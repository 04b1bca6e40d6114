// SPDX-License-Identifier: GPL-3.0-or-later
// Lost disks: some seeds of each protocol. The nightly test has more.
#include "verify/simulation/lost_disks.h"
#include "support/test_main.h"

using namespace indoubt;

class LostDisksTest : public QObject {
    Q_OBJECT

  private slots:
    void money_is_conserved_and_no_branch_aborts_what_another_has_committed_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("disks");
        for (const char* protocol : {"2pc-pa", "2pc", "2pc-pc", "3pc-quorum", "3pc-e3pc", "paxos-commit", "raft-2pc", "etcd-2pc"})
            for (const int disks : {1, 2}) QTest::addRow("%s, %d", protocol, disks) << QString(protocol) << disks;
    }
    void money_is_conserved_and_no_branch_aborts_what_another_has_committed() {
        QFETCH(QString, protocol);
        QFETCH(int, disks);
        const auto found = tests::lose_disks(protocol.toStdString(), disks, 1, 20);
        QVERIFY2(found.broken.empty(), found.broken.c_str());
        QVERIFY(found.judged > 0);
    }

    // Regression seeds. Money reached an account that only an in-doubt payment had named, or arrived in another currency. A participant
    // that had refused a payment accepted a late duplicate. One that had voted YES refused on request, or never asked for the decision. A
    // committed branch sent ABORT to others after it received a late ABORT.
    void regression_seeds_pass_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("disks");
        QTest::addColumn<quint64>("seed");
        QTest::newRow("another currency") << "2pc" << 2 << quint64{567};
        QTest::newRow("late copy") << "2pc-pc" << 1 << quint64{392};
        QTest::newRow("no such account") << "paxos-commit" << 2 << quint64{369};
        QTest::newRow("in doubt again, and nobody remembers") << "paxos-commit" << 1 << quint64{801};
        QTest::newRow("late ABORT") << "2pc" << 2 << quint64{1836};
        QTest::newRow("COMMIT that came before it was proved") << "3pc-quorum" << 1 << quint64{2835};
        QTest::newRow("acceptors that forgot a later life") << "paxos-commit" << 2 << quint64{3954};
        QTest::newRow("late ABORT after the loss") << "2pc" << 1 << quint64{5052};
        QTest::newRow("asked to refuse") << "2pc" << 1 << quint64{2496};
        QTest::newRow("COMMIT that got lost") << "2pc-pc" << 1 << quint64{1930};
        QTest::newRow("COMMIT that came while it still asked") << "2pc-pc" << 1 << quint64{2450};
        QTest::newRow("COMMIT presumed for a lost NO") << "2pc-pc" << 1 << quint64{217};
        QTest::newRow("payment missing from the coordinator's log") << "etcd-2pc" << 1 << quint64{444};
    }
    void regression_seeds_pass() {
        QFETCH(QString, protocol);
        QFETCH(int, disks);
        QFETCH(quint64, seed);
        const auto found = tests::lose_disks(protocol.toStdString(), disks, seed, seed);
        QVERIFY2(found.broken.empty(), found.broken.c_str());
    }
};

INDOUBT_TEST(LostDisksTest);
#include "lost_disks_test.moc"
