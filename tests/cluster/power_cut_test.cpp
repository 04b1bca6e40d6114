// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
#include "cluster/power_run.h"
#include "support/test_main.h"

using indoubt::tests::PowerRun;

class PowerCutTest : public QObject {
    Q_OBJECT

  private slots:
    // Guarantee: An acknowledged payment survives a crash or a power failure.
    void a_cluster_keeps_its_promises_over_power_cuts() {
        PowerRun run;
        run.cuts = 6;
        const std::string trouble = indoubt::tests::run_power_cuts(run);
        QVERIFY2(trouble.empty(), trouble.c_str());
        qInfo("%d cuts: %d payments were acknowledged before, %d not, %d of those found committed", run.cuts, run.counts.acknowledged, run.counts.unknown, run.counts.committed_after);
        QVERIFY(run.counts.acknowledged > 0 && run.counts.unknown > 0);
    }
    // The same run can fail: disks that lie about their syncs lose what was promised.
    void disks_that_lie_are_found_out() {
        const int seeds = std::max(1, qEnvironmentVariableIntValue("INDOUBT_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed) {
            PowerRun run;
            run.seed = static_cast<std::uint64_t>(seed);
            run.cuts = 40;  // until the first loss is found
            run.lying = true;
            const std::string trouble = indoubt::tests::run_power_cuts(run);
            qInfo("%d clusters did not start, %d stayed in doubt; %s", run.dead, run.in_doubt, trouble.c_str());
            const QString words = QString::fromStdString(trouble);
            QVERIFY2(words.contains("is not known any more") || words.contains("and must have"), qPrintable(words));
        }
    }
};
INDOUBT_TEST(PowerCutTest);
#include "power_cut_test.moc"
