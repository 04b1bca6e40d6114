// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=7200
#include "cluster/power_run.h"
#include "cluster/safe_protocols.h"
#include "support/rotation.h"
#include "support/test_main.h"

class PowerManyTest : public QObject {
    Q_OBJECT

  private slots:
    void every_safe_protocol_keeps_its_promises_over_power_cuts_data() { indoubt::tests::safe_protocols(true); }
    void every_safe_protocol_keeps_its_promises_over_power_cuts() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        indoubt::tests::PowerRun run;
        run.protocol = protocol.toStdString();
        run.faults = faults;
        run.cuts = indoubt::tests::in_gate() ? 10 : 100;
        run.seed += indoubt::tests::rotation();
        const std::string trouble = indoubt::tests::run_power_cuts(run);
        QVERIFY2(trouble.empty(), trouble.c_str());
        qInfo("%s, %d cuts: %d payments were acknowledged before, %d not, %d of those found committed", qPrintable(protocol), run.cuts, run.counts.acknowledged, run.counts.unknown,
              run.counts.committed_after);
        QVERIFY(run.counts.acknowledged > 0 && run.counts.unknown > 0);
    }
};
INDOUBT_TEST(PowerManyTest);
#include "power_many_test.moc"
