// SPDX-License-Identifier: GPL-3.0-or-later
// A thread that gives way to the payments still gets on where the processor is never free.
#include "base/give_way.h"

#include <sched.h>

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
            patience.waited(9ms);  // three others take their turns
            waited += 9ms;
        }
        QVERIFY(waited > 5 * worked && waited <= 6 * worked + base::Patience::most + 9ms);
    }

    void sleep_earns_no_patience() {
        base::Patience patience;
        patience.waited(100ms);
        patience.worked(1h);
        QVERIFY(!patience.left());
    }

    void other_threads_stay_as_they_are() {
        const int before = ::sched_getscheduler(0);
        std::thread([] { base::give_way(10); }).join();
        QCOMPARE(::sched_getscheduler(0), before);
        for (int piece = 0; piece < 100; ++piece) QCOMPARE(base::let_others_pass().count(), 0);
    }
};

INDOUBT_TEST(GiveWayTest);
#include "give_way_test.moc"
