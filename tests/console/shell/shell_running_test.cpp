// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// A console that is opened while a cluster is running offers that cluster, and starts another only on request.
#include <QLabel>
#include <QPushButton>

#include "shell/main_window.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

console::shell::Options asTyped(const QStringList& words) {
    return console::shell::parseOptions(QStringList{QStringLiteral("indoubt")} + words).value();
}

QPushButton* runningButton(const console::shell::MainWindow& window, const char* name) {
    return window.findChild<QPushButton*>(QStringLiteral("startPage.") + QLatin1String(name));
}

}  // namespace

class ShellRunningTest : public QObject {
    Q_OBJECT

  private slots:
    void init() { std::filesystem::remove(client::contexts_file()); }

    void a_running_cluster_is_offered_and_watched() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        const auto paid = cluster.client().submit(tests::story_payment("SEEN"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        console::shell::MainWindow window(asTyped({}));
        window.show();
        QCOMPARE(window.findChild<QLabel*>(QStringLiteral("startPage.title"))->text(), QStringLiteral("Open a cluster"));
        QVERIFY(!window.host()->busy() && runningButton(window, "oneMore")->isVisible() && !runningButton(window, "retry")->isVisible());
        auto* watch = runningButton(window, "running.1");
        QVERIFY(watch && watch->isVisible() && watch->accessibleName().contains(QString::fromStdString(cluster.path())));
        window.speak(console::shell::Language::Chinese);
        QCOMPARE(window.findChild<QLabel*>(QStringLiteral("startPage.title"))->text(), QStringLiteral("打开集群"));
        window.speak(console::shell::Language::English);
        QTest::mouseClick(runningButton(window, "running.1"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(window.live(), 10000);
        QCOMPARE(window.host()->info().data_directory, cluster.path());
        QTRY_VERIFY_WITH_TIMEOUT(window.context().feed->newest().find(paid->xid), 5000);
    }

    void a_running_cluster_is_offered_after_one_that_is_gone() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        console::shell::MainWindow window(asTyped({QStringLiteral("--connect"), QStringLiteral("unix:/nowhere/s"),
                                                   QStringLiteral("--token-file"), QStringLiteral("/nowhere/token")}));
        window.show();
        QTRY_VERIFY_WITH_TIMEOUT(runningButton(window, "elsewhere")->isVisible(), 10000);
        QTest::mouseClick(runningButton(window, "elsewhere"), Qt::LeftButton);
        auto* watch = runningButton(window, "running.1");
        QVERIFY(watch && watch->isVisible() && !window.host()->busy());
        QTest::mouseClick(watch, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(window.live(), 10000);
        QCOMPARE(window.host()->info().data_directory, cluster.path());
    }

    void another_one_is_started_when_that_is_chosen() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        console::shell::MainWindow window(asTyped({}));
        window.show();
        QTest::mouseClick(runningButton(window, "oneMore"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(window.live(), 15000);
        QVERIFY(window.host()->info().data_directory != cluster.path());
    }

    void a_separate_cluster_is_started_on_request() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        const QString directory = QString::fromStdString(cluster.path()) + QStringLiteral("-2");
        console::shell::MainWindow window(asTyped({QStringLiteral("--data"), directory}));
        window.show();
        QTRY_VERIFY_WITH_TIMEOUT(window.live(), 15000);
        QCOMPARE(QString::fromStdString(window.host()->info().data_directory), directory);
    }

    void a_shell_names_the_cluster_of_a_console_too() {
        qputenv("INDOUBT_CONNECT", "unix:/here/s");
        const auto plain = asTyped({}), given = asTyped({QStringLiteral("--connect"), QStringLiteral("127.0.0.1:7")}),
                   own = asTyped({QStringLiteral("--data"), QStringLiteral("/d")});
        qunsetenv("INDOUBT_CONNECT");
        QCOMPARE(plain.connectTarget, QStringLiteral("unix:/here/s"));
        QCOMPARE(given.connectTarget, QStringLiteral("127.0.0.1:7"));
        QVERIFY(own.connectTarget.isEmpty());
    }
};

INDOUBT_TEST(ShellRunningTest);
#include "shell_running_test.moc"
