// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=400
// Opening, connecting to and switching between clusters.
#include "client/api/contexts.h"
#include "client/maintenance/new_cluster.h"
#include "console/places/imports/pay_files.h"
#include "console/support/desktop.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

// Sanitizer builds lack tcmalloc, and find leaks themselves.
extern "C" __attribute__((weak)) int MallocExtension_GetNumericProperty(const char* property, std::size_t* value);

using namespace indoubt;

class ShellSwitchTest : public QObject {
    Q_OBJECT

    static qsizetype entriesOf(const char* directory) {
        return QDir(directory).entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size();
    }
    // The resident size would include the allocator's fragmentation, which varies by megabytes on a busy machine.
    static std::int64_t allocatedBytes() {
        std::size_t bytes = 0;
        if (MallocExtension_GetNumericProperty) MallocExtension_GetNumericProperty("generic.current_allocated_bytes", &bytes);
        return static_cast<std::int64_t>(bytes);
    }
    static bool switchTo(tests::ConsoleUnderTest& console, const QString& name) {
        return tests::chooseFromMenu(console, Qt::Key_F, {"Recent", name}) && tests::opens(console, name);
    }

  private slots:
    void init() {
        QSettings().clear();
        QSettings().setValue("story/done", true);
    }

    void a_later_start_lists_the_clusters() {
        const tests::EmptyHome home;
        QVERIFY(maintenance::create_cluster({.name = "Rhein", .demo_accounts = true}, home.file("Rhein").toStdString(), {}).ok());
        for (const char* name : {"Gone", "Rhein"}) {
            tests::ConsoleUnderTest console(QStringList{"--data", home.file(name), "--cluster", name, "--environment", "production"});
            QVERIFY(tests::opens(console, name));
            QTRY_VERIFY(client::read_contexts()->find(name));
        }
        QVERIFY(QDir(home.file("Gone")).removeRecursively());
        tests::ConsoleUnderTest console{QStringList()};
        QCOMPARE(console.text("startPage.title"), QString("Open a cluster"));
        QVERIFY(tests::cutTexts(console.window()).isEmpty());
        QVERIFY(console.press("startPage.running.2"));
        QTRY_VERIFY(console.text("startPage.words").contains("no longer exists"));
        QVERIFY(!QFile::exists(home.file("Gone")));
        QVERIFY(QDir().mkdir(home.file("Gone")) && console.press("startPage.cluster.close") && console.press("startPage.running.2"));
        QTRY_VERIFY(console.text("startPage.words").contains("holds no cluster"));
        QVERIFY(QDir(home.file("Gone")).isEmpty());
        QVERIFY(console.press("startPage.cluster.close") && console.press("startPage.forget.2"));
        QTRY_VERIFY(!console.find<QWidget>("startPage.running.2"));
        console.keys(Qt::Key_Shift, {});
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(tests::opens(console, "Rhein"));
        QCOMPARE(console.context().session->environment(), console::theme::Environment::Production);
        QTRY_VERIFY(console.said().contains("demo accounts"));
        QVERIFY(client::read_contexts()->current.empty());
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Close the cluster"}) && tests::appears(console, "closeDialog"));
        QVERIFY(console.window().live());
    }

