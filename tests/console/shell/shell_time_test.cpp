// SPDX-License-Identifier: GPL-3.0-or-later
// The console goes to any time, typed in the usual formats, and the time bar spans the chosen range.
#include <QImage>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QtTest>

#include "console/support/painted_text.h"
#include "console/support/past_cluster.h"
#include "console/support/story_support.h"
#include "feed/text/typed_time.h"
#include "feed/text/wording.h"
#include "shell/frame/time_bar_link.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/midday_zone.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/time_bar.h"
#include "view/fold/history_gaps.h"
#include "view/fold/written_time.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {
constexpr std::int64_t a_second = 1'000'000'000, an_hour = 3600 * a_second;
std::int64_t utc(const char* text) { return view::read_time(text)->covers.from; }
}  // namespace

class ShellTimeTest : public QObject {
    Q_OBJECT
  private slots:
    void a_time_is_parsed_in_the_usual_formats_data() {
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("meant");
        const auto row = [](const char* written, const char* meant) {
            QTest::newRow(written) << QString::fromLatin1(written) << QString::fromLatin1(meant);
        };
        row("09:15", "2026-12-20T09:15:00Z");
        row("9:15:30", "2026-12-20T09:15:30Z");
        row("23:50", "2026-12-19T23:50:00Z");  // today's 23:50 is still in the future
        row("2026-12-18 09:15", "2026-12-18T09:15:00Z");
        row("2026-12-18", "2026-12-18T00:00:00Z");
        row("18 Dec 09:15", "2026-12-18T09:15:00Z");
        row("18 Dec, 09:15", "2026-12-18T09:15:00Z");
        row("20 min", "2026-12-20T11:40:00Z");
        row("3 d", "2026-12-17T12:00:00Z");
        row("12:00 +02:00", "2026-12-20T10:00:00Z");
        row("soon", "");
        row("25:99", "");
    }
    void a_time_is_parsed_in_the_usual_formats() {
        QFETCH(QString, written);
        QFETCH(QString, meant);
        const auto moment = feed::momentOf(written, utc("2026-12-20T12:00:00Z"), feed::Zone::Utc);
        QCOMPARE(moment.has_value(), !meant.isEmpty());
        if (moment) QCOMPARE(view::utc_text(*moment), view::utc_text(utc(qPrintable(meant))));
    }

