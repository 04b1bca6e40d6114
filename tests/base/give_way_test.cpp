// SPDX-License-Identifier: GPL-3.0-or-later
// A thread that yields to payment processing still makes progress when the CPU is never idle.
#include "base/give_way.h"

#include <sched.h>
#include <sys/resource.h>
#include <unistd.h>

#include <thread>

#include "support/test_main.h"

using namespace indoubt;
using namespace std::chrono_literals;

class GiveWayTest : public QObject {
    Q_OBJECT
  private slots:
    void it_waits_six_times_as_long_as_it_works_at_most() {
        base::Patience patience;
        std::chrono::nanoseconds worked{}, waited{};
        for (int piece = 0; piece < 10'000; ++piece) {
            patience.worked(100us);
            worked += 100us;
            if (!patience.left()) continue;
            patience.waited(9ms);  // three other threads run
            waited += 9ms;
        }
        QVERIFY(waited > 5 * worked && waited <= 6 * worked + base::Patience::most + 9ms);
    }

    void a_long_sleep_earns_no_more_than_a_short_one() {
        base::Patience patience;
        patience.waited(base::Patience::most + 6 * base::Patience::piece_most);
        patience.worked(1h);
        QVERIFY(!patience.left());
        patience.worked(1us);
        QVERIFY(patience.left());
    }

    void only_the_calling_thread_lowers_its_priority() {
        const int before = ::sched_getscheduler(0);
        int policy = -1, niceness = 0;
        std::thread([&] {
            base::give_way(19);
            policy = ::sched_getscheduler(0);
            niceness = ::getpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()));
        }).join();
        QCOMPARE(::sched_getscheduler(0), before);
        for (int piece = 0; piece < 100; ++piece) QCOMPARE(base::let_others_pass().count(), 0);
        QCOMPARE(niceness, 19);
        // A thread needs a privilege to leave SCHED_IDLE, and in that policy it already gives way.
        const bool stays_idle = before == SCHED_IDLE && policy == SCHED_IDLE;
        QCOMPARE(policy, stays_idle ? SCHED_IDLE : SCHED_BATCH);
    }
};

INDOUBT_TEST(GiveWayTest);
#include "give_way_test.moc"
