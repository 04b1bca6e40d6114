// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/result.h"

#include <deque>
#include "feed/session/poller.h"
#include "support/test_main.h"

using namespace indoubt;
using console::feed::Poller;

class FeedPollerTest : public QObject {
    Q_OBJECT

    struct Query {
        std::deque<std::function<void(const base::Result<int>&)>> calls;
        QList<int> answers;
        Poller poller{1, [this] {
                          calls.emplace_back(poller.call([this](const base::Result<int>& answer) { answers << (answer ? *answer : -1); }));
                      }};
    };

  private slots:
    void a_stall_does_not_lengthen_the_pause_and_a_slow_query_has_a_limit() {
        QCOMPARE(Poller::pauseAfter(21'000, 5, 100), 100);
        QCOMPARE(Poller::pauseAfter(300, 200, 100), 800);
        QCOMPARE(Poller::pauseAfter(21'000, 21'000, 100), Poller::pauseMostMs);
    }

    void requests_during_a_call_become_one_further_call() {
        Query query;
        for (int i = 0; i < 3; ++i) query.poller.request();
        QCOMPARE(query.calls.size(), 1U);
        query.calls.front()(7);
        QTRY_COMPARE(query.calls.size(), 2U);
        query.calls.back()(8);
        QCOMPARE(query.answers, (QList<int>{7, 8}));
        QVERIFY(!query.poller.busy() && !query.poller.stale());
    }

    void a_restart_drops_the_earlier_answer() {
        Query query;
        query.poller.request();
        query.poller.restart();
        query.poller.request();
        query.calls.at(0)(1);
        QVERIFY(query.poller.busy());
        query.calls.at(1)(2);
        QCOMPARE(query.answers, QList<int>{2});
    }

    void a_replaced_call_ends_before_the_next_begins() {
        Query query;
        for (int i = 0; i < 10; ++i) query.poller.replace();
        QCOMPARE(query.calls.size(), 1U);
        query.calls.at(0)(1);
        QCOMPARE(query.calls.size(), 2U);
        query.calls.at(1)(2);
        QCOMPARE(query.answers, QList<int>{2});
    }

    void an_answer_is_stale_after_a_failure_or_a_long_wait() {
        Query query;
        query.poller.request();
        QTRY_VERIFY(query.poller.stale());
        query.calls.back()(base::unavailable(msg("not connected to a cluster")));
        QVERIFY(query.poller.stale());
        query.poller.request();
        QTRY_COMPARE(query.calls.size(), 2U);
        query.calls.back()(1);
        QVERIFY(!query.poller.stale());
    }
};

INDOUBT_TEST(FeedPollerTest);
#include "feed_poller_test.moc"
