// SPDX-License-Identifier: GPL-3.0-or-later
// Memory holds a window of events. Earlier times are fetched from the cluster and displayed in the same way.
#include <QElapsedTimer>
#include <QSignalSpy>
#include <QThread>
#include <QtTest>

#include "console/support/past_cluster.h"
#include "feed/stream/feed.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using console::feed::Feed;
using console::feed::FeedDelta;

namespace {

struct Day {
    std::vector<events::Event> log;
    std::size_t from = 0;  // the log position at which the console connected
};

Day day() {
    constexpr int payments = 12, early = 9;
    tests::Script s;
    Day day;
    for (std::uint64_t i = 1; i <= payments; ++i) {
        s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        if (i == early) day.from = s.log.size();
    }
    day.log = std::move(s.log);
    return day;
}

view::View foldOf(const std::vector<events::Event>& log, std::size_t count) {
    view::View view;
    for (std::size_t i = 0; i < count; ++i) view.fold(log[i]);
    return view;
}

// A console that connected when three quarters of the day were over.
struct PastConsole {
    explicit PastConsole(const Day& day) : log(day.log), from(day.from), cluster(std::make_shared<tests::PastCluster>(log, from)) {
        feed.setWallClock([this] { return log[from].hlc; });
        feed.attach(cluster);
    }
    bool ready() {
        return QTest::qWaitFor([this] { return feed.newest().last_hlc() == log.back().hlc && feed.span().first_hlc != 0; },
                               tests::wait_limit_ms);
    }
    bool goTo(std::int64_t hlc) {
        feed.scrubToTime(hlc);
        return QTest::qWaitFor([this] { return !feed.loading(); }, tests::wait_limit_ms) &&
               QTest::qWaitFor([&] { return feed.view().last_hlc() <= hlc; }, tests::wait_limit_ms);
    }
    std::vector<events::Event> log;
    std::size_t from;
    std::shared_ptr<tests::PastCluster> cluster;
    Feed feed;
};

}  // namespace

class FeedPastTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_day = day();
        m_log = m_day.log;
    }

    void a_time_before_the_window_is_shown_as_it_was_then() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        for (const std::size_t place : {std::size_t{40}, console.from / 2, console.from - 3}) {
            QVERIFY(console.goTo(m_log[place].hlc));
            QVERIFY(console.feed.isFar() && console.feed.isPast() && !console.feed.actable());
            const auto then = foldOf(m_log, place + 1);
            QCOMPARE(console.feed.view().sums(), then.sums());
            QCOMPARE(console.feed.view().open_transactions(), then.open_transactions());
            QVERIFY(console.feed.lastShown() == m_log[place].ref());
            QCOMPARE(console.feed.nowHlc(), m_log[place].hlc);
            for (const auto& xid : then.open_transactions()) QVERIFY(console.feed.view().find(xid)->state == then.find(xid)->state);
        }
        // The newest state, alerts and badges keep updating, and one key returns to the present.
        QCOMPARE(console.feed.newest().last_hlc(), m_log.back().hlc);
        console.feed.setLive();
        QVERIFY(!console.feed.isFar() && console.feed.isLive());
        QCOMPARE(console.feed.shownEvents(), quint64(console.feed.newestRows().size()));
    }

    void stepping_continues_past_a_loaded_range_and_into_the_window() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        std::size_t place = console.from - 70;
        QVERIFY(console.goTo(m_log[place].hlc));
        const int before = console.cluster->asked;
        for (; place + 1 < console.from + 90; ++place) {
            console.feed.stepEvents(1);
            QTRY_VERIFY2(console.feed.lastShown() == m_log[place + 1].ref(), qPrintable(QString::number(place)));
        }
        QVERIFY(console.cluster->asked > before);
        QVERIFY(!console.feed.isFar());
    }

    void stepping_back_continues_before_a_loaded_range() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        std::size_t place = console.from / 2;
        QVERIFY(console.goTo(m_log[place].hlc));
        const int before = console.cluster->asked;
        for (int i = 0; i < 70; ++i, --place) {
            console.feed.stepEvents(-1);
            QTRY_VERIFY2(console.feed.lastShown() == m_log[place - 1].ref(), qPrintable(QString::number(place)));
        }
        QVERIFY(console.cluster->asked > before);
    }

    void a_list_reads_on_to_the_first_record_and_back_to_now() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        int stretches = 0;
        for (; console.feed.hasOlder(); ++stretches) {
            QVERIFY(stretches < 100);
            QSignalSpy spy(&console.feed, &Feed::advanced);
            console.feed.readOn(-1);
            QTRY_VERIFY(!console.feed.loading() && !spy.isEmpty());
            QVERIFY(spy.last().at(0).value<FeedDelta>().renumbered);
            QCOMPARE(console.feed.shownEvents(), console.feed.totalEvents());
        }
        QVERIFY(stretches > 3);
        QVERIFY(console.feed.stretch().first && console.feed.stretch().fromHlc == m_log.front().hlc);
        for (; console.feed.isFar(); --stretches) {
            QVERIFY(stretches > -100);
            console.feed.readOn(1);
            QTRY_VERIFY(!console.feed.loading());
        }
        QVERIFY(console.feed.isLive());
    }

    void an_earlier_payment_is_found_and_replayed_at_its_own_time() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        const base::Xid old{base::NodeId::of("T"), 1, 2};
        const auto sums = console.feed.newest().sums();
        QVERIFY(!console.feed.view().find(old));
        console.feed.wantTrace(old);
        QTRY_VERIFY(console.feed.view().find(old) != nullptr);
        QVERIFY(console.feed.view().find(old)->state == view::PaymentState::committed);
        QCOMPARE(console.feed.newest().sums(), sums);
        int open = 0;
        connect(&console.feed, &Feed::advanced, this, [&] {
            const auto then = console.feed.isFar() ? console.feed.view().find(old) : nullptr;
            open += then && then->open() ? 1 : 0;
        });
        console.feed.play(old, 1);
        QTRY_VERIFY(console.feed.isLive());
        QVERIFY2(open > 10, qPrintable(QString::number(open)));
        QVERIFY(console.feed.view().find(old) != nullptr);
    }

    // A console that connects after a restart receives earlier payments before the names and roles of the nodes.
    void nodes_have_their_names_and_roles_at_every_moment() {
        const auto tells_shape = [](const events::Event& event) {
            return event.record() && event.record()->kind == events::RecordKind::shape;
        };
        std::vector<events::Event> received, last;
        for (const auto& event : m_log) (tells_shape(event) ? last : received).push_back(event);
        for (auto& event : last) event.hlc += m_log.back().hlc - m_log.front().hlc;
        Feed feed;
        feed.inject(received);
        feed.inject(last);
        QTRY_VERIFY(feed.isLive() && feed.newest().shape() && feed.totalEvents() == m_log.size());
        feed.scrubTo(40);
        QTRY_COMPARE(feed.shownEvents(), quint64(40));
        QVERIFY(!feed.view().shape());
        QCOMPARE(feed.view().nodes().size(), feed.newest().nodes().size());
        for (const auto& now : feed.newest().nodes()) {
            const auto* then = feed.view().node(now.node);
            QCOMPARE(then->title, now.title);
            QCOMPARE(then->coordinator, now.coordinator);
        }
        QCOMPARE(feed.view().nodes().front().node, base::NodeId::of("T"));
    }

    void missing_history_is_reported_and_the_view_stays_in_the_known_range() {
        PastConsole console(m_day);
        QVERIFY(console.ready());
        console.cluster->broken = true;
        QSignalSpy said(&console.feed, &Feed::cutFolded);
        console.feed.scrubToTime(m_log[10].hlc);
        QTRY_COMPARE(said.count(), 1);
        QVERIFY(said.first().at(0).toString().contains(QStringLiteral("T")));
        QVERIFY(!console.feed.isFar() && !console.feed.loading() && console.feed.isPast());
    }

    // A partially replayed history would look like stuck payments.
    void nothing_is_shown_before_the_stream_has_caught_up() {
        auto cluster = std::make_shared<tests::PastCluster>(m_log, m_day.from);
        cluster->halting = [](client::EventSink& sink, std::vector<events::Event> rest) {
            QThread::msleep(400);
            sink.events(std::move(rest));
        };
        Feed feed;
        std::size_t open = 0;
        connect(&feed, &Feed::arrived, this, [&] { open = std::max(open, feed.newest().open_transactions().size()); });
        feed.attach(cluster);
        QTRY_VERIFY(feed.newest().last_hlc() == m_log.back().hlc);
        QCOMPARE(open, std::size_t{0});
    }

    // The bound is in bytes, not in events.
    void memory_stays_within_its_bound() {
        constexpr std::size_t own = 20'000'000;  // the size of the smallest window
        Feed feed;
        feed.setMemory(0);
        tests::Script s;
        std::size_t sent = 0;
        std::size_t most = 0;
        for (std::uint64_t i = 1; i <= 2600; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 100));
            if (i % 200 != 0) continue;
            sent += s.log.size();
            feed.inject(std::exchange(s.log, {}));
            QTRY_VERIFY_WITH_TIMEOUT(feed.newest().last_hlc() == s.now || feed.newest().folded() >= sent, 60'000);
            most = std::max(most, feed.rows().bytes());
        }
        QVERIFY(feed.foldedAway() > 0);
        QVERIFY2(feed.totalEvents() < sent * 3 / 4, qPrintable(QString::number(feed.totalEvents())));
        QVERIFY2(most <= own, qPrintable(QString::number(most)));
        QVERIFY(feed.newest().size() < 2600);  // finished payments are evicted too
    }

  private:
    Day m_day;
    std::vector<events::Event> m_log;
};

INDOUBT_TEST(FeedPastTest);
#include "feed_past_test.moc"
