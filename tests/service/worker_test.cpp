// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/host/worker.h"

#include <sys/resource.h>

#include <atomic>
#include <latch>
#include <list>
#include <numeric>

#include "support/test_main.h"

namespace indoubt::operators {

class WorkerTest : public QObject {
    Q_OBJECT

    static qsizetype thread_count() { return QDir("/proc/self/task").entryList(QDir::Dirs | QDir::NoDotAndDotDot).size(); }

  private slots:
    void jobs_run_in_order_and_stop_waits_for_them() {
        std::vector<int> done, expected(5000);
        std::iota(expected.begin(), expected.end(), 0);
        Worker worker("ordered");
        for (const int number : expected) QVERIFY(worker.run([&done, number] { done.push_back(number); }));
        worker.stop();
        QVERIFY(!worker.run([&done] { done.clear(); }));
        QCOMPARE(done, expected);
    }

    void blocked_queues_do_not_delay_another_and_keep_their_limit() {
        std::latch release(1);
        std::atomic<int> started{0};
        std::list<Worker> blocked;
        const auto unblock = qScopeGuard([&] { release.count_down(); });
        for (int i = 0; i < 10; ++i) {
            Worker& worker = blocked.emplace_back("blocked", 2);
            for (int job = 0; job < 5; ++job) worker.run([&] { ++started, release.wait(); });
        }
        QTRY_COMPARE_WITH_TIMEOUT(started.load(), 20, 30'000);
        Worker other("other");
        QVERIFY(other.run([&] { started += 100; }));
        other.stop();
        QCOMPARE(started.load(), 120);
    }

    void queues_that_work_in_turn_share_a_few_threads() {
        const qsizetype before = thread_count();
        std::list<Worker> queues;
        for (int i = 0; i < 300; ++i) {
            queues.emplace_back("in-turn", 4).run([] {});
            queues.back().stop();
        }
        QVERIFY(thread_count() < before + 50);  // The pool also grows while a finished thread is still on its way back.
    }

    void a_lowered_priority_does_not_reach_other_queues() {
        const int normal = getpriority(PRIO_PROCESS, 0);
        const Worker keeps_the_pool("idle");
        std::atomic<int> lowered{0};
        for (int i = 0; i < 200; ++i) {
            Worker check("check"), trial("trial");
            trial.run([&] {
                setpriority(PRIO_PROCESS, 0, 19);
                check.run([&] { lowered += getpriority(PRIO_PROCESS, 0) != normal; });
            });
        }
        QCOMPARE(lowered.load(), 0);
    }
};

INDOUBT_TEST(WorkerTest);

}  // namespace indoubt::operators

#include "worker_test.moc"
