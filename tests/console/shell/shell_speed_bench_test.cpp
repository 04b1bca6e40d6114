// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=300 serial
// The speed a person feels, on a quiet machine: the window's start, and how long the GUI thread is busy at a stretch while the window's
// cluster carries the load of `bench commit` and somebody walks through six places and scrubs. Prints the figures of
// resources/docs/reference/benchmarks.md, beside what `bench commit` does here without a window.
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTestEventLoop>
#include <future>

#include "cli/lab/closed_loop.h"
#include "console/support/story_support.h"
#include "shell/startup/gui_stats.h"
#include "support/test_main.h"
#include "support/paths.h"

using namespace indoubt;

class ShellSpeedBenchTest : public QObject {
    Q_OBJECT
    static constexpr int clients = 32;
    static constexpr std::uint32_t accounts_each = 5000;

  private slots:
    void time_until_the_window_is_live() {
        QElapsedTimer clock;
        clock.start();
        tests::ConsoleUnderTest console(false);
        QVERIFY(QTest::qWaitForWindowExposed(&console.window()));
        const auto exposed = clock.elapsed();
        QVERIFY(QTest::qWaitFor([&] { return console.window().live(); }, tests::wait_limit_ms));
        qInfo("window exposed after %lld ms, live after %lld ms (wanted 1500)", exposed, clock.elapsed());
    }

    void gui_thread_delay_at_full_load() {
        // What the same clients do against a cluster without a window, here and now.
        QProcess bench;
        bench.start(tests::program(QStringLiteral("indoubtctl")),
                    {QStringLiteral("--json"), QStringLiteral("bench"), QStringLiteral("commit"), QStringLiteral("--clients"), QString::number(clients), QStringLiteral("--accounts"), QString::number(accounts_each), QStringLiteral("--seconds"), QStringLiteral("8")});
        QVERIFY(bench.waitForFinished(120000) && bench.exitCode() == 0);
        const double alone = QJsonDocument::fromJson(bench.readAllStandardOutput()).object().value(QStringLiteral("committed_per_s")).toDouble();
        QVERIFY(alone > 0);

        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        std::vector<base::NodeId> participants;
        for (const auto& row : console.feed().newest().nodes())
            if (!row.coordinator) participants.push_back(row.node);
        workload::BenchTransfers accounts(participants, accounts_each, 1, "accounts");
        for (const auto node : participants) QVERIFY(console.client().open_accounts(node, accounts.accounts(node, 0, accounts_each), "bench").ok());
        cli::ClosedLoop loop(console.client(), participants, accounts_each, clients, 1, "window");
        constexpr double seconds_loaded = 26;
        auto load = std::async(std::launch::async, [&loop] { return loop.run(seconds_loaded); });
        QTest::qWait(3000);
        auto* stats = console.window().guiStats();
        stats->start();
        stats->clear();
        QElapsedTimer clock;
        clock.start();
        double switchMs = 0, scrubMs = 0;
        const auto from = console.feed().liveHlc() / 1'000'000'000;
        while (clock.elapsed() < 20000) {
            for (const char* place : {"watch", "desk", "timeline", "log", "money", "lab"}) {
                QElapsedTimer one;
                one.start();
                console.context().navigator->open(QString::fromLatin1(place));
                QCoreApplication::processEvents();
                switchMs = std::max(switchMs, static_cast<double>(one.nsecsElapsed()) / 1e6);
                QTestEventLoop().enterLoopMSecs(600);  // QTest::qWait() sleeps for 10 ms at a time, which would count as busy.
            }
            QElapsedTimer one;
            QTestEventLoop answer;
            const auto once = connect(&console.feed(), &console::feed::Feed::advanced, this, [&](const console::feed::FeedDelta& delta) { if (delta.reset) answer.exitLoop(); });
            one.start();
            console.feed().scrubTo(console.feed().totalEvents() / 2);
            answer.enterLoop(2);
            QVERIFY(!answer.timeout());
            scrubMs = std::max(scrubMs, static_cast<double>(one.nsecsElapsed()) / 1e6);
            disconnect(once);
            console.feed().setLive();
        }
        const auto seconds = static_cast<double>(clock.elapsed()) / 1000;
        const auto busy = stats->summary();
        std::uint64_t shown = 0;
        for (const auto& second : console.feed().newest().flow(from)) shown += second.committed;
        while (load.wait_for(std::chrono::seconds(0)) != std::future_status::ready) QTest::qWait(50);
        const auto carried = load.get();
        const double rate = static_cast<double>(carried.committed_in_time) / carried.seconds;
        qInfo("%.0f committed a second with the window in front (%.0f by the window's own count), %.0f in `bench commit` without it: %.0f %%; %llu events shown", rate, static_cast<double>(shown) / seconds, alone,
              100 * rate / alone, console.feed().totalEvents());
        qInfo("GUI thread: %zu knocks, p50 %.2f ms, p99 %.2f ms (wanted 16), worst %.2f ms (wanted 33); own work p99 %.2f ms, worst %.2f ms", busy.knocks, busy.p50Ms, busy.p99Ms, busy.worstMs, busy.cpuP99Ms,
              busy.cpuWorstMs);
        qInfo("place switch worst %.1f ms, scrub worst %.1f ms (wanted 50)", switchMs, scrubMs);
        QCOMPARE(carried.failed, std::uint64_t{0});
        QVERIFY(carried.committed > 1000 && shown > 1000);
        QVERIFY(busy.knocks > 1000);
    }
};

INDOUBT_TEST(ShellSpeedBenchTest);
#include "shell_speed_bench_test.moc"
