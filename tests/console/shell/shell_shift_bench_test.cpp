// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3600 serial
// A shortened shift: a daemon, traffic, and a window that searches continuously. After each tenth of the run it prints the memory of both
// processes and how long the UI thread was blocked. It then prints the time from a keystroke to the first results, and the payment latency
// with and without a search.
//
// INDOUBT_SHIFT_SECONDS and INDOUBT_SHIFT_RATE set the duration and the payments per second. INDOUBT_SHIFT_DATA names an existing directory
// of databases to continue with, such as one with millions of payments.
#include <QAbstractItemView>
#include <QSettings>
#include <QSignalSpy>
#include <QTestEventLoop>
#include <future>
#include <random>

#include "cli/lab/closed_loop.h"
#include "cli/process.h"
#include "client/load/generator.h"
#include "feed/actions/payments_file.h"
#include "feed/queries/payments_begun.h"
#include "shell/main_window.h"
#include "shell/startup/cluster_host.h"
#include "shell/startup/gui_stats.h"
#include "shell/startup/options.h"
#include "support/test_main.h"
#include "ui/widgets/filter_field.h"

using namespace indoubt;

class ShellShiftBenchTest : public QObject {
    Q_OBJECT
    static constexpr double limitMb = 600;

  private slots:
    void initTestCase() {
        QVERIFY2(m_daemon.up(), qPrintable(m_daemon.problem()));
        QSettings().clear();
        QSettings().setValue(QStringLiteral("story/done"), true);
        openWindow("directly after the daemon's start");
        const console::feed::PaymentsBegun begun(m_window->context());
        (void)QTest::qWaitFor([&] { return begun.count().has_value(); }, 60'000);
        const auto earlier = begun.count();
        qInfo("%ld processors, %.0f GB of memory; earlier payments: %s; then %d a second for %d s", sysconf(_SC_NPROCESSORS_ONLN),
              static_cast<double>(sysconf(_SC_PHYS_PAGES)) * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e9,
              earlier ? std::to_string(*earlier).c_str() : "unknown", rate(), seconds());
    }

    void an_export_of_everything_stays_within_the_memory_limit() {
        const auto& context = m_window->context();
        const double before = peakMb(QCoreApplication::applicationPid());
        QSignalSpy said(context.navigator, &console::feed::Navigator::noticeRequested);
        QElapsedTimer clock;
        clock.start();
        console::feed::saveCsv(context, m_window.get(), m_daemon.file("all.csv"), console::feed::paymentsTable(context, {}));
        QVERIFY(said.wait(1'800'000));
        const double window = peakMb(QCoreApplication::applicationPid()), daemon = peakMb(m_daemon.process_id());
        qInfo("%s after %lld ms; peak memory: console %.0f MB (%.0f MB before the export), daemon %.0f MB",
              qPrintable(said.front().front().toString()), clock.elapsed(), window, before, daemon);
        QFile::remove(m_daemon.file("all.csv"));
        QVERIFY(!said.front().at(1).toBool());
        QVERIFY2(window < limitMb && daemon < limitMb, "above the limit");
    }

    void any_minute_of_the_past_is_shown_at_once() {
        QVERIFY(QTest::qWaitFor([this] { return feed().span().first_hlc != 0 && !feed().indexing(); }, 1'800'000));
        const auto& span = feed().span();
        std::mt19937_64 random(1);
        std::vector<qint64> took;
        for (int i = 0; i < 20; ++i) {
            const std::int64_t at =
                span.first_hlc + static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(span.last_hlc - span.first_hlc + 1));
            bool shown = false;
            const auto once = connect(&feed(), &console::feed::Feed::advanced, this,
                                      [&](const console::feed::FeedDelta& delta) { shown = shown || delta.reset; });
            QElapsedTimer clock;
            clock.start();
            feed().scrubToTime(at);
            QVERIFY(QTest::qWaitFor([&] { return shown && !feed().loading(); }, 30'000));
            took.push_back(clock.elapsed());
            disconnect(once);
        }
        feed().setLive();
        std::sort(took.begin(), took.end());
        qInfo("a moment of the past shows after %lld ms, the slowest of 20 after %lld ms (wanted 1000)", took[took.size() / 2],
              took.back());
    }

    void memory_stays_flat_and_the_window_quick() {
        const auto traffic = m_daemon.begin({"traffic", "--rate", QString::number(rate()), "--seconds", QString::number(seconds())});
        auto* stats = m_window->guiStats();
        stats->start();
        std::vector<double> console, daemon;
        for (int tenth = 1; tenth <= 10; ++tenth) {
            stats->clear();
            search(seconds() * 100);
            const auto busy = stats->summary();
            console.push_back(residentMb(QCoreApplication::applicationPid()));
            daemon.push_back(residentMb(m_daemon.process_id()));
            qInfo(
                "%2d/10: %9llu events seen; console %3.0f MB, daemon %3.0f MB; window's thread busy p99 %.1f ms, p99.9 %.1f ms, worst %.1f "
                "ms",
                tenth, static_cast<unsigned long long>(feed().totalEvents()), console.back(), daemon.back(), busy.p99Ms, busy.p999Ms,
                busy.worstMs);
        }
        // the traffic process waits for the indexes before it exits
        QVERIFY(traffic->state() == QProcess::NotRunning || traffic->waitForFinished(180'000));
        qInfo("%s", traffic->readAllStandardOutput().trimmed().constData());
        openWindow("after this traffic");
        QVERIFY2(console.back() < limitMb && daemon.back() < limitMb, "above the limit");
    }

    void each_letter_has_its_first_results_at_once() {
        m_window->context().navigator->open(QStringLiteral("watch"));
        auto* field = m_window->findChild<console::widgets::FilterField*>(QStringLiteral("paymentsFilter"));
        const auto* list = m_window->findChild<QAbstractItemView*>(QStringLiteral("paymentsTable"));
        QVERIFY(field && list);
        std::vector<qint64> took;
        for (const char* word : {"velo", "mara 12", "kestrel", "4711"}) {
            field->clear();
            QTest::qWait(500);
            for (const char* letter = word; *letter != 0; ++letter) {
                bool shown = false;
                const auto once = connect(list->model(), &QAbstractItemModel::modelReset, this, [&] { shown = true; });
                QElapsedTimer clock;
                clock.start();
                QTest::keyClick(field, *letter);
                const bool asks = !field->text().endsWith(u' ');
                if (asks) QVERIFY(QTest::qWaitFor([&] { return shown; }, 30'000));
                if (asks) took.push_back(clock.elapsed());
                disconnect(once);
                QTest::qWait(100);
            }
        }
        field->clear();
        m_window->context().navigator->open(QStringLiteral("desk"));
        std::sort(took.begin(), took.end());
        qInfo("of %zu payments in memory the first results show %lld ms after a key press, at worst after %lld ms (wanted 100)",
              feed().view().size(), took[took.size() / 2], took.back());
    }

    void a_search_does_not_slow_payments_down() {
        constexpr int clients = 32, rounds = 5;
        constexpr std::uint32_t accountsEach = 5000;
        std::vector<base::NodeId> participants;
        for (const auto& row : feed().newest().nodes())
            if (!row.coordinator) participants.push_back(row.node);
        client::OperatorClient& client = *m_window->host()->client();
        const workload::BenchTransfers accounts(participants, accountsEach, 1, "accounts");
        for (const auto node : participants) QVERIFY(client.open_accounts(node, accounts.accounts(node, 0, accountsEach), "bench").ok());
        std::vector<double> quiet, searching;
        for (int round = 0; round < rounds * 2; ++round) {
            cli::ClosedLoop loop(client, participants, accountsEach, clients, static_cast<std::uint64_t>(round),
                                 "shift" + std::to_string(round));
            auto load = std::async(std::launch::async, [&loop] { return loop.run(6); });
            if (round % 2) search(6000);
            while (load.wait_for(std::chrono::seconds(0)) != std::future_status::ready) QTest::qWait(20);
            auto result = load.get();
            QCOMPARE(result.failed, std::uint64_t{0});
            auto& took = result.applied_us;
            QVERIFY(!took.empty());
            std::sort(took.begin(), took.end());
            (round % 2 ? searching : quiet).push_back(static_cast<double>(took[took.size() * 99 / 100]) / 1000);
        }
        std::sort(quiet.begin(), quiet.end());
        std::sort(searching.begin(), searching.end());
        qInfo("applied everywhere, p99, median of %d rounds: %.1f ms, while somebody searches %.1f ms (wanted: at most 1.2 times)", rounds,
              quiet[rounds / 2], searching[rounds / 2]);
    }

  private:
    static int seconds() { return setting("INDOUBT_SHIFT_SECONDS", 240); }
    static int rate() { return setting("INDOUBT_SHIFT_RATE", 600); }
    static int setting(const char* name, int usual) { return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : usual; }

    console::feed::Feed& feed() { return *m_window->context().feed; }

    void openWindow(const char* when) {
        m_window.reset();
        QElapsedTimer clock;
        clock.start();
        console::shell::Options options;
        options.connectTarget = m_daemon.address();
        options.tokenFile = m_daemon.token_file();
        m_window = std::make_unique<console::shell::MainWindow>(options);
        m_window->resize(1440, 900);
        m_window->show();
        QVERIFY(QTest::qWaitFor([this] { return m_window->live() && !feed().reading() && feed().view().nodes().size() == 4; }, 60'000));
        qInfo("%s, a new window is live after %lld ms (wanted 1500)", when, clock.elapsed());
        m_window->context().navigator->open(QStringLiteral("desk"));
    }

    static double residentMb(qint64 process) {
        QFile file(QStringLiteral("/proc/%1/statm").arg(process));
        return file.open(QIODevice::ReadOnly)
                   ? file.readAll().split(' ').value(1).toDouble() * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e6
                   : 0;
    }

    static double peakMb(qint64 process) {
        QFile file(QStringLiteral("/proc/%1/status").arg(process));
        if (!file.open(QIODevice::ReadOnly)) return 0;
        return QString::fromLatin1(file.readAll()).section(QStringLiteral("VmHWM:"), 1).simplified().section(u' ', 0, 0).toDouble() * 1024 /
               1e6;
    }

    // Simulates a user who types, pauses to read, and types another search.
    void search(int ms) {
        auto* field = m_window->findChild<console::widgets::FilterField*>(QStringLiteral("deskFilter"));
        QVERIFY(field);
        QElapsedTimer clock;
        clock.start();
        for (int at = 0; clock.elapsed() < ms; ++at) {
            field->clear();
            for (const QChar letter : QStringList{QStringLiteral("velo 12"), QStringLiteral("mara"), QStringLiteral("nobody at all"),
                                                  QStringLiteral("4711")}[at % 4]) {
                if (clock.elapsed() >= ms) break;
                QTest::keyClick(field, letter.toLatin1());
                QTestEventLoop().enterLoopMSecs(120);  // QTest::qWait() sleeps, which would count as busy.
            }
            QTestEventLoop().enterLoopMSecs(std::max(0, static_cast<int>(std::min<qint64>(1500, ms - clock.elapsed()))));
        }
        field->clear();
    }

    tests::Daemon m_daemon{{}, nullptr, qEnvironmentVariable("INDOUBT_SHIFT_DATA")};
    std::unique_ptr<console::shell::MainWindow> m_window;
};

INDOUBT_TEST(ShellShiftBenchTest);
#include "shell_shift_bench_test.moc"
