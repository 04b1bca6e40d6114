// SPDX-License-Identifier: GPL-3.0-or-later
// Files and standard input are checked before they are used: their size, and the banks and accounts that payment types name.
#include <sys/resource.h>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;

class InputChecksTest : public QObject {
    Q_OBJECT
    static tests::Answer load(const tests::Daemon& daemon, const std::string& fee_account) {
        const std::string line = "wages debit payer amount; fee " + fee_account + " 1%; credit payee rest\n";
        return daemon.ctl({"type", "load", daemon.write("types.txt", line), "--reason", "test"});
    }

  private slots:
    void endless_input_is_rejected() {
        const tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString list =
            daemon.write("list.csv", "debtor_account,creditor_account,amount\nDE37900000010000471108,LU289990000000471200,1.00\n");
        const QString larger = "larger than the limit of";
        const QList<std::pair<QStringList, QString>> cases{
            {{"type", "load", "/dev/zero", "--reason", "test"}, larger},
            {{"simulate", "/dev/zero"}, larger},
            {{"import", "/dev/zero"}, larger},
            {{"import", list, "--mapping", "/dev/zero"}, larger},
            {{"manual", "indoubtd"}, larger},
            {{"completion", "bash", "--program", "indoubtd"}, larger},
            {{"channel", "set", "--mail", "-"}, "longer than the limit of"},
            {{"--connect", daemon.address(), "--token-file", "/dev/zero", "node", "list"}, "not a regular file"}};
        for (const auto& [arguments, message] : cases) {
            QProcess process;
            process.setProcessEnvironment(daemon.environment());
            process.setStandardInputFile("/dev/zero");
            // Ends a reader that has no limit.
            process.setChildProcessModifier([] {
                const rlimit cpu_seconds{5, 5};
                ::setrlimit(RLIMIT_CPU, &cpu_seconds);
            });
            process.start(tests::program("indoubtctl"), arguments);
            QVERIFY(process.waitForFinished(60'000));
            const QString error = QString::fromUtf8(process.readAllStandardError());
            QVERIFY2(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 2 && error.contains(message),
                     qPrintable(arguments.join(' ') + ": " + error));
        }
    }

    void types_name_only_known_banks_and_accounts() {
        const tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        for (const auto& [account, message] : {std::pair{"Z/fees", "there is no bank Z"},
                                               {"T/fees", "there is no bank T"},
                                               {"payer.bank/feez", "did you mean payer.bank/fees?"},
                                               {"C/Fees", "did you mean C/fees?"},
                                               {"C/commission", "account open C/commission --at C --kind own"}}) {
            const tests::Answer answer = load(daemon, account);
            QVERIFY2(answer.code == 2 && answer.err.contains(message), answer.text());
        }
        QVERIFY(!daemon.ctl({"type", "list"}).out.contains("wages"));
        QCOMPARE(daemon.ctl({"account", "open", "C/commission", "--at", "C", "--kind", "own"}).code, 0);
        for (const char* account : {"C/commission", "payee.bank/commission", "payer.bank/fees", "B/interest"})
            QVERIFY2(load(daemon, account).code == 0, account);
        QCOMPARE(load(daemon, "B/commission").code, 2);
        const QString all = daemon.write("all.txt", daemon.ctl({"type", "list"}).out.toStdString());
        QCOMPARE(daemon.ctl({"type", "load", all, "--reason", "test"}).code, 0);
    }

    void stored_types_are_not_checked_again() {
        tests::Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        daemon.stop();
        const QString stored = daemon.write("data/types.txt", "wages debit payer amount; fee Z/feez 1%; credit payee rest\n");
        QVERIFY(QFile::setPermissions(stored, QFile::ReadOwner | QFile::WriteOwner));
        daemon.start();
        const tests::Answer listed = daemon.ctl({"type", "list"});
        QVERIFY2(listed.code == 0 && listed.out.contains("Z/feez"), listed.text());
    }
};

INDOUBT_TEST(InputChecksTest);
#include "input_checks_test.moc"