    void a_failed_connection_names_the_cause_and_keeps_the_input() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::LiveCluster other;
        auto options = other.options();
        options.name = "Other";
        QVERIFY(other.start(options));
        const QString address = QString::fromStdString(other.client().info()->address);
        const auto token = other.client().change_users({view::UserChange::Change::add, {"Ben"}, {}, "test", {}, "add-ben"});
        tests::PaymentFiles files;
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Connect to a cluster"}) && tests::appears(console, "connect"));
        const QString unknown(64, u'0');
        const QList<QStringList> wrong{{"unix:" + home.file("nobody"), "", unknown, "nobody"},
                                       {"pay.example:7400", "", unknown, "not a loopback address"},
                                       {address, "", unknown, "token"},
                                       {address, "", "secret", "not 64 hexadecimal digits"},
                                       {address, home.file("missing.token"), "", "missing.token"},
                                       {files.write("cluster.json", "{\"name\": "), "", "", "not valid JSON"}};
        for (const QStringList& input : wrong) {
            QVERIFY(console.type("connect.target", input[0]) && console.type("connect.tokenFile", input[1]) &&
                    console.type("connect.token", input[2]));
            QVERIFY(tests::confirm(console, "connect"));
            QVERIFY2(tests::resultOf(console).contains(input[3]), qPrintable(tests::resultOf(console)));
            QCOMPARE(console.find<QLineEdit>("connect.target")->text() + console.find<QLineEdit>("connect.token")->text(),
                     input[0] + input[2]);
            QVERIFY(console.window().live());
        }
        const QDir tokens(home.file("config/indoubt/tokens"));
        QVERIFY(tokens.isEmpty());
        QVERIFY(console.type("connect.target", address) && console.type("connect.token", QString::fromStdString(*token)));
        QVERIFY(tests::confirm(console, "connect") && tests::opens(console, "Other"));
        QTRY_COMPARE(console.context().session->person(), QString("Ben"));
        QVERIFY(!console.context().session->whyNot(&view::Person::act).isEmpty());
        QCOMPARE(tokens.entryInfoList(QDir::Files).value(0).permissions() & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());

        QVERIFY(console.context().commands->run("help.manual"));
        const QPointer<QWidget> manual = console.window().findChild<QWidget*>("manual");
        QVERIFY(manual);
        manual->hide();
        QVERIFY(switchTo(console, "Local sandbox"));
        QVERIFY(manual);
        QCOMPARE(console.context().session->person(), QString("Ana Ruiz"));
        QVERIFY(console.context().session->whyNot(&view::Person::act).isEmpty());
        QVERIFY(client::remove_context("Other (Ben)").ok() && tokens.isEmpty());
    }

    void switching_asks_before_it_leaves_payments_in_doubt() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("crash after force COMMIT at T", "test").ok());
        QVERIFY(console.client().submit(tests::story_payment("STUCK"), std::nullopt, client::Wait::none).ok());
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().counters(console.feed().liveHlc()).blocked == 1, 30'000);
        QVERIFY(tests::chooseFromMenu(console, Qt::Key_F, {"Close the cluster"}) && tests::appears(console, "closeDialog"));
        QVERIFY(console.window().live());
        QVERIFY(console.press("close.stop") && tests::appears(console, "startPage.running.1"));
        QVERIFY(console.window().isVisible() && !console.window().live());
    }

    void fifty_switches_leak_no_thread_file_or_memory() {
        const tests::EmptyHome home;
        tests::ConsoleUnderTest console(false);
        tests::LiveCluster other;
        auto options = other.options();
        options.name = "Other";
        QVERIFY(other.start(options) && console.untilLive());
        const auto switchOften = [&](int times) {
            for (int i = 0; i < times / 2; ++i)
                if (!switchTo(console, "Other") || !switchTo(console, "Local sandbox")) return false;
            return true;
        };
        QVERIFY(switchOften(16));
        QTest::qWait(500);
        const qsizetype threads = entriesOf("/proc/self/task"), files = entriesOf("/proc/self/fd"),
                        widgets = QApplication::allWidgets().size();
        const std::int64_t memory = allocatedBytes();
        QVERIFY(switchOften(50));
        QTest::qWait(500);
        const std::int64_t grown = allocatedBytes() - memory;
        qInfo("threads: %lld, then %lld; files: %lld, then %lld; memory grew by %ld kB", threads, entriesOf("/proc/self/task"), files,
              entriesOf("/proc/self/fd"), grown / 1000);
        // Thread pools and caches vary a little. One leaked thread or file for each switch would add 25 or 50.
        QTRY_VERIFY(entriesOf("/proc/self/task") <= threads + 16 && entriesOf("/proc/self/fd") <= files + 16);
        QTRY_VERIFY(QApplication::allWidgets().size() <= widgets + 20);
        QVERIFY(grown < 10'000'000);
    }
};

INDOUBT_TEST(ShellSwitchTest);
#include "shell_switch_test.moc"
