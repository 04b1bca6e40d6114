// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// Alert rule commands: creating a rule, an alert that survives a restart, and testing a rule against history.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class RuleCommandsTest : public QObject {
    Q_OBJECT
    static QJsonObject alert_of(const Daemon& daemon) {
        for (const auto& cause : daemon.json({"alerts"}).json().value("alerts").toArray())
            if (cause.toObject().value("kind") == QJsonValue("rule") &&
                cause.toObject().value("rule") != QJsonValue("insufficient-funds.cluster"))
                return cause.toObject();
        return {};
    }
    static void refuse_payments(const Daemon& daemon, int count) {
        for (int i = 0; i < count; ++i)
            daemon.ctl({"submit", "--from", "DE37900000010000471108", "--to", "LU289990000000471200", "--amount", "900000000.00",
                        "--reference", QString("TOO-MUCH-%1").arg(i)});
    }

  private slots:
    void an_alert_fires_survives_a_restart_and_agrees_with_history() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer added = daemon.json({"alert-rule", "add", "many refusals", "--when", "refused > 20 %", "--within", "5m", "--filter",
                                          "account:471108", "--notify", "window"});
        QVERIFY2(
            added.code == 0 && added.json().value("when") == QJsonValue("refused>20%") && added.json().value("within_s") == QJsonValue(300),
            added.text());
        QVERIFY(daemon.ctl({"alert-rule", "add", "old", "--when", "age>1h"}).out.startsWith("Rule \"old\" fires when age>1h. "));
        QCOMPARE(daemon.ctl({"alert-rule", "remove", "old"}).code, 0);
        QVERIFY(alert_of(daemon).isEmpty());
        refuse_payments(daemon, 21);
        QTRY_VERIFY_WITH_TIMEOUT(!alert_of(daemon).isEmpty(), 30'000);
        const QJsonObject live = alert_of(daemon);
        QVERIFY2(live.value("text").toString().contains(" payments were aborted within 5 min"), qPrintable(live.value("text").toString()));
        const Answer alerts = daemon.ctl({"alerts"});  // a rule is not listed as a cause of stuck payments
        QVERIFY2(alerts.out.contains(QRegularExpression("ALERT RULE +NEXT STEP\\n.*many refusals")), alerts.text());

        const Answer tried = daemon.json({"alert-rule", "try", "many refusals"});
        QVERIFY2(tried.code == 0 && tried.json().value("count") == QJsonValue(1), tried.text());
        const QJsonObject past = tried.json().value("alerts").toArray().at(0).toObject();
        QCOMPARE(past.value("since").toInteger(), live.value("since").toInteger());
        QVERIFY(past.value("until").isNull());
        const Answer other = daemon.json({"alert-rule", "try", "--when", "refused>20%", "--filter", "party:nobody"});
        QVERIFY2(other.json().value("count") == QJsonValue(0) && other.json().value("payments") == QJsonValue(0), other.text());

        daemon.stop();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(alert_of(daemon).value("id"), live.value("id"), 10'000);
        const Answer listed = daemon.json({"alert-rule", "list"});
        const QJsonObject kept = listed.json().value("rules").toArray().at(0).toObject();
        QVERIFY2(kept.value("rings").toBool() && kept.value("since") == live.value("since"), listed.text());

        QCOMPARE(daemon.ctl({"alert-rule", "remove", "many refusals", "--reason", "it was a drill"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(alert_of(daemon).isEmpty(), 10'000);
        const QString audit = daemon.ctl({"audit"}).out;
        for (const char* line :
             {"set alert rule \"many refusals\"", "remove rule \"many refusals\"", "it was a drill", "rule many refusals", "alert ended"})
            QVERIFY2(audit.contains(line), qPrintable(audit));
    }

    // A new user has no rules. A suggested rule has been tested against history, is active only once saved, and is then no longer
    // suggested.
    void a_suggested_rule_is_tested_and_saved_by_its_command() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        refuse_payments(daemon, 21);
        const auto suggested = [&] { return daemon.json({"alert-rule", "suggest"}).json().value("suggested").toArray(); };
        QTRY_VERIFY_WITH_TIMEOUT(suggested().at(0).toObject().value("count") == QJsonValue(1), 30'000);
        QVERIFY(daemon.json({"alert-rule", "list"}).json().value("rules").toArray().isEmpty());
        const auto before = suggested();
        QVERIFY(before.size() >= 2);
        QStringList command = QProcess::splitCommand(before.at(0).toObject().value("command").toString().replace(u'\'', u'"'));
        QCOMPARE(command.takeFirst(), QStringLiteral("indoubtctl"));
        QCOMPARE(daemon.ctl(command).code, 0);
        QCOMPARE(suggested().size(), before.size() - 1);
    }

    void a_damaged_file_of_rules_is_named_and_left_alone() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"alert-rule", "add", "slow", "--when", "took>2s"}).code, 0);
        daemon.stop();
        QFile file(daemon.data() + "/rules.json");
        QVERIFY(file.open(QIODevice::ReadWrite));
        const QByteArray whole = file.readAll();
        QVERIFY(file.resize(whole.size() / 2));
        file.close();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer refused = daemon.ctl({"alert-rule", "add", "other", "--when", "took>2s"});
        QVERIFY2(refused.code != 0 && refused.err.contains("cannot read rules.json"), refused.text());
        QCOMPARE(file.size(), whole.size() / 2);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(whole) == whole.size());
        file.close();
        const Answer repaired = daemon.ctl({"alert-rule", "list"});  // without a restart
        QVERIFY2(repaired.code == 0 && repaired.out.contains("slow"), repaired.text());
    }

    // An operator rehearses a restore while the original runs. The copy must not notify the on-call staff.
    void rules_are_backed_up_and_the_copy_sends_no_notifications_until_enabled() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"alert-rule", "add", "slow", "--when", "took>2s", "--notify", "mail"}).code, 0);
        QCOMPARE(daemon.ctl({"channel", "set", "--mail", "ops@example.org"}).code, 0);
        QCOMPARE(daemon.ctl({"backup", daemon.file("backup")}).code, 0);
        const Answer restored = daemon.ctl({"restore", daemon.file("backup"), "--data", daemon.file("copy")});
        QVERIFY2(restored.code == 0 && restored.out.contains("Notifications are disabled"), restored.text());
        daemon.stop();
        QFile rules(daemon.data() + "/rules.json");
        QVERIFY(rules.open(QIODevice::ReadOnly));
        const QByteArray before = rules.readAll();
        rules.close();
        QVERIFY(rules.remove() && QFile::copy(daemon.file("copy") + "/rules.json", rules.fileName()));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer listed = daemon.ctl({"alert-rule", "list"});
        QVERIFY2(listed.out.contains("slow") && listed.err.contains("channel set --enable"), listed.text());
        const Answer test = daemon.ctl({"channel", "test", "mail"});
        QVERIFY2(test.code != 0 && test.err.contains("restored from a backup"), test.text());
        const Answer on = daemon.json({"channel", "set", "--enable"});
        QVERIFY2(on.code == 0 && on.json().value("off") == QJsonValue(false), on.text());
        QCOMPARE(on.json().value("mail").toArray(), QJsonArray{"ops@example.org"});
        QVERIFY(rules.open(QIODevice::ReadOnly));
        QCOMPARE(rules.readAll(), before);
    }

    void each_channel_reports_the_result_of_a_test() {
        Daemon daemon;
        daemon.stop();
        const QString mails = daemon.file("mails");
        const QString program = daemon.write("sendmail", "#!/bin/sh\ncat >> '" + mails.toStdString() + "'\n");
        QVERIFY(QFile::setPermissions(program, QFile::ReadOwner | QFile::ExeOwner));
        daemon.further = {{"PATH", daemon.file("") + ":" + qEnvironmentVariable("PATH")},
                          {"DBUS_SESSION_BUS_ADDRESS", "unix:path=" + daemon.file("no-bus")}};
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer window = daemon.ctl({"channel", "test", "window"});
        QVERIFY2(window.code == 0, window.text());
        QCOMPARE(alert_of(daemon).value("rule").toString(), QString("Test of the window"));
        QVERIFY(daemon.ctl({"channel", "test", "mail"}).err.contains("no recipient is configured"));
        QVERIFY(daemon.ctl({"channel", "test", "desktop"}).err.contains("no session bus"));
        QCOMPARE(daemon.ctl({"channel", "set", "--mail", "ops@example.org"}).code, 0);
        const Answer mail = daemon.ctl({"channel", "test", "mail"});
        QVERIFY2(mail.code == 0, mail.text());
        QFile taken(mails);
        QVERIFY(taken.open(QIODevice::ReadOnly));
        QVERIFY(taken.readAll().startsWith("To: ops@example.org\r\n"));
    }

    // Every user of the machine can read the arguments of a process.
    void addresses_come_from_standard_input_where_a_dash_stands_for_them() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto channels = [&](const QStringList& options, const QByteArray& input) {
            const auto process = daemon.begin(QStringList{"channel", "set", "--json"} + options);
            process->write(input);
            process->closeWriteChannel();
            Answer answer;
            if (process->waitForFinished(60'000)) answer.code = process->exitCode();
            answer.out = QString::fromUtf8(process->readAllStandardOutput());
            answer.err = QString::fromUtf8(process->readAllStandardError());
            return answer;
        };
        const QString hook = "https://hooks.example.org/T1/secret";
        const Answer both = channels({"--webhook", "-", "--mail", "-"}, hook.toUtf8() + "\r\nana@example.org,ben@example.org\n");
        QVERIFY2(both.code == 0 && both.json().value("webhook") == QJsonValue(hook), both.text());
        QCOMPARE(both.json().value("mail").toArray(), (QJsonArray{"ana@example.org", "ben@example.org"}));
        const Answer empty = channels({"--webhook", "-"}, "\n");
        QVERIFY2(empty.code == 2 && empty.err.contains("no value on standard input"), empty.text());
        const Answer kept = channels({}, {});
        QCOMPARE(kept.json().value("webhook"), QJsonValue(hook));
        const Answer old = channels({"--webhook", "http://127.0.0.1:9/plain", "--mail", ""}, {});
        QVERIFY2(old.json().value("webhook") == QJsonValue("http://127.0.0.1:9/plain") && old.json().value("mail").toArray().isEmpty(),
                 old.text());
    }

    void metrics_are_off_by_default() {
        const Daemon plain;
        QVERIFY2(plain.up(), qPrintable(plain.problem()));
        QVERIFY(plain.metrics().isEmpty());
        const Daemon anywhere({"--metrics", "0.0.0.0:0"});
        QVERIFY2(!anywhere.up() && anywhere.problem().contains("is not a loopback address"), qPrintable(anywhere.problem()));
        const Daemon daemon({"--metrics", "127.0.0.1:0"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QVERIFY(daemon.metrics().startsWith("http://127.0.0.1:"));
        QCOMPARE(daemon.ctl({"submit", "--demo"}).code, 0);
        QFile token(daemon.token_file());
        QVERIFY(token.open(QIODevice::ReadOnly));
        const auto get = [&](const QString& header) {
            QProcess curl;
            curl.start("curl", {"--silent", "--noproxy", "*", "--header", header, daemon.metrics()});
            curl.waitForFinished();
            return curl.readAllStandardOutput();
        };
        if (get("X: y").isEmpty()) QSKIP("there is no curl here");
        QVERIFY(!get("Authorization: Bearer no").contains("indoubt_"));
        const QString right = "Authorization: Bearer " + QString::fromUtf8(token.readAll().trimmed());
        QTRY_VERIFY_WITH_TIMEOUT(get(right).contains("indoubt_payments_total{outcome=\"committed\"} 1\n"), 10'000);
        QTRY_VERIFY(get(right).contains("\nindoubt_alerts "));  // It appears after the first evaluation.
        const QByteArray page = get(right);
        for (const char* line : {"# TYPE indoubt_payment_seconds histogram", "indoubt_payment_seconds_bucket{le=\"+Inf\"} 1\n",
                                 "indoubt_node_up{node=\"T\"} 1\n", "indoubt_alerts 0\n"})
            QVERIFY2(page.contains(line), page);
    }
};

INDOUBT_TEST(RuleCommandsTest);
#include "rule_commands_test.moc"