    // Ctrl+G, a time, Enter: the whole window shows that moment, and says so.
    void ctrl_g_goes_to_a_time_and_end_comes_back() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto pay = [&](const char* reference) {
            const auto paid = console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::applied);
            return paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }) ? paid->xid : base::Xid();
        };
        const base::Xid before = pay("BEFORE");
        QVERIFY(!before.empty());
        const std::int64_t between = (console.feed().liveHlc() / a_second + 2) * a_second;  // a whole second, as it is typed
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().liveHlc() > between + a_second, 20'000);
        const base::Xid after = pay("AFTER");
        QVERIFY(!after.empty());
        const auto ask = [&](const QString& words, Qt::Key end) {
            console.keys(Qt::Key_G, Qt::ControlModifier);
            const auto inDialog = [] {
                const auto* focus = QApplication::focusWidget();
                return focus && focus->window()->objectName() == QStringLiteral("timeDialog");
            };
            if (!QTest::qWaitFor(inDialog, tests::wait_limit_ms)) return false;
            QTest::keyClicks(QApplication::focusWidget(), words);
            QTest::keyClick(QApplication::focusWidget(), end);
            return !console.find<QWidget>(QStringLiteral("timeDialog"));
        };
        const QString typed = feed::timeText(between, console.context().session->zone(), feed::Precision::Seconds);
        QVERIFY(ask(typed, Qt::Key_Escape));
        QVERIFY(console.feed().isLive());
        QVERIFY(ask(typed, Qt::Key_Return));
        QVERIFY(console.feed().isPast());
        QTRY_VERIFY(console.feed().view().find(before) && !console.feed().view().find(after));
        const auto* bar = console.find<widgets::TimeBar>(QString());
        QTRY_VERIFY2(bar->accessibleDescription().contains(typed), qPrintable(bar->accessibleDescription()));
        const std::int64_t shown = console.feed().nowHlc();
        QVERIFY(!ask(QStringLiteral("soon"), Qt::Key_Return));
        QCOMPARE(console.text("dialog.result"), QStringLiteral("\"soon\" is not a valid time."));
        QVERIFY(console.press("dialog.safe"));
        QCOMPARE(console.feed().nowHlc(), shown);  // the time shown is unchanged
        console.keys(Qt::Key_End, {});
        QVERIFY(console.feed().isLive());
        QTRY_VERIFY(console.feed().view().find(after));
    }

    // A common retention period. A click on the bar then covers several hours, and the dates below it show the position.
    void ninety_days_fit_into_the_bar_and_each_can_be_gone_to() {
        tests::Script s;
        for (std::uint64_t i = 1; i <= 9; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 1000));
            s.wait_ns(10 * 24 * an_hour);
        }
        const std::size_t from = s.log.size();
        s.commit(s.xid(10), s.payment("INV-10", 1000));
        auto cluster = std::make_shared<tests::PastCluster>(s.log, from);
        shell::Parts parts;
        parts.feed.setWallClock([now = s.now] { return now; });
        widgets::TimeBar bar;
        bar.resize(1440, 40);
        bar.show();
        shell::TimeBarLink link(parts.context, &bar, nullptr);
        parts.feed.attach(cluster);
        QTRY_VERIFY(parts.feed.newest().last_hlc() == s.log.back().hlc && parts.feed.span().first_hlc != 0);
        link.setRange(0);
        const QStringList spoilt = tests::spoiltTexts(bar);
        QVERIFY2(spoilt.isEmpty(), qPrintable(spoilt.join(u'\n')));
        QStringList months;
        for (const auto& [at, label] : bar.ticks()) months << label.mid(4, 4);
        QCOMPARE(months, QStringList({"-11-", "-12-", "-01-", ""}));  // The last is "now".
        QCOMPARE(std::ranges::count(tests::paintedTexts(bar), QStringLiteral("(a number)"), &tests::PaintedText::text),
                 4);  // with the clock
        const std::int64_t first = s.log.front().hlc;
        for (std::uint64_t i = 1; i <= 8; ++i) {  // five days after each payment, with the next one five days away
            const double clicked = (static_cast<double>(i) - 0.5) / 9;
            emit bar.scrubbed(clicked);
            QTRY_VERIFY(parts.feed.isFar() && !parts.feed.loading());
            QVERIFY(parts.feed.view().find(s.xid(i)) && !parts.feed.view().find(s.xid(i + 1)));
            const auto wanted = first + static_cast<std::int64_t>(clicked * static_cast<double>(s.now - first));
            QVERIFY2(std::abs(parts.feed.nowHlc() - wanted) < 60 * a_second, qPrintable(QString::number(parts.feed.nowHlc() - wanted)));
        }
        emit bar.liveRequested();
        QVERIFY(parts.feed.isLive());
        QCOMPARE(bar.findChild<QPushButton*>(QStringLiteral("timebar.range"))->text(), QStringLiteral("all"));
    }

    void the_bar_spans_the_whole_history_and_a_click_goes_there() {
        tests::Script s;
        for (std::uint64_t i = 1; i <= 4; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 1000));
            s.wait_ns(6 * an_hour);
        }
        const std::size_t from = s.log.size();
        s.commit(s.xid(9), s.payment("INV-9", 1000));
        auto cluster = std::make_shared<tests::PastCluster>(s.log, from);
        shell::Parts parts;
        parts.feed.setWallClock([now = s.now] { return now; });
        widgets::TimeBar bar;
        bar.resize(1440, 40);
        shell::TimeBarLink link(parts.context, &bar, nullptr);
        bar.show();
        parts.feed.attach(cluster);
        QTRY_VERIFY(parts.feed.newest().last_hlc() == s.log.back().hlc && parts.feed.span().first_hlc != 0);
        auto* range = bar.findChild<QPushButton*>(QStringLiteral("timebar.range"));
        QCOMPARE(range->text(), QStringLiteral("15 min"));
        emit bar.zoomed(-1);
        QCOMPARE(range->text(), QStringLiteral("1 h"));
        link.setRange(0);
        QCOMPARE(range->text(), QStringLiteral("all"));
        emit bar.scrubbed(0.3);  // between the second payment and the third
        QTRY_VERIFY(parts.feed.isFar() && !parts.feed.loading());
        QVERIFY(parts.feed.view().find(s.xid(2)) != nullptr);
        QVERIFY(!parts.feed.view().find(s.xid(3)));
        QVERIFY2(bar.accessibleDescription().contains(QStringLiteral("read-only")), qPrintable(bar.accessibleDescription()));
        // The clicked time is shown, not that of the last event hours before it.
        const std::int64_t first = s.log.front().hlc, clicked = first + (s.now - first) * 3 / 10;
        QVERIFY2(std::abs(parts.feed.nowHlc() - clicked) < a_second,
                 qPrintable(QString::number((parts.feed.nowHlc() - clicked) / a_second)));
        emit bar.firstRequested();
        QTRY_VERIFY(!parts.feed.loading() && !parts.feed.view().find(s.xid(1)));
        QVERIFY(parts.feed.isFar());
        emit bar.liveRequested();
        QVERIFY(parts.feed.isLive());
    }

    // The cluster is created in second 20 of a minute, and its daemon is down from second 30 to second 45.
    void no_traffic_is_drawn_before_the_first_record_or_in_an_outage() {
        const std::int64_t minute = tests::Script::epoch - 20 * a_second;
        tests::Script s;
        s.commit(s.xid(1), s.payment("INV-1", 1000));
        s.wait_ns(70 * a_second);
        const std::size_t from = s.log.size();
        s.commit(s.xid(2), s.payment("INV-2", 1000));
        auto cluster = std::make_shared<tests::PastCluster>(s.log, from);
        cluster->marks = {view::outage_event(s.T, {minute + 30 * a_second, minute + 45 * a_second, false})};
        shell::Parts parts;
        parts.feed.setWallClock([now = s.now] { return now; });
        widgets::TimeBar bar;
        bar.resize(1440, 40);
        bar.show();
        shell::TimeBarLink link(parts.context, &bar, nullptr);
        parts.feed.attach(cluster);
        QTRY_VERIFY(parts.feed.newest().last_hlc() == s.log.back().hlc && parts.feed.span().first_hlc != 0);
        link.setRange(15);  // a young cluster shows two minutes, here from second -30 to second 90
        auto* strip = bar.findChild<QWidget*>(QStringLiteral("timebar.strip"));
        const QImage image = strip->grab().toImage().scaled(strip->size());
        const auto traffic = [&](int first, int last) {
            const auto xOf = [&](int second) { return 16 + (image.width() - 32) * (second + 30) / 120; };
            for (int x = xOf(first); x < xOf(last); ++x)
                if (image.pixelColor(x, image.height() - 14) == theme::tokensOf(strip).faint) return true;
            return false;
        };
        QVERIFY(traffic(22, 28) && traffic(47, 58));
        QVERIFY(!traffic(0, 18));
        QVERIFY(!traffic(32, 43));
    }
};

INDOUBT_TEST(ShellTimeTest);
#include "shell_time_test.moc"
