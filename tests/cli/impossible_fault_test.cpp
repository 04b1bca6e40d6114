// SPDX-License-Identifier: GPL-3.0-or-later
// The fault commands say when a rule cannot fire.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ImpossibleFaultTest : public QObject {
    Q_OBJECT

  private slots:
    void the_rule_is_armed_and_the_reason_is_given() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString warning = "fault 1 cannot fire under this cluster's protocol: 2pc-pa has no PRE-COMMIT message\n";
        const Answer added = daemon.ctl({"fault", "add", "drop PRE-COMMIT"});
        QCOMPARE(added.code, 0);
        QCOMPARE(QString(added.out), "fault 1: drop PRE-COMMIT\n" + warning);
        QCOMPARE(QString(daemon.ctl({"fault", "add", "drop YES"}).out), QString("fault 2: drop YES\n"));
        QVERIFY(QString(daemon.ctl({"fault", "list"}).out).endsWith(warning));
        const QJsonArray faults = daemon.json({"fault", "list"}).json().value("faults").toArray();
        QCOMPARE(faults.size(), 2);
        QCOMPARE(faults[0].toObject().value("active"), QJsonValue(true));
        QCOMPARE(faults[0].toObject().value("never_fires"), QJsonValue("2pc-pa has no PRE-COMMIT message"));
        QVERIFY(faults[1].toObject().value("never_fires").isNull());
    }
};
INDOUBT_TEST(ImpossibleFaultTest);
#include "impossible_fault_test.moc"
