// SPDX-License-Identifier: GPL-3.0-or-later
// The traffic generator sends less when its payments get stuck, and reports that.
#include "client/load/traffic_run.h"

#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class TrafficRunTest : public QObject {
    Q_OBJECT

    static std::string held_up(tests::FakeCluster& cluster) {
        workload::TrafficRun::Options options;
        options.per_second = 1000;
        options.in_flight_max = 8;
        workload::TrafficRun run(cluster, options);
        return QTest::qWaitFor([&] { return !run.counts().held_up.empty(); }, tests::wait_limit_ms) ? run.counts().held_up.english()
                                                                                                    : std::string();
    }

  private slots:
    void it_reports_when_undecided_payments_fill_all_slots() {
        tests::FakeCluster cluster;
        cluster.silent = true;
        const std::string text = held_up(cluster);
        QVERIFY2(text.starts_with("paused: 8 payments are undecided"), text.c_str());
    }

    void it_says_that_it_is_slow_while_payments_are_not_booked() {
        tests::FakeCluster cluster;
        cluster.books = false;
        const std::string text = held_up(cluster);
        QVERIFY2(text.find("payments are decided but not yet posted at every participant") != text.npos, text.c_str());
    }

    void finished_payments_do_not_slow_it_down() {
        tests::FakeCluster cluster;
        workload::TrafficRun::Options options;
        options.per_second = 2000;
        options.in_flight_max = 8;
        options.payments_max = 200;
        workload::TrafficRun run(cluster, options);
        QTRY_VERIFY_WITH_TIMEOUT(run.finished(), 20'000);
        QCOMPARE(run.counts().held_up, std::string());
    }
};

INDOUBT_TEST(TrafficRunTest);
#include "traffic_run_test.moc"
