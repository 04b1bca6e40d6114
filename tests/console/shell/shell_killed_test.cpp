// SPDX-License-Identifier: GPL-3.0-or-later
// The console is killed without warning. What operators recorded in it is still there after a restart.
#include <QProcess>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <cstdio>
#include <cstdlib>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/watch/watch_place.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

constexpr const char* settings_of_killed = "INDOUBT_TEST_SETTINGS_OF_KILLED";

void keepSettingsIn(const QString& directory) { QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, directory); }

// B receives nothing from T. The events are the same each time, so the cause is the same.
struct WatchWithAlert {
    WatchWithAlert() : place(all.context()) {
        tests::DeskCase made;
        made.fault("T", "drop COMMIT from T to B times 30");
        made.pay("INV-2031");
        made.passMs(5000);
        all.show(tests::Trace{made.takeEvents(), made.xid(), 0});
        place.resize(1368, 828);
        place.show();
        place.activate();
        alert = place.findChild<widgets::AlertBar*>(QStringLiteral("alertBar"));
    }
    tests::Surroundings all;
    watch::WatchPlace place;
    widgets::AlertBar* alert = nullptr;
};

// The part of the process that will be killed.
[[noreturn]] void acknowledgeAndWait() {
    WatchWithAlert watch;
    if (QTest::qWaitFor([&] { return watch.alert->text().contains(QStringLiteral("has not reached B")); }, tests::wait_limit_ms)) {
        emit watch.alert->acknowledged();
        QCoreApplication::processEvents();
        std::puts("acknowledged");
    }
    std::fflush(stdout);
    QTest::qWait(120'000);  // bounds its lifetime if the parent test was killed
    std::exit(EXIT_FAILURE);
}

}  // namespace

class ShellKilledTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        if (!qEnvironmentVariableIsSet(settings_of_killed)) return;
        keepSettingsIn(qEnvironmentVariable(settings_of_killed));
        acknowledgeAndWait();
    }
    void cleanup() { keepSettingsIn(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)); }

    // A test cannot click in another process, so the child is this test program, with the real view and the real settings file.
    void an_alert_stays_acknowledged() {
        const QTemporaryDir directory;
        QProcess killed;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QLatin1String(settings_of_killed), directory.path());
        killed.setProcessEnvironment(environment);
        killed.start(QCoreApplication::applicationFilePath(), {QStringLiteral("--only"), QStringLiteral("ShellKilledTest")});
        QByteArray said;
        QTRY_VERIFY2_WITH_TIMEOUT((said += killed.readAllStandardOutput()).contains("\nacknowledged\n"), said, 60'000);
        killed.kill();
        QVERIFY(killed.waitForFinished());
        QCOMPARE(killed.exitStatus(), QProcess::CrashExit);

        const QTemporaryDir fresh;
        keepSettingsIn(fresh.path());
        const WatchWithAlert stranger;
        QTRY_VERIFY(stranger.alert->text().contains(QStringLiteral("has not reached B")));
        keepSettingsIn(directory.path());
        const WatchWithAlert again;
        QTRY_VERIFY2(again.alert->text().contains(QStringLiteral("1 acknowledged alert")), qPrintable(again.alert->text()));
        QVERIFY(again.alert->isCalm());
    }

    void notes_and_claims_survive_a_kill() {
        const QString program = tests::program("indoubt");
        if (!QFile::exists(program)) QSKIP("the console is not built");
        const QTemporaryDir directory;
        auto environment = QProcessEnvironment::systemEnvironment();
        for (const char* name : {"XDG_RUNTIME_DIR", "XDG_DATA_HOME", "XDG_CONFIG_HOME", "HOME"}) environment.insert(name, directory.path());
        environment.insert("QT_QPA_PLATFORM", "offscreen");
        const auto ctl = [&](const QStringList& arguments) {
            QProcess process;
            process.setProcessEnvironment(environment);
            process.start(tests::program("indoubtctl"), arguments);
            process.waitForFinished(60'000);
            return process.exitCode() == 0 ? process.readAllStandardOutput() : QByteArray();
        };
        const auto start = [&](QProcess& console) {
            console.setProcessEnvironment(environment);
            console.start(program, {"--data", directory.filePath("data")});
            return console.waitForStarted() && QTest::qWaitFor([&] { return ctl({"node", "list"}).count(" up ") == 4; }, 60'000);
        };
        QProcess console, next;
        QVERIFY(start(console));
        QVERIFY(!ctl({"submit", "--demo", "--wait", "applied"}).isEmpty());
        QVERIFY(!ctl({"--as", "Mara", "tx", "note", "INV-2042", "the shop has called"}).isEmpty());
        QVERIFY(!ctl({"--as", "Ana", "tx", "claim", "INV-2042"}).isEmpty());
        console.kill();
        QVERIFY(console.waitForFinished());
        QVERIFY(start(next));
        const QByteArray shown = ctl({"tx", "show", "INV-2042"});
        QVERIFY2(shown.contains("the shop has called") && shown.simplified().contains("Ana claim T"), shown);
        next.terminate();
        QVERIFY(next.waitForFinished(60'000));
    }
};

INDOUBT_TEST(ShellKilledTest);
#include "shell_killed_test.moc"
