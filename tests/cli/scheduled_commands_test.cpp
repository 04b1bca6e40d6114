// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Scheduled payments survive a kill, are paid once on their execution date, and can be withdrawn before it. The tests advance the date by
// changing the time zone.
#include "cli/process.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

const QString scheduled_payer = "DE37900000010000471108", scheduled_payee = "LU289990000000471200";

QString tomorrow() { return QDateTime::currentDateTimeUtc().date().addDays(1).toString(Qt::ISODate); }

void restart_in_zone(Daemon& daemon, const QString& zone) {
    daemon.kill();
    daemon.follow_zone(zone);
    daemon.start();
    daemon.ctl({"recovery", "accept", "time-zone", "--reason", "edited by hand"});
}

void wake_up_tomorrow(Daemon& daemon) { restart_in_zone(daemon, "EAST-24"); }  // POSIX: 24 hours ahead of UTC

QJsonArray rows(const Daemon& daemon, const QStringList& more = {}) {
    return daemon.json(QStringList{"scheduled", "list"} + more).json().value("parked").toArray();
}

std::string wages(const QStringList& ids) {
    QString text = "end_to_end_id,debtor_account,creditor_account,amount,currency,reference,execution_date\n";
    for (const QString& id : ids)
        text += QStringList{id, scheduled_payer, scheduled_payee, id.right(1) + "0.00", "EUR", "Wages " + id, tomorrow()}.join(',') + "\n";
    return text.toStdString();
}

}  // namespace

class ScheduledCommandsTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { avoid_utc_midnight(); }

    // Guarantee: A scheduled payment is stored durably and is never paid before its date.
    void a_scheduled_payment_survives_a_kill_and_is_paid_on_its_date() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        const QStringList words{"submit",      "--from",  scheduled_payer, "--to", scheduled_payee,    "--amount", "700.00",
                                "--reference", "RENT-01", "--key",         "rent", "--execution-date", tomorrow()};
        const Answer taken = daemon.json(words);
        QVERIFY2(taken.code == 0, taken.text());
        QCOMPARE(taken.json().value("outcome").toString(), QString("parked"));
        QCOMPARE(taken.json().value("parked_until").toString(), tomorrow());
        QVERIFY(taken.json().value("xid").isNull());
        const Answer again = daemon.json(words);
        QVERIFY2(again.code == 0 && again.json().value("duplicate").toBool(), again.text());
        QCOMPARE(rows(daemon).size(), 1);
        const QJsonObject row = rows(daemon, {"--filter", "state:waiting due<2d"}).at(0).toObject();
        for (const char* key : {"key", "refs", "debtor", "creditor", "amount_minor", "currency", "why", "due", "state", "xid", "parked_at",
                                "over_at", "actor", "reason"})
            QVERIFY2(row.contains(key), key);
        QCOMPARE(row.value("why").toString(), QString("dated"));
        QVERIFY2(daemon.ctl({"scheduled", "show", "RENT-01"}).out.contains("waiting to be paid; its execution date is " + tomorrow()),
                 daemon.ctl({"scheduled", "show", "RENT-01"}).text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before, 30'000);

        wake_up_tomorrow(daemon);
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 70000, 30'000);
        const Answer paid = daemon.json(words);  // no longer in the future, and already paid
        QVERIFY2(paid.code == 0 && paid.json().value("outcome").toString() == "committed" && paid.json().value("duplicate").toBool(),
                 paid.text());
        const Answer late = daemon.json({"scheduled", "cancel", "RENT-01", "--reason", "too late"});
        QVERIFY2(late.code == 1 && late.err.contains("already executed"), late.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 70000, 30'000);
        QCOMPARE(rows(daemon, {"--filter", "state:waiting"}).size(), 0);
    }

    void a_withdrawal_needs_a_reason_and_prevents_the_payment() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        const QStringList gift{"submit",      "--from", scheduled_payer, "--to", scheduled_payee,    "--amount", "5.00",
                               "--reference", "GIFT",   "--key",         "gift", "--execution-date", tomorrow()};
        QCOMPARE(daemon.ctl(gift).code, 0);
        QCOMPARE(daemon
                     .ctl({"submit", "--from", scheduled_payer, "--to", scheduled_payee, "--amount", "7.00", "--reference", "BEHIND-IT",
                           "--execution-date", tomorrow()})
                     .code,
                 0);
        QCOMPARE(daemon.ctl({"scheduled", "cancel", "GIFT"}).code, 2);  // without a reason
        QCOMPARE(daemon.ctl({"scheduled", "cancel", "GOFT", "--reason", "a typing error"}).code, 2);
        for (int i = 0; i < 2; ++i) {
            const Answer gone = daemon.json({"scheduled", "cancel", "GIFT", "--reason", "given by hand"});
            QVERIFY2(gone.code == 0, gone.text());
            QCOMPARE(gone.json().value("state").toString(), QString("withdrawn"));
            QCOMPARE(gone.json().value("actor").toString(), QString("ana"));
            QCOMPARE(gone.json().value("reason").toString(), QString("given by hand"));
        }
        const Answer cancelled = daemon.ctl({"scheduled", "list", "--filter", "state:cancelled"});
        QVERIFY2(cancelled.out.contains(QRegularExpression("GIFT +cancelled")) && !cancelled.out.contains("BEHIND-IT"), cancelled.text());
        QCOMPARE(rows(daemon, {"--filter", "state:withdrawn"}).size(), 1);
        const Answer again = daemon.ctl(gift);  // a script that repeats its command does not undo the withdrawal
        QVERIFY2(again.code == 1 && again.err.contains("was cancelled on "), again.text());
        wake_up_tomorrow(daemon);
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(rows(daemon).at(0).toObject().value("state").toString(), QString("withdrawn"));
        QTRY_COMPARE_WITH_TIMEOUT(rows(daemon).at(1).toObject().value("state").toString(), QString("started"), 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 700, 30'000);
        const Answer on_its_day = daemon.ctl(gift);
        QVERIFY2(on_its_day.code == 1 && on_its_day.err.contains("was cancelled on "), on_its_day.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 700, 30'000);
        daemon.stop();
        const Answer verified = daemon.ctl({"log", "verify", "--data", daemon.data()});
        QVERIFY2(verified.code == 0, verified.text());
    }

    void the_audit_lists_the_submitter_once_for_any_execution_date() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString today = QDateTime::currentDateTimeUtc().date().toString(Qt::ISODate);
        const QStringList made[] = {{"NOW", today, "key-1"}, {"LATER", tomorrow(), "key-2"}, {"key-2", tomorrow(), "key-3"}};
        for (const QStringList& one : made) {  // the reference of one is the key of another
            const Answer taken = daemon.ctl({"submit", "--demo", "--reference", one[0], "--execution-date", one[1], "--key", one[2]});
            QVERIFY2(taken.code == 0, taken.text());
        }
        const auto paid = [&] {
            QStringList references;
            for (const auto& order : daemon.json({"audit"}).json().value("orders").toArray())
                if (order.toObject().value("action") == "pay") references << order.toObject().value("payment").toString();
            return references;
        };
        QCOMPARE(paid(), (QStringList{"key-2", "LATER", "NOW"}));
        wake_up_tomorrow(daemon);
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(rows(daemon, {"--filter", "state:started"}).size(), 2, 30'000);
        QVERIFY(daemon.ctl({"scheduled", "list", "--filter", "not state:paid"}).err.contains("does not know how a payment ended"));
        QCOMPARE(paid(), (QStringList{"key-2", "LATER", "NOW"}));
    }

    void a_payment_that_can_never_succeed_is_rejected_immediately() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer unknown = daemon.json({"submit", "--from", scheduled_payer, "--to", "LU479990000000990002", "--to-node", "B",
                                            "--amount", "5.00", "--execution-date", tomorrow()});
        QVERIFY2(unknown.code == 1, unknown.text());
        QCOMPARE(unknown.json().value("refusal").toString(), QString("unknown account"));
        for (const QString& day : {QString("2020-01-01"), QString("2027-02-30"), QString("3.1.2027")}) {
            const Answer wrong =
                daemon.ctl({"submit", "--from", scheduled_payer, "--to", scheduled_payee, "--amount", "5.00", "--execution-date", day});
            QVERIFY2(wrong.code == 2 && wrong.err.contains("--execution-date"), wrong.text());
        }
        QCOMPARE(rows(daemon).size(), 0);
    }

    void a_file_imported_twice_before_its_day_pays_once() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        const Answer first = daemon.json({"import", daemon.write("wages.csv", wages({"W-1", "W-2"}))});
        QVERIFY2(first.code == 0, first.text());
        QCOMPARE(first.json().value("parked").toInt(), 2);
        const QJsonObject result = first.json().value("results").toArray().at(0).toObject();
        QCOMPARE(result.value("outcome").toString(), QString("parked"));
        QCOMPARE(result.value("parked_until").toString(), tomorrow());
        QCOMPARE(daemon.json({"import", daemon.file("wages.csv")}).code, 0);
        const Answer corrected = daemon.json({"import", daemon.write("corrected.csv", wages({"W-3", "W-2", "W-1"}))});
        QVERIFY2(corrected.code == 0, corrected.text());
        QCOMPARE(rows(daemon).size(), 3);
        QCOMPARE(daemon.json({"scheduled", "cancel", "W-2", "--reason", "she has left"}).code, 0);
        QCOMPARE(rows(daemon, {"--filter", "state:waiting"}).size(), 2);
        const Answer check = daemon.json({"import", daemon.file("wages.csv"), "--dry-run"});
        QVERIFY2(check.json().value("rows").toArray().at(1).toObject().value("fate").toString() == "refused", check.text());
        const Answer after = daemon.json({"import", daemon.file("wages.csv")});
        QVERIFY2(after.code == 1 && after.json().value("rejected").toInt() == 1 && after.json().value("parked").toInt() == 1, after.text());
        const QJsonObject withdrawn = after.json().value("results").toArray().at(1).toObject();
        QVERIFY2(withdrawn.value("reason").toString().contains("cancelled by ana on "), after.text());
        QCOMPARE(withdrawn.value("doubt").toString(), QString("cancelled"));
        QCOMPARE(rows(daemon, {"--filter", "state:waiting"}).size(), 2);

        wake_up_tomorrow(daemon);
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 4000, 30'000);
        QCOMPARE(daemon.json({"import", daemon.file("wages.csv")}).code, 1);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 4000, 30'000);
        const Answer today = daemon.json({"import", daemon.file("wages.csv"), "--allow-cancelled"});
        QVERIFY2(today.code == 0, today.text());
        QCOMPARE(today.json().value("duplicates").toInt(), 1);
        QCOMPARE(today.json().value("committed").toInt(), 1);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 6000, 30'000);
    }

    void the_same_key_with_another_date_is_rejected() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        const auto code = [&](const QString& key, std::optional<int> days) {
            QStringList words{"submit",      "--from", scheduled_payer, "--to", scheduled_payee, "--amount", "5.00",
                              "--reference", key,      "--key",         key};
            if (days) words << "--execution-date" << QDateTime::currentDateTimeUtc().date().addDays(*days).toString(Qt::ISODate);
            return daemon.ctl(words).code;
        };
        QCOMPARE(code("today", 0), 0);
        QCOMPARE(code("today", 0), 0);
        QCOMPARE(code("today", 1), 2);
        QCOMPARE(code("rent", 1), 0);
        for (const bool paid : {false, true}) {
            if (paid) wake_up_tomorrow(daemon);
            QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - (paid ? 1000 : 500), 30'000);
            QCOMPARE(code("rent", 1), 0);
            QCOMPARE(code("rent", 2), 2);
            QCOMPARE(code("rent", {}), 2);
        }
    }

    void one_that_finally_fails_raises_an_alert_until_it_is_acknowledged() {
        Daemon daemon;
        restart_in_zone(daemon, "WEST+24");  // The daemon's date is yesterday.
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString today = QDateTime::currentDateTimeUtc().date().toString(Qt::ISODate);
        const QString too_much = QString::number(daemon.balance(scheduled_payer) / 100 + 1) + ".00";
        const Answer taken = daemon.ctl({"submit", "--from", scheduled_payer, "--to", scheduled_payee, "--amount", too_much, "--reference",
                                         "YACHT", "--execution-date", today});
        QVERIFY2(taken.code == 0, taken.text());
        const auto alert = [&] {
            for (const auto& one : daemon.json({"alerts"}).json().value("alerts").toArray())
                if (one.toObject().value("kind") == "rule") return one.toObject().value("text").toString();
            return QString();
        };
        daemon.kill();
        daemon.follow_zone("UTC");
        daemon.start();
        const auto aborted = [&] { return daemon.json({"tx", "list", "--filter", "state:aborted"}).out.contains("YACHT"); };
        QTRY_VERIFY_WITH_TIMEOUT(aborted(), 30'000);
        QCOMPARE(rows(daemon, {"--filter", "state:waiting"}).size(), 1);
        QCOMPARE(daemon.ctl({"alerts", "--acknowledge"}).code, 2);

        wake_up_tomorrow(daemon);
        const QString text = "Scheduled payments failed: YACHT, scheduled for " + today + ", was not paid (insufficient funds)";
        QTRY_COMPARE_WITH_TIMEOUT(alert(), text, 30'000);
        wake_up_tomorrow(daemon);
        QTRY_COMPARE_WITH_TIMEOUT(alert(), text, 30'000);
        QCOMPARE(daemon.ctl({"alerts"}).code, 1);
        bool acknowledged = false;  // Right after a start the service may still be reading its alerts.
        const QStringList acknowledge{"alerts", "--acknowledge", "--reason", "the customer knows"};
        QTRY_VERIFY_WITH_TIMEOUT((acknowledged = acknowledged || daemon.ctl(acknowledge).code == 0), 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(alert(), QString(), 30'000);
        wake_up_tomorrow(daemon);
        QCOMPARE(alert(), QString());  // AlertEvaluatorTest checks on a fake clock that it does not fire again.
    }

    void a_higher_overdraft_limit_pays_one_that_lacked_funds() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        const QStringList rent{"submit", "--from", scheduled_payer, "--to", scheduled_payee, "--amount", "3000.00", "--reference", "RENT"};
        QCOMPARE(daemon.ctl(rent + QStringList{"--execution-date", tomorrow()}).code, 0);
        wake_up_tomorrow(daemon);
        QTRY_VERIFY_WITH_TIMEOUT(daemon.json({"tx", "list", "--filter", "state:aborted"}).out.contains("RENT"), 30'000);
        QCOMPARE(daemon.ctl({"account", "set", scheduled_payer, "--min-balance", "-1000.00", "--reason", "regular income"}).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 300'000, 30'000);
    }

    void a_replicated_coordinator_keeps_them_too() {
        Daemon daemon({"--faults", "1", "--protocol", "raft-2pc"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(scheduled_payer);
        for (const char* reference : {"ONE", "TWO"})
            QCOMPARE(daemon
                         .ctl({"submit", "--from", scheduled_payer, "--to", scheduled_payee, "--amount", "5.00", "--reference", reference,
                               "--execution-date", tomorrow()})
                         .code,
                     0);
        QCOMPARE(daemon.json({"node", "crash", "T"}).code, 0);
        const Answer gone = daemon.json({"scheduled", "cancel", "ONE", "--reason", "paid by hand"});
        QVERIFY2(gone.code == 0, gone.text());
        wake_up_tomorrow(daemon);
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QTRY_COMPARE_WITH_TIMEOUT(rows(daemon, {"--filter", "state:waiting"}).size(), 0, 30'000);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(scheduled_payer), before - 500, 30'000);
    }
};

INDOUBT_TEST(ScheduledCommandsTest);
#include "scheduled_commands_test.moc"
