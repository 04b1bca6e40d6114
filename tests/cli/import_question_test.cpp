// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// An ambiguous file produces a question, and each possible answer is a command that can be copied.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ImportQuestionTest : public QObject {
    Q_OBJECT

    static QStringList commands_in(const QString& text) {
        QStringList commands;
        for (const QString& line : text.split('\n'))
            if (line.startsWith("  ")) commands << line.trimmed();
        return commands;
    }

  private slots:
    void each_answer_is_a_command_to_copy_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QStringList>("options");
        QTest::addColumn<QStringList>("results");  // a key of the first result, and its value for each answer
        const QString ids = "DE37900000010000471108;LU289990000000471200";
        QTest::newRow("dates") << "debtor_account;creditor_account;Amount;Currency;Date\n" + ids + ";1.50;EUR;03/04/2025\n"
                               << QStringList{"--dates day-first", "--dates month-first"}
                               << QStringList{"remark", "2025-04-03", "2025-03-04"};
        QTest::newRow("short year") << "debtor_account;creditor_account;Amount;Currency;Date\n" + ids + ";1.50;EUR;21-03-22\n"
                                    << QStringList{"--dates day-first", "--dates year-first"}
                                    << QStringList{"remark", "2022-03-21", "2021-03-22"};
        QTest::newRow("decimal") << "debtor_account;creditor_account;Amount;Currency\n" + ids + ";1.234;KWD\n"
                                 << QStringList{"--decimal point", "--decimal comma"} << QStringList{"amount_minor", "1234", "1234000"};
        QTest::newRow("payer") << "creditor_account;Amount;Currency\nLU289990000000471200;1.50;EUR\n"
                               << QStringList{"--from ACCOUNT"} << QStringList{"outcome", "committed"};
    }
    void each_answer_is_a_command_to_copy() {
        QFETCH(QString, file);
        QFETCH(QStringList, options);
        QFETCH(QStringList, results);
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString path = daemon.write("Ana's list.csv", file.toStdString());
        const Answer asked = daemon.json({"import", path});
        QVERIFY2(asked.code == 2 && asked.err.contains("Nothing was paid"), asked.text());
        const auto answers = asked.json().value("error").toObject().value("question").toObject().value("answers").toArray();
        const QStringList commands = commands_in(asked.err);
        QCOMPARE(commands.size(), options.size());
        QCOMPARE(answers.size(), options.size());
        for (int i = 0; i < commands.size(); ++i) {
            QCOMPARE(answers[i].toObject().value("option").toString(), options[i]);
            QVERIFY2(commands[i].contains(options[i]), asked.text());
            QProcess shell;
            shell.setProcessEnvironment(daemon.environment());
            shell.start("/bin/sh", {"-c", QString(commands[i]).replace("ACCOUNT", "DE37900000010000471108")});
            QVERIFY(shell.waitForFinished(30'000));
            const QByteArray out = shell.readAllStandardOutput();
            const auto result = QJsonDocument::fromJson(out).object().value("results").toArray().at(0).toObject();
            QVERIFY2(result.value(results[0]).toVariant().toString().contains(results[i + 1]), out + shell.readAllStandardError());
        }
    }

    void answers_accept_synonyms() {
        const Daemon nobody(QStringList{"--version"});
        const auto dated = [&nobody](const std::string& day) {
            return nobody.write("one.csv",
                                "debtor_account;creditor_account;Amount;Currency;Date\n"
                                "DE37900000010000471108;LU289990000000471200;1.50;EUR;" +
                                    day + "\n");
        };
        QString path = dated("21-03-22");
        for (const char* word : {"ymd", "year", "Year-First"}) QCOMPARE(nobody.ctl({"import", path, "--dry-run", "--dates", word}).code, 0);
        path = dated("03/04/2025");
        for (const char* word : {"dmy", "DMY", "day", "day-first", "mdy", "month"})
            QCOMPARE(nobody.ctl({"import", path, "--dry-run", "--dates", word}).code, 0);
        const Answer wrong = nobody.ctl({"import", path, "--dry-run", "--dates", "yes"});
        QVERIFY2(wrong.code == 2 && wrong.err.contains("must be day-first, month-first or year-first"), wrong.text());
    }
};

INDOUBT_TEST(ImportQuestionTest);
#include "import_question_test.moc"
