// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3600 serial
// How long a trial of an alert rule takes on a history of several hundred thousand payments.
#include <QElapsedTimer>

#include "service/alerts/rule_trial.h"
#include "service/endless_logs.h"
#include "service/recorded_host.h"
#include "support/test_main.h"

using namespace indoubt;

class RuleTrialBenchTest : public QObject {
    Q_OBJECT
  private slots:
    void a_share_a_latency_and_an_age_data() {
        QTest::addColumn<QString>("when");
        for (const char* when : {"refused>20%", "took>2s", "age>10m"}) QTest::newRow(when) << when;
    }
    void a_share_a_latency_and_an_age() {
        QFETCH(QString, when);
        rules::Rule rule;
        rule.name = "slow";
        rule.when = when.toStdString();
        rule.within_s = 300;
        for (const std::uint64_t payments : {100'000, 200'000, 400'000}) {
            tests::EndlessLogs host(payments);
            host.pass(host.now_ns() - host.FakeHost::now_ns());  // the hub's clock
            const tests::FollowedHistory history(host);
            QElapsedTimer clock;
            clock.start();
            const auto trial = operators::try_rule(
                host, rules::valid(rule).value(), {}, [](double) {}, std::atomic<bool>(false));
            const double seconds = static_cast<double>(clock.elapsed()) / 1000;
            QVERIFY(trial.ok() && trial->missing.empty());
            QCOMPARE(trial->payments, payments);
            qInfo("%s on %llu payments: %.1f s, %.1f us each", qPrintable(when), static_cast<unsigned long long>(payments), seconds,
                  seconds * 1e6 / static_cast<double>(payments));
        }
    }
};

INDOUBT_TEST(RuleTrialBenchTest);
#include "rule_trial_bench_test.moc"
