// SPDX-License-Identifier: GPL-3.0-or-later
// An event reader distinguishes silence from delay and measures its lag, regardless of its own clock.
#include "view/fold/watermark_clock.h"
#include "support/test_main.h"

using indoubt::view::WatermarkClock;

class WatermarkClockTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t ms = 1'000'000, s = 1000 * ms, hour = 3600 * s;
    static constexpr std::int64_t zero = 1'700'000'000 * s;  // the cluster's time when ours is 0

  private slots:
    // No events for hours, and no lag.
    void time_advances_without_events() {
        WatermarkClock time;
        QVERIFY(!time.known());
        time.heard(zero - 5 * hour, 0);
        for (std::int64_t at = 0; at < 10 * s; at += 100 * ms) {
            if (at % (500 * ms) == 0) time.answered({zero + at, zero + at, zero - 5 * hour}, at, at);
            QCOMPARE(time.hlc(at), zero + at);
            QCOMPARE(time.late_ns(at), 0);
        }
    }

    void time_follows_the_events_while_more_are_in_transit() {
        WatermarkClock time;
        time.heard(zero, 0);
        time.answered({zero, zero, zero}, 0, 0);
        for (std::int64_t at = 500 * ms; at < 20 * s; at += 500 * ms) {  // each second delivers only half a second of events
            time.heard(zero + at / 2, at);
            time.answered({zero + at, zero + at, zero + at}, at, at);
            QVERIFY(time.hlc(at) >= zero + at / 2 && time.hlc(at + 400 * ms) <= zero + std::max(at / 2, s));
        }
        QVERIFY(time.late_ns(20 * s) > 9 * s);
        time.heard(zero + 20 * s, 21 * s);  // all at once
        QVERIFY(time.late_ns(21 * s) <= s);
        time.answered({zero + 21 * s, zero + 21 * s, zero + 20 * s}, 21 * s, 21 * s);
        QCOMPARE(time.hlc(21 * s), zero + 21 * s);
    }

    // The first events after a quiet hour are in transit at the time of the query.
    void it_does_not_go_back() {
        WatermarkClock time;
        time.heard(zero - hour, 0);
        time.answered({zero, zero, zero - hour}, 0, 0);
        const std::int64_t before = time.hlc(500 * ms);
        time.answered({zero + 500 * ms, zero + 500 * ms, zero + 499 * ms}, 500 * ms, 500 * ms);
        QVERIFY(time.hlc(501 * ms) >= before);
        time.heard(zero + 499 * ms, 520 * ms);
        QVERIFY(time.late_ns(520 * ms) <= 20 * ms);
    }

    void an_answer_before_the_first_event_claims_nothing() {
        WatermarkClock time;
        time.answered({zero, zero, zero}, 0, 0);
        time.heard(zero - 12 * s, ms);
        QCOMPARE(time.late_ns(ms), 12 * s + ms);
    }

    void without_answers_it_stops() {
        WatermarkClock time;
        time.answered({zero, zero, 0}, 0, 0);
        QCOMPARE(time.hlc(60 * s), zero + WatermarkClock::runs_on_ns);
        QCOMPARE(time.late_ns(60 * s), 60 * s - WatermarkClock::runs_on_ns);
    }

    // The cluster itself may be late with its events.
    void time_does_not_pass_the_clusters_watermark() {
        WatermarkClock time;
        time.heard(zero, 0);
        time.answered({zero + 8 * s, zero + s, zero}, 8 * s, 8 * s);
        QCOMPARE(time.hlc(8 * s), zero + s);
        QCOMPARE(time.late_ns(8 * s), 7 * s);
    }

    // The cluster's clock was read between request and reply, so a slow reply must not worsen the estimate from a fast one.
    void a_slow_answer_is_no_delay() {
        WatermarkClock time;
        time.answered({zero, zero, 0}, 0, ms);
        time.answered({zero + s, zero + s, 0}, s, 4 * s);
        QVERIFY(std::abs(time.now(4 * s) - (zero + 4 * s)) <= ms);
        time.answered({zero + hour, zero + hour, 0}, 5 * s, 5 * s + ms);  // this computer was suspended
        QCOMPARE(time.now(5 * s + ms), zero + hour);
    }
};

INDOUBT_TEST(WatermarkClockTest);
#include "watermark_clock_test.moc"
