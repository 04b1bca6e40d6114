// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/periodic_task.h"

#include <atomic>
#include <future>
#include <thread>

#include "support/fake_clock.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace std::chrono_literals;

class PeriodicTaskTest : public QObject {
    Q_OBJECT
  private slots:
    void it_runs_once_per_interval_from_start_to_stop() {
        tests::FakeClock clock;
        int runs = 0;
        base::PeriodicTask task(clock, "test", 5s, [&] { ++runs; });
        clock.advance(1h);
        task.start();
        clock.advance(5s - 1ns);
        QCOMPARE(runs, 0);
        clock.advance(1ns);
        QCOMPARE(runs, 1);
        clock.advance(1min);
        QCOMPARE(runs, 13);
        task.stop();
        task.wake();
        clock.advance(1h);
        QCOMPARE(runs, 13);
    }

    void the_interval_counts_from_the_end_of_a_run() {
        tests::FakeClock clock;
        int runs = 0;
        base::PeriodicTask task(clock, "test", 5s, [&] {
            if (++runs == 1) clock.sleep_for(1min);
        });
        task.wake();
        clock.advance();
        clock.advance(5s - 1ns);
        QCOMPARE(runs, 1);
        clock.advance(1ns);
        QCOMPARE(runs, 2);
    }

    void requests_merge_into_the_earliest() {
        tests::FakeClock clock;
        int runs = 0;
        base::PeriodicTask task(clock, "test", base::PeriodicTask::on_request, [&] { ++runs; });
        for (const auto delay : {3s, 1s, 2s}) task.wake(delay);
        clock.advance(1s);
        QCOMPARE(runs, 1);
        clock.advance(1h);
        QCOMPARE(runs, 1);
    }

    void on_the_real_clock_a_request_during_a_run_is_not_lost() {
        std::atomic<int> runs = 0;
        base::PeriodicTask task(base::real_clock(), "test", 1h, [&] {
            if (++runs == 1) task.wake(1ms);
        });
        task.start();
        task.wake();
        QTRY_COMPARE_WITH_TIMEOUT(runs.load(), 2, 30'000);
    }

    void on_the_real_clock_stop_waits_for_the_run() {
        std::promise<void> began;
        bool ended = false;
        base::PeriodicTask task(base::real_clock(), "test", base::PeriodicTask::on_request, [&] {
            began.set_value();
            while (!task.stopping()) std::this_thread::yield();
            ended = true;
        });
        task.wake();
        began.get_future().wait();
        task.stop();
        QVERIFY(ended);
    }
};

INDOUBT_TEST(PeriodicTaskTest);
#include "periodic_task_test.moc"
