// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=1800 serial
// Compares the throughput of one payer with that of many, in alternating runs. Also runs a payroll, in which every payment debits the same
// account and none may fail because of a lock wait. Speeds are only printed.
#include <algorithm>

#include "cli/payroll.h"
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class PayrollBenchTest : public QObject {
    Q_OBJECT

    double committed_per_s(const Daemon& nobody, const QStringList& payers) {
        const Answer answer = nobody.ctl(
            QStringList{"bench", "commit", "--clients", "64", "--seconds", "10", "--accounts", "10000", "--json"} + payers, 300'000);
        if (answer.code != 0 || !answer.json().value("sums_agree").toBool()) qWarning("%s", answer.text().constData());
        return answer.code == 0 ? answer.json().value("committed_per_s").toDouble() : 0;
    }

  private slots:
    void throughput_of_one_payer_and_of_many() {
        const Daemon nobody(QStringList{"--version"});
        std::vector<double> one, many;
        for (int turn = 0; turn < 3; ++turn) {
            many.push_back(committed_per_s(nobody, {}));
            one.push_back(committed_per_s(nobody, {"--payers", "1"}));
            qInfo("turn %d: any account pays %.0f a second, one account pays %.0f a second", turn + 1, many.back(), one.back());
            QVERIFY(many.back() > 0 && one.back() > 0);
        }
        std::sort(one.begin(), one.end());
        std::sort(many.begin(), many.end());
        qInfo("median: one payer %.0f a second, many %.0f: %.0f %%", one[1], many[1], 100 * one[1] / many[1]);
    }

    void no_payroll_payment_fails_because_of_a_lock_wait_data() {
        QTest::addColumn<int>("rows");
        for (const int rows : {10'000, 100'000}) QTest::newRow(qPrintable(QString::number(rows))) << rows;
    }
    void no_payroll_payment_fails_because_of_a_lock_wait() {
        QFETCH(int, rows);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString file = daemon.write("payroll.xml", payroll_of(rows));
        QElapsedTimer timer;
        timer.start();
        const Answer done = daemon.ctl({"import", file, "--open-accounts", "10000000000", "--json"}, 1'500'000);
        const double seconds = static_cast<double>(timer.elapsed()) / 1000;
        QVERIFY2(done.code == 0, done.text().left(2000));
        QCOMPARE(done.json().value("committed").toInteger(), rows);
        qInfo("a payroll of %d rows: %.1f s, %.0f a second", rows, seconds, rows / seconds);
    }
};

INDOUBT_TEST(PayrollBenchTest);
#include "payroll_bench_test.moc"
