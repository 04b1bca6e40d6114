// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Runs the commands in the README of the first release and checks their documented exit codes. That release had no users. Its script uses
// the cluster's token, which is the owner's, even if users with their own tokens and permissions have been added.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class FirstScriptsTest : public QObject {
    Q_OBJECT

    struct Line {
        const char* command;
        int code = 0;
        const char* says = "";
    };

  private slots:
    void the_first_readme_works_as_it_did_data() {
        QTest::addColumn<bool>("people");
        QTest::newRow("the cluster knows nobody") << false;
        QTest::newRow("others have tokens since") << true;
    }
    void the_first_readme_works_as_it_did() {
        QFETCH(bool, people);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        if (people) {
            const Answer added = daemon.ctl({"user", "add", "Ben Roth", "--permissions", "act", "--token-file", daemon.file("ben.token")});
            QVERIFY2(added.code == 0, added.text());
        }
        const Line lines[] = {
            {"submit --demo --reference INV-2050"},
            {"tx timeline INV-2050", 0, "COMMIT"},
            {"fault add crash after force COMMIT at T"},
            {"submit --demo --reference INV-2051", 1},
            {"tx show INV-2051", 0, "120.00 EUR"},
            {"tx abort INV-2051", 1},
            {"tx advise INV-2051"},
            {"node restart T"},
            {"account list", 0, "Mara Lindholm"},
            {"traffic --rate 50 --count 50"},
            {"fault add cut T and B"},
            {"fault clear"},
            {"tx list --filter 'state:in-doubt,blocked age>2s'"},
            {"tx list --filter 'is:damaged since:09:15'"},
            {"import $SOURCE/tests/payments/files/samples/two-payments.pain.001.001.03.xml --open-accounts 5000 --output status.xml"},
            {"account list --at 00:00"},
            {"simulate --seed 17"},
            {"explore --protocol 2pc-pa --crashes 1 --restarts 1"},
            {"explore --mutant x-premature-end --output failure.scenario.textproto", 1},
            {"simulate failure.scenario.textproto", 1},
            {"cost --protocol paxos-commit --participants 5 --faults 1"},
            {"commit-probability --participants 5 --ready 0.9"},
        };
        for (const Line& line : lines) {
            QProcess shell;
            auto environment = daemon.environment();
            environment.insert("PATH", QFileInfo(program("indoubtctl")).path() + ":/usr/bin:/bin");
            environment.insert("SOURCE", in_source(""));
            shell.setProcessEnvironment(environment);
            shell.setWorkingDirectory(QFileInfo(daemon.file("script")).path());
            shell.start("bash", {"-c", QString("indoubtctl ") + line.command});
            QVERIFY(shell.waitForFinished(120'000));
            const QByteArray out = shell.readAllStandardOutput(),
                             all = QByteArray(line.command) + "\n" + out + shell.readAllStandardError();
            QVERIFY2(shell.exitCode() == line.code, all);
            QVERIFY2(out.contains(line.says), all);
        }
        // All actions are attributed to the owner. Only the abort was rejected, because the payment was already decided.
        const auto refused = daemon.json({"audit", "--filter", "is:refused"}).json().value("orders").toArray();
        QCOMPARE(refused.size(), 1);
        QVERIFY2(!refused[0].toObject().value("reason").toString().contains("permission denied"), "the owner has every permission");
        const QJsonObject you = daemon.json({"user", "list"}).json();
        QVERIFY2(you.value("owner").toBool(), QJsonDocument(you).toJson());
    }
};

INDOUBT_TEST(FirstScriptsTest);
#include "first_scripts_test.moc"
