// SPDX-License-Identifier: GPL-3.0-or-later
// The console keeps a bounded number of events: older ones are folded away, and nobody who looks at the past is misled.
#include "feed/stream/feed.h"

#include <QSignalSpy>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "feed/stream/feed_engine.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using console::feed::Feed;
using console::feed::FeedDelta;

namespace {

constexpr std::size_t kept = 600;

// So many payments of a cluster driven by hand, one batch each.
class Traffic {
  public:
    void run(Feed& feed, int payments) {
        for (int i = 0; i < payments; ++i) {
            m_case.pay("INV-" + std::to_string(++m_number));
            auto events = m_case.takeEvents();
            m_log.insert(m_log.end(), events.begin(), events.end());
            feed.inject(std::move(events));
        }
    }
    std::size_t sent() const { return m_log.size(); }
    tests::DeskCase& cluster() { return m_case; }
    const std::vector<events::Event>& log() const { return m_log; }

  private:
    tests::DeskCase m_case;
    std::vector<events::Event> m_log;
    int m_number = 0;
};

// All that was sent is shown or folded away; the gap is a row, too.
bool allThere(const Feed& feed, const Traffic& traffic) { return feed.totalEvents() + feed.foldedAway() == traffic.sent() + (feed.foldedAway() ? 1 : 0); }

// By position, as every view is folded: a batch may bring a node's event before an earlier one of another node.
view::View foldOf(std::vector<events::Event> log, const events::Event& last) {
    std::ranges::stable_sort(log, {}, events::position);
    view::View view;
    for (const auto& event : log) {
        view.fold(event);
        if (event.ref() == last.ref()) break;
    }
    return view;
}

constexpr quint64 sentNotes = 400'000, notesAtOnce = 4'000;

std::vector<events::Event> notesBehind(quint64 last) {
    static const auto note = std::make_shared<const events::Note>();
    std::vector<events::Event> list(notesAtOnce);
    for (auto& event : list) {
        event.node = base::NodeId::of("A");
        event.incarnation = 1;
        event.seq = ++last;
        event.hlc = event.at_ns = static_cast<std::int64_t>(last) * 1'000'000;
        event.kind = events::EventKind::note;
        event.payload = note;
    }
    return list;
}

struct HeldNotes {
    quint64 now = 0, most = 0, away = 0;
};

// What a console holds of them whose process takes so much memory.
HeldNotes heldWhere(const base::MemoryUse& use) {
    console::feed::FeedEngine engine([] {}, 0, [use] { return use; });
    console::feed::Publication shown;
    HeldNotes held;
    for (quint64 sent = 0; sent < sentNotes; sent += notesAtOnce) {
        engine.events(notesBehind(sent));
        const auto seen = [&] {
            console::feed::Publication next;
            if (engine.take(next)) {
                std::swap(shown, next);
                engine.letGo(std::move(next));
                held.now = shown.rows.size();
                held.away = shown.foldedAway;
                held.most = std::max(held.most, held.now);
            }
            return held.now + held.away >= sent + notesAtOnce;
        };
        if (!QTest::qWaitFor(seen, tests::wait_limit_ms)) break;
    }
    return held;
}

}  // namespace

class FeedFoldingTest : public QObject {
    Q_OBJECT
  private slots:
    void the_console_keeps_no_more_than_its_bound_and_its_state_is_whole() {
        Feed feed(kept, nullptr);
        Traffic traffic;
        traffic.run(feed, 80);
        QVERIFY(traffic.sent() > 2 * kept);
        QTRY_VERIFY(allThere(feed, traffic));
        QVERIFY2(feed.totalEvents() < kept * 3 / 2, qPrintable(QString::number(feed.totalEvents())));
        QVERIFY(feed.totalEvents() > kept / 4);
        QVERIFY(feed.foldedAway() > 0);
        QCOMPARE(feed.newest().sums(), foldOf(traffic.log(), traffic.log().back()).sums());
    }

    void the_earliest_moment_is_the_gap_and_every_later_cut_is_true() {
        Feed feed(kept, nullptr);
        Traffic traffic;
        traffic.run(feed, 80);
        QTRY_VERIFY(allThere(feed, traffic));
        for (const quint64 wanted : {quint64(0), feed.firstCut() + 40, feed.totalEvents() - 3}) {
            QSignalSpy spy(&feed, &Feed::advanced);
            feed.scrubTo(wanted);
            QTRY_VERIFY(!spy.isEmpty());
            QCOMPARE(feed.shownEvents(), std::max(wanted, feed.firstCut()));
            if (wanted == 0) continue;
            const auto last = feed.rows().event(feed.rows().at(feed.shownEvents() - 1));
            QCOMPARE(feed.view().sums(), foldOf(traffic.log(), last).sums());
            QCOMPARE(feed.view().open_transactions(), foldOf(traffic.log(), last).open_transactions());
        }
        feed.setLive();
    }

