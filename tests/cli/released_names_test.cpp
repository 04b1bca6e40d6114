// SPDX-License-Identifier: GPL-3.0-or-later
// The commands and options in the manual of release 0.6.0 are known, and the names that preceded them are refused.
#include <QFile>
#include <QRegularExpression>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ReleasedNamesTest : public QObject {
    Q_OBJECT

  private slots:
    void every_released_command_and_option_is_still_known() {
        const Daemon nobody(QStringList{"--version"});
        QFile list(in_source("tests/cli/released_names.txt"));
        QVERIFY(list.open(QIODevice::ReadOnly));
        int commands = 0;
        for (const QString& line : QString::fromUtf8(list.readAll()).split('\n', Qt::SkipEmptyParts)) {
            if (line.startsWith('#')) continue;
            const QStringList command = line.section(':', 0, 0).split(' ', Qt::SkipEmptyParts);
            const Answer help = nobody.ctl(command + QStringList{"--help"});
            // An unknown command would print the help of its parent.
            const QRegularExpression usage(QString("Usage: indoubtctl( [a-z-]+){%1} \\[OPTIONS\\]").arg(command.size()));
            QVERIFY2(help.code == 0 && help.out.contains(usage), qPrintable(line + '\n' + help.out));
            for (const QString& option : line.section(':', 1).split(' ', Qt::SkipEmptyParts))
                QVERIFY2(help.out.contains(QRegularExpression("(\n  |,)" + option + "[ ,\n{]")), qPrintable(option + '\n' + help.out));
            ++commands;
        }
        QVERIFY(commands > 100);
    }

    void an_old_name_is_refused() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"person", "list"}).code, 2);
        QCOMPARE(daemon.ctl({"user", "list"}).code, 0);
        const Answer refused = daemon.ctl({"submit", "--demo", "--on", "2099-01-01"});
        QVERIFY2(refused.code == 2 && refused.err.contains("--on"), refused.text());
    }

    void an_overdraft_is_a_positive_amount() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto minimum = [&daemon] { return daemon.json({"account", "show", "X-1"}).json()["floor_minor"].toInt(1); };
        const QStringList set{"account", "set", "X-1", "--reason", "r", "--overdraft"};
        QCOMPARE(daemon.ctl({"account", "open", "X-1", "--node", "A", "--overdraft", "500.00"}).code, 0);
        QCOMPARE(minimum(), -50000);
        QCOMPARE(daemon.ctl(set + QStringList{"-20.00"}).code, 2);
        QCOMPARE(daemon.ctl(set + QStringList{"20.00", "--min-balance", "-30.00"}).code, 2);
        QCOMPARE(minimum(), -50000);
        QCOMPARE(daemon.ctl(set + QStringList{"0"}).code, 0);
        QCOMPARE(minimum(), 0);
    }
};

INDOUBT_TEST(ReleasedNamesTest);
#include "released_names_test.moc"
