// SPDX-License-Identifier: GPL-3.0-or-later
// If a user is removed while their command is running, the command ends with an exit code and the reason.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;

class RemovedPersonCommandsTest : public QObject {
    Q_OBJECT
  private slots:
    void a_client_that_follows_events_is_notified_and_stops_retrying() {
        const tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 0);
        const QString token = daemon.file("ana.token");
        QCOMPARE(daemon.ctl({"user", "add", "Ana Ruiz", "--permissions", "act", "--token-file", token}).code, 0);
        const auto following = daemon.begin({"--token-file", token, "events", "--follow"});
        QVERIFY(following->waitForReadyRead(30'000));
        QCOMPARE(daemon.ctl({"user", "remove", "Ana Ruiz"}).code, 0);
        QVERIFY(following->waitForFinished(30'000));
        const QByteArray reported = following->readAllStandardError();
        QVERIFY2(following->exitCode() == 2 && reported.contains("user Ana Ruiz was removed from this cluster"), reported);
    }
};

INDOUBT_TEST(RemovedPersonCommandsTest);
#include "removed_person_commands_test.moc"
