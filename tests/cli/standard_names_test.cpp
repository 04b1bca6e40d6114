// SPDX-License-Identifier: GPL-3.0-or-later
// Renamed commands and options: the standard name and the released name do the same thing, and the help shows only the standard name.
#include <QDate>
#include <QFile>
#include <QMap>
#include <QRegularExpression>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class StandardNamesTest : public QObject {
    Q_OBJECT

    // Each of these is exercised by a test below.
    const QMap<QString, QString> m_renamed_options{
        {"--alone", "--serial-debits"}, {"--asked-at", "--requested-at"}, {"--ceiling", "--max-balance"}, {"--day-limit", "--daily-limit"},
        {"--first", "--demo"},          {"--floor", "--min-balance"},     {"--may", "--permissions"},     {"--patience", "--timeout"},
        {"--ring", "--notify"},         {"--told", "--customer-informed"}};
    const QMap<QString, QString> m_renamed_in_one_command{{"events --from", "--since"},       {"explore --out", "--output"},
                                                          {"import --check", "--dry-run"},    {"import --report", "--output"},
                                                          {"loan open --check", "--dry-run"}, {"risk try --from", "--since"},
                                                          {"simulate --trace", "--output"},   {"subscription add --from", "--since"}};

    static void add_spellings() {
        QTest::addColumn<bool>("released");
        QTest::newRow("standard") << false;
        QTest::newRow("released") << true;
    }

    // "standard/released" stands for one of the two names, depending on the data row.
    static QStringList spelled(const QString& line) {
        QFETCH(bool, released);
        QStringList words = line.split(' ');
        for (QString& word : words)
            if (word.count('/') == 1) word = word.section('/', released ? 1 : 0, released ? 1 : 0);
        return words;
    }

    static QJsonObject first_of(const Answer& answer, const char* list) { return answer.json()[list].toArray().at(0).toObject(); }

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
            for (const QString& option : line.section(':', 1).split(' ', Qt::SkipEmptyParts)) {
                const QString renamed_on = command == QStringList{"submit"} ? "--execution-date" : "--enable";
                const QString standard = option == "--on" ? renamed_on
                                                          : m_renamed_in_one_command.value(command.join(' ') + ' ' + option,
                                                                                           m_renamed_options.value(option, option));
                QVERIFY2(help.out.contains(QRegularExpression("(\n  |,)" + standard + "[ ,\n]")), qPrintable(option + '\n' + help.out));
            }
            ++commands;
        }
        QVERIFY(commands > 100);
    }

    void manual_page_and_completions_show_only_standard_names() {
        const Daemon nobody(QStringList{"--version"});
        const QString page = nobody.ctl({"manual"}).out.replace("\\-", "-");
        const QString completion = nobody.ctl({"completion", "bash"}).out;
        const QRegularExpression released("(indoubtctl|') (rule|person|parked)\\b|(" + m_renamed_options.keys().join('|') + "|--on)\\b");
        for (const QString& text : {page, completion}) {
            QVERIFY(text.contains("alert-rule add") && text.contains("--overdraft"));
            QCOMPARE(released.match(text).captured(), QString());
        }
    }

    void alert_rules_and_channels_data() { add_spellings(); }
    void alert_rules_and_channels() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl(spelled("alert-rule/rule add slow --when took>2s --notify/--ring mail")).code, 0);
        QCOMPARE(first_of(daemon.json(spelled("alert-rule/rule list")), "rules")["ring"].toArray(), (QJsonArray{"window", "mail"}));
        QCOMPARE(daemon.ctl(spelled("channel/rule --json set/ways --mail ops@example.org --enable/--on")).code, 0);
        QCOMPARE(daemon.json(spelled("channel/rule list/ways")).json()["mail"].toArray(), QJsonArray{"ops@example.org"});
        QCOMPARE(daemon.json(spelled("channel/rule test window")).json()["way"].toString(), QString("window"));
    }

    void users_and_approvals_data() { add_spellings(); }
    void users_and_approvals() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString old_token = daemon.file("old.token"), new_token = daemon.file("new.token");
        QCOMPARE(daemon.ctl(spelled("user/person add Ben --permissions/--may act --token-file") << old_token).code, 0);
        QCOMPARE(daemon.ctl(spelled("user/person set Ben --permissions=approve/--may=approve")).code, 0);
        QCOMPARE(daemon.ctl(spelled("user/person rotate-token/token Ben --token-file") << new_token).code, 0);
        QCOMPARE(daemon.ctl(spelled("user/person approval-threshold/second 100EUR")).code, 0);
        const Answer users = daemon.json(QStringList{"--token-file", new_token} + spelled("user/person list"));
        QCOMPARE(users.json()["you"].toObject(), (QJsonObject{{"name", "Ben"},
                                                              {"act", false},
                                                              {"approve", true},
                                                              {"administer", false},
                                                              {"resolve", false},
                                                              {"submit", false},
                                                              {"accounts", false},
                                                              {"publish", false}}));
        QCOMPARE(first_of(users, "second_above")["amount_minor"].toInt(), 10000);
        for (const QString& command : QStringList{"approve", "decline"}) {
            const Answer answer = daemon.ctl(spelled("tx " + command + " NO-SUCH-PAYMENT --reason r --requested-at/--asked-at 1"));
            QVERIFY2(answer.err.contains("NO-SUCH-PAYMENT"), answer.text());
        }
    }

    void payments_data() { add_spellings(); }
    void payments() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString date = QDate::currentDate().addDays(5).toString(Qt::ISODate);
        QCOMPARE(daemon.ctl(spelled("submit --demo/--first --reference RENT --execution-date/--on " + date)).code, 0);
        QCOMPARE(daemon.json(spelled("scheduled/parked show RENT")).json()["state"].toString(), QString("waiting"));
        QCOMPARE(daemon.json(spelled("scheduled/parked cancel/withdraw RENT --reason moved")).json()["state"].toString(),
                 QString("withdrawn"));

        QCOMPARE(daemon.ctl(spelled("submit --demo/--first --reference INV-1")).code, 0);
        QCOMPARE(daemon.ctl(spelled("tx note INV-1 paid --customer-informed/--told")).code, 0);
        QVERIFY(daemon.ctl({"report", "payment", "INV-1"}).out.contains(QRegularExpression("ustomer informed\\W+paid")));

        const Answer import = daemon.ctl(spelled("import none.csv --timeout/--patience 0"));
        QVERIFY2(import.code == 2 && import.err.contains("--timeout: Value 0"), import.text());
    }

    void account_limits_data() { add_spellings(); }
    void account_limits() {
        const Daemon daemon(spelled("--no-demo-accounts/--no-story-accounts"));
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.json({"account", "show", "DE37900000010000471108"}).code, 2);
        const auto limits = [&daemon] {
            const QJsonObject account = daemon.json({"account", "show", "X-1"}).json();
            return QJsonArray{account["floor_minor"], account["ceiling_minor"], account["day_limit_minor"], account["alone"]};
        };
        const QString options = " --min-balance/--floor -%1 --max-balance/--ceiling %2 --daily-limit/--day-limit %3";
        QCOMPARE(daemon.ctl(spelled("account open X-1 --node A" + options.arg(1).arg(20).arg(3))).code, 0);
        QCOMPARE(limits(), (QJsonArray{-100, 2000, 300, false}));
        QCOMPARE(daemon.ctl(spelled("account set X-1 --reason r --serial-debits/--alone on" + options.arg(4).arg(50).arg(6))).code, 0);
        QCOMPARE(limits(), (QJsonArray{-400, 5000, 600, true}));
    }

    void an_overdraft_is_a_positive_amount() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto minimum = [&daemon] { return daemon.json({"account", "show", "X-1"}).json()["floor_minor"].toInt(1); };
        const QStringList set{"account", "set", "X-1", "--reason", "r", "--overdraft"};
        QCOMPARE(daemon.ctl({"account", "open", "X-1", "--node", "A", "--overdraft", "500.00"}).code, 0);
        QCOMPARE(minimum(), -50000);
        QCOMPARE(daemon.ctl(set + QStringList{"-20.00"}).code, 2);
        QCOMPARE(daemon.ctl(set + QStringList{"20.00", "--floor", "-30.00"}).code, 2);
        QCOMPARE(minimum(), -50000);
        QCOMPARE(daemon.ctl(set + QStringList{"0"}).code, 0);
        QCOMPARE(minimum(), 0);
    }

    void values_that_look_like_aliases_are_not_changed() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"--as", "person", "rule", "add", "ways", "--when", "took>2s"}).code, 0);
        QCOMPARE(first_of(daemon.json({"alert-rule", "list"}), "rules")["name"].toString(), QString("ways"));
        QCOMPARE(daemon.ctl({"submit", "--reference", "--on", "--first"}).code, 0);
        QCOMPARE(first_of(daemon.json({"tx", "list"}), "transactions")["refs"].toObject()["reference"].toString(), QString("--on"));
    }
};

INDOUBT_TEST(StandardNamesTest);
#include "standard_names_test.moc"
