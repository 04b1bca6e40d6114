// SPDX-License-Identifier: GPL-3.0-or-later
// `log verify`, `backup` and `restore` as a script uses them: exit codes, JSON output, and a cluster that keeps processing payments.
#include "cli/process.h"
#include "support/test_main.h"

class BackupTest : public QObject {
    Q_OBJECT
  private slots:
    void a_running_cluster_is_verified_and_copied_while_it_pays() {
        indoubt::tests::Daemon daemon({"--bench-accounts", "40"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto traffic = daemon.begin({"traffic", "--rate", "200", "--seconds", "6"});
        for (int round = 0; round < 3; ++round) {
            const auto verified = daemon.json({"log", "verify"});
            QVERIFY2(verified.code == 0 && verified.json().value("whole").toBool() && verified.json().value("running").toBool(),
                     verified.text());
            QCOMPARE(verified.json().value("nodes").toArray().size(), qsizetype{4});
            const QString directory = daemon.file(QString("backup-%1").arg(round));
            const auto saved = daemon.json({"backup", directory});
            QVERIFY2(saved.code == 0 && saved.json().value("whole").toBool(), saved.text());
            const auto again = daemon.ctl({"backup", directory});
            QVERIFY2(again.code == 1 && again.err.contains("is not empty"), again.text());
            const QString copy = daemon.file(QString("copy-%1").arg(round));
            const auto restored = daemon.json({"restore", directory, "--data", copy});
            QVERIFY2(restored.code == 0 && restored.json().value("cut") == saved.json().value("cut"), restored.text());
            const auto rest = daemon.json({"log", "verify", "--data", copy});
            QVERIFY2(rest.code == 0 && !rest.json().value("running").toBool(true), rest.text());
            for (const auto& sum : rest.json().value("sums").toArray()) QVERIFY(sum.toObject().value("agrees").toBool());
        }
        QVERIFY(traffic->waitForFinished(20'000));
        QCOMPARE(traffic->exitCode(), 0);  // no payment was blocked
    }

    void one_damaged_log_does_not_prevent_the_backup_of_the_others() {
        indoubt::tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-1"}).code, 0);
        daemon.stop();
        QVERIFY(QFile::resize(daemon.data() + "/B.db", 5000));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString backup = daemon.file("backup"), copy = daemon.file("copy");
        const auto saved = daemon.json({"backup", backup});
        QVERIFY2(saved.code == 1 && !saved.json().value("whole").toBool(true), saved.text());
        QCOMPARE(saved.json().value("damaged").toArray(), QJsonArray{"B"});
        QCOMPARE(saved.json().value("nodes").toArray().size(), qsizetype{4});
        const auto words = daemon.ctl({"backup", daemon.file("again")});
        QVERIFY2(words.code == 1 && words.out.contains("records of 3 nodes") && words.out.contains("B IS MISSING; its log was damaged"),
                 words.text());
        const auto restored = daemon.ctl({"restore", backup, "--data", copy});
        QVERIFY2(restored.code == 0 && restored.out.contains("indoubtctl node restart B --accept-loss"), restored.text());
        for (const QString& directory : {backup, copy}) {  // although a cluster runs and is named
            const auto verified = daemon.json({"--connect", "unix:" + daemon.data() + "/run/operator.sock", "--token-file",
                                               daemon.data() + "/token", "log", "verify", "--data", directory});
            QCOMPARE(verified.json().value("running").toBool(true), false);
            QVERIFY2(verified.code == 1 && verified.out.contains("B"), verified.text());
            for (const auto& node : verified.json().value("nodes").toArray())
                QCOMPARE(node.toObject().value("whole").toBool(), node.toObject().value("node") != "B");
        }
    }

    void a_failed_verify_or_restore_gives_the_reason() {
        indoubt::tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto nowhere = daemon.ctl({"log", "verify", "--data", daemon.file("nowhere")});
        QVERIFY2(nowhere.code == 2 && nowhere.err.contains("no such directory"), nowhere.text());
        const auto none = daemon.ctl({"restore", daemon.data(), "--data", daemon.file("copy")});
        QVERIFY2(none.code == 2 && none.err.contains("there is no backup"), none.text());
        daemon.stop();
        QFile log(daemon.data() + "/B.db");
        QVERIFY(log.open(QIODevice::ReadWrite) && log.resize(log.size() / 2));
        log.close();
        const auto damaged = daemon.json({"log", "verify", "--data", daemon.data()});
        QVERIFY2(damaged.code == 1 && !damaged.json().value("whole").toBool(true), damaged.text());
        for (const auto& node : damaged.json().value("nodes").toArray())
            QCOMPARE(node.toObject().value("whole").toBool(), node.toObject().value("node") != "B");
    }
};

INDOUBT_TEST(BackupTest);
#include "backup_test.moc"