    void a_paused_view_stands_where_it_stood_though_the_places_have_other_numbers() {
        Feed feed(kept, nullptr);
        Traffic traffic;
        traffic.run(feed, 8);
        QTRY_VERIFY(allThere(feed, traffic));
        QCOMPARE(feed.foldedAway(), quint64(0));
        feed.pause();
        const auto sums = feed.view().sums();
        const auto cut = feed.rows().event(feed.rows().at(feed.shownEvents() - 1)).ref();
        QSignalSpy moved(&feed, &Feed::cutFolded);
        QSignalSpy spy(&feed, &Feed::advanced);
        // Until the first fold: then the cut is in what is kept.
        while (feed.foldedAway() == 0) {
            traffic.run(feed, 1);
            QTRY_VERIFY(allThere(feed, traffic));
            QVERIFY(traffic.sent() < 3 * kept);
        }
        QVERIFY(!spy.isEmpty());
        QVERIFY(spy.first().at(0).value<FeedDelta>().renumbered);
        QCOMPARE(moved.count(), 0);
        QTRY_COMPARE(feed.placeOf(cut).value_or(0) + 1, feed.shownEvents());
        QCOMPARE(feed.view().sums(), sums);
        // And when its moment is gone, it says so and shows the earliest one that is known.
        traffic.run(feed, 60);
        QTRY_VERIFY(allThere(feed, traffic));
        QTRY_VERIFY(moved.count() > 0);
        QVERIFY(feed.isPast());
        QTRY_COMPARE(feed.shownEvents(), feed.firstCut());
        feed.setLive();
        QCOMPARE(feed.shownEvents(), feed.totalEvents());
    }

    void a_forced_payment_from_before_the_earliest_moment_plays_to_its_end() {
        Feed feed(kept, nullptr);
        Traffic traffic;
        tests::damageAt(traffic.cluster(), "B", "INV-0");
        const base::Xid forced = traffic.cluster().xid();
        traffic.run(feed, 80);
        QTRY_VERIFY(allThere(feed, traffic));
        const auto rows = feed.rows().rows_of(forced);
        QVERIFY(!rows.empty());
        QVERIFY(feed.rows().position_of(rows.front()) + 1 < feed.firstCut());
        feed.play(forced, 1);
        QVERIFY(feed.plays());
        QTRY_VERIFY(!feed.plays());
        QVERIFY(!feed.isPast());
    }

    void a_process_that_takes_too_much_memory_holds_fewer_events() {
        constexpr std::size_t allowed = 600'000'000;
        const HeldNotes roomy = heldWhere({allowed / 6, 0, 0, allowed});
        QCOMPARE(roomy.now, sentNotes);
        const HeldNotes tight = heldWhere({allowed - 1, 0, 0, allowed});
        QVERIFY2(tight.most < sentNotes / 4, qPrintable(QString::number(tight.most)));
        QVERIFY(tight.now > 0);
        QCOMPARE(tight.now + tight.away, sentNotes + 1);  // the gap is a row, too
    }

    // A file that comes in takes memory for less than a second: that is no reason to forget nine payments of ten.
    void a_process_that_is_short_of_memory_for_a_moment_keeps_its_payments() {
        constexpr std::size_t allowed = 600'000'000, payments = 4'000;
        std::atomic<int> looks = 0;
        console::feed::FeedEngine engine([] {}, 0, [&looks] {
            return base::MemoryUse{++looks <= 25 ? allowed - 1 : allowed / 6, 0, 0, allowed};
        });
        tests::Script script;
        std::size_t sent = 0, held = 0;
        for (std::uint64_t i = 1; i <= payments; ++i) {
            script.commit(script.xid(i), script.payment("INV-" + std::to_string(i), 100));
            if (i % 100 != 0) continue;
            sent += script.log.size();
            engine.events(std::exchange(script.log, {}));
        }
        const auto allDelivered = [&] {
            console::feed::Publication next;
            if (!engine.take(next)) return false;
            held = next.newest.size();
            const bool all = next.rows.size() + next.foldedAway >= sent;
            engine.letGo(std::move(next));
            return all;
        };
        QVERIFY(QTest::qWaitFor(allDelivered, 60'000));
        QVERIFY2(held > payments * 9 / 10, qPrintable(QStringLiteral("%1 after %2 looks").arg(held).arg(looks)));
    }

    void the_time_bar_begins_where_time_travel_does() {
        Feed feed(kept, nullptr);
        Traffic traffic;
        traffic.run(feed, 80);
        QTRY_VERIFY(allThere(feed, traffic));
        QVERIFY(!feed.activity().empty());
        const auto& first = feed.rows().row(feed.rows().at(static_cast<std::size_t>(feed.firstCut()) - 1));
        QVERIFY(feed.activity().front().second >= first.hlc / 1'000'000'000);
    }
};

INDOUBT_TEST(FeedFoldingTest);
#include "feed_folding_test.moc"
