// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=7200
#include <QTextStream>

#include "cluster/kill_run.h"
#include "cluster/safe_protocols.h"
#include "support/rotation.h"
#include "support/test_main.h"

class KillManyTest : public QObject {
    Q_OBJECT

  private slots:
    void a_thousand_kills_under_load_lose_nothing_and_double_nothing() {
        // Each start replays the directory's log, so most kills happen on short ones. Two hundred are enough to show that long logs are no different.
        int kills = 0;
        const auto [first, count] = indoubt::tests::seeds({1, 42}, 2);
        for (std::uint64_t seed = first; seed < first + count; ++seed) {
            indoubt::tests::KillRun run;
            run.rounds = seed <= 2 ? 100 : 20;
            run.seed = 1000 + seed;
            const std::string trouble = indoubt::tests::run_kills(run);
            QVERIFY2(trouble.empty(), trouble.c_str());
            kills += run.rounds;
            QTextStream(stdout) << kills << " kills under load; of these " << run.rounds << ": " << run.counts.acknowledged << " payments acknowledged, " << run.counts.unknown << " not, "
                                << run.counts.committed_after << " of those found committed" << Qt::endl;
        }
    }
    void every_other_safe_protocol_survives_a_hundred_data() { indoubt::tests::safe_protocols(false); }
    void every_other_safe_protocol_survives_a_hundred() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        const auto [first, count] = indoubt::tests::seeds({2001, 5}, 1);
        for (std::uint64_t seed = first; seed < first + count; ++seed) {
            indoubt::tests::KillRun run;
            run.rounds = indoubt::tests::in_gate() ? 5 : 20;
            run.seed = seed;
            run.protocol = protocol.toStdString();
            run.faults = faults;
            const std::string trouble = indoubt::tests::run_kills(run);
            QVERIFY2(trouble.empty(), trouble.c_str());
            QTextStream(stdout) << protocol << ", " << run.rounds << " kills: " << run.counts.acknowledged << " payments acknowledged, " << run.counts.unknown << " not, " << run.counts.committed_after << " of those found committed"
                                << Qt::endl;
        }
    }
};

INDOUBT_TEST(KillManyTest);
#include "kill_many_test.moc"
