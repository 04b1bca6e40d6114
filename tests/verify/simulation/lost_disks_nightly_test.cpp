// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=1800
// Lost disks: many seeds of each protocol.
#include "support/rotation.h"
#include "support/test_main.h"
#include "verify/simulation/lost_disks.h"

using namespace indoubt;

class LostDisksNightlyTest : public QObject {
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
        const auto [first, count] = tests::seeds({21, 980}, 40);
        const auto found = tests::lose_disks(protocol.toStdString(), disks, first, first + count - 1);
        QVERIFY2(found.broken.empty(), found.broken.c_str());
        QVERIFY(found.judged > 0);
    }
};

INDOUBT_TEST(LostDisksNightlyTest);
#include "lost_disks_nightly_test.moc"
