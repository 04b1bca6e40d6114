// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// `indoubtctl audit` shows who did what, when and why for every operator action, before and after the daemon is killed.
#include <algorithm>

#include "cli/process.h"
#include "client/api/operator_client.h"
#include "formats/unpack.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

QJsonArray orders(const Daemon& daemon, const QString& filter = {}) {
    return daemon.json(filter.isEmpty() ? QStringList{"audit"} : QStringList{"audit", "--filter", filter}).json().value("orders").toArray();
}

QStringList actions(const QJsonArray& rows) {
    QStringList list;
    for (const auto& row : rows) list << row.toObject().value("action").toString();
    return list;
}

}  // namespace

class AuditTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { avoid_utc_midnight(); }

    void every_action_is_listed_before_and_after_a_kill() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(orders(daemon).size(), 0);
        QVERIFY2(daemon.ctl({"audit"}).out.startsWith("No operator actions yet"), daemon.ctl({"audit"}).text());

        const QString tomorrow = QDateTime::currentDateTimeUtc().date().addDays(1).toString(Qt::ISODate);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-7"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "RENT-7", "--key", "rent", "--execution-date", tomorrow}).code, 0);
        const QList<QStringList> done{
            {"tx", "note", "INV-7", "=called the customer back", "--ticket", "CASE-7"},
            {"tx", "claim", "INV-7", "--as", "ben"},
            {"scheduled", "cancel", "RENT-7", "--reason", "paid in cash"},
            {"account", "set", "DE37900000010000471108", "--serial-debits", "on", "--reason", "for a lesson"},
            {"fault", "add", "cut", "A", "and", "T"},
            {"fault", "clear"},
            {"node", "restart", "B"},
        };
        for (const auto& words : done) {
            const Answer answer = daemon.ctl(words);
            QVERIFY2(answer.code == 0, answer.text());
        }
        const QStringList wanted{"restart node B",
                                 "clear all faults",
                                 "add fault: cut A and T",
                                 "set account",
                                 "withdraw parked",
                                 "cancel rent",
                                 "claim",
                                 "note",
                                 "pay",
                                 "pay"};
        const QJsonArray before = orders(daemon);
        QCOMPARE(actions(before), wanted);
        const QJsonObject note = before.at(7).toObject(), claim = before.at(6).toObject(), scheduled = before.at(4).toObject();
        QCOMPARE(note.value("actor").toString(), "ana");
        QCOMPARE(note.value("reason").toString(), "=called the customer back");
        QCOMPARE(note.value("ticket").toString(), "CASE-7");
        QCOMPARE(note.value("payment").toString(), "INV-7");
        QCOMPARE(note.value("outcome").toString(), "committed");
        QCOMPARE(note.value("result").toString(), "done");
        QCOMPARE(before.at(8).toObject().value("result").toString(), "kept until " + tomorrow);
        QCOMPARE(before.at(9).toObject().value("result").toString(), "paid");
        QCOMPARE(claim.value("actor").toString(), "ben");
        QCOMPARE(scheduled.value("payment").toString(), "RENT-7");
        QCOMPARE(scheduled.value("outcome").toString(), "withdrawn");
        QCOMPARE(before.at(3).toObject().value("account").toString(), "DE37900000010000471108");

        daemon.kill();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(orders(daemon), before);
        QCOMPARE(daemon.ctl({"tx", "note", "INV-7", "and once more"}).code, 0);
        QCOMPARE(actions(orders(daemon)), QStringList{"note"} + wanted);

        QCOMPARE(actions(orders(daemon, "by:ben")), QStringList{"claim"});
        QCOMPARE(actions(orders(daemon, "ref:INV-7")), (QStringList{"note", "claim", "note", "pay"}));
        QCOMPARE(actions(orders(daemon, "CASE-7")), QStringList{"note"});
        QCOMPARE(actions(orders(daemon, "node:B")), QStringList{"restart node B"});
        QCOMPARE(orders(daemon, "at:2020-01-01").size(), 0);
        QCOMPARE(orders(daemon, "since:1h").size(), 11);
        const Answer wrong = daemon.ctl({"audit", "--filter", "stat:open"});
        QVERIFY2(wrong.code == 2 && wrong.err.contains("state"), wrong.text());

        const QStringList csv = daemon.ctl({"audit", "--csv", "--filter", "CASE-7"}).out.split('\n');
        QCOMPARE(csv.size(), 3);
        QVERIFY2(csv[1].contains(",ana,note,INV-7,") && csv[1].contains(",'=called the customer back,CASE-7,"), qPrintable(csv[1]));
        const Answer table = daemon.ctl({"audit", "--limit", "2"});
        QVERIFY2(table.out.contains("--limit shows more") && table.out.contains("restart node B"), table.text());
    }

    // The submitting user is stored in the payment's record. Payments submitted by programs have no user.
    void manual_and_imported_payments_are_listed_and_traffic_is_not() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString tomorrow = QDateTime::currentDateTimeUtc().date().addDays(1).toString(Qt::ISODate);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-8", "--as", "ben"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "RENT-8", "--execution-date", tomorrow, "--as", "ben"}).code, 0);
        const QString file = daemon.write("salaries.csv",
                                          "end_to_end_id,debtor_account,creditor_account,amount,currency\n"
                                          "PAY-1,DE37900000010000471108,LU289990000000471200,1.00,EUR\n"
                                          "PAY-2,DE37900000010000471108,LU289990000000471200,2.00,EUR\n");
        const Answer imported = daemon.ctl({"import", file, "--as", "cem"});
        QVERIFY2(imported.code == 0, imported.text());
        const Answer traffic = daemon.ctl({"traffic", "--count", "20", "--rate", "200"});
        QVERIFY2(traffic.code == 0, traffic.text());

        for (const bool killed : {false, true}) {
            if (killed) {
                daemon.kill();
                daemon.start();
                QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
            }
            QStringList all = actions(orders(daemon));
            all.removeAll("open accounts");  // done by the traffic generator
            QCOMPARE(all, (QStringList{"pay file", "pay", "pay"}));
            const QJsonArray by_ben = orders(daemon, "by:ben");
            QCOMPARE(by_ben.size(), 2);
            QCOMPARE(by_ben.at(0).toObject().value("payment").toString(), "RENT-8");
            QCOMPARE(by_ben.at(0).toObject().value("outcome").toString(), "kept until " + tomorrow);
            QCOMPARE(by_ben.at(1).toObject().value("payment").toString(), "INV-8");
            QTRY_COMPARE(orders(daemon, "by:ben").at(1).toObject().value("outcome").toString(), "committed");
            const QJsonArray by_cem = orders(daemon, "by:cem");
            QCOMPARE(by_cem.size(), 1);
            QCOMPARE(by_cem.at(0).toObject().value("reason").toString(), "salaries.csv");
            for (const char* quoted : {"PAY-2", "e2e:PAY-1", "by:cem PAY-1", "file:salaries.csv PAY-1"})
                QTRY_COMPARE(actions(orders(daemon, quoted)), QStringList{"pay file"});
            for (const char* other : {"PAY-3", "by:ben PAY-1"}) QCOMPARE(orders(daemon, other).size(), 0);

            QMap<QString, QString> made;  // the user of each payment that has one
            for (const auto& row : daemon.json({"tx", "list", "--limit", "1000"}).json().value("transactions").toArray()) {
                const QJsonObject refs = row.toObject().value("refs").toObject();
                const QString reference = refs.value("reference").toString(), id = refs.value("end_to_end_id").toString();
                if (row.toObject().contains("by")) made[reference.isEmpty() ? id : reference] = row.toObject().value("by").toString();
            }
            QCOMPARE(made, (QMap<QString, QString>{{"INV-8", "ben"}, {"PAY-1", "cem"}, {"PAY-2", "cem"}}));
            QVERIFY(daemon.ctl({"tx", "show", "INV-8"}).out.contains(QRegularExpression("submitted by +ben")));
            QCOMPARE(daemon.json({"scheduled", "show", "RENT-8"}).json().value("by").toString(), "ben");
        }
    }

    void a_long_name_does_not_cause_a_payment_to_be_rejected() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer paid = daemon.ctl({"submit", "--demo", "--as", QString(200, 'a')});
        QVERIFY2(paid.code == 0, paid.text());
        QCOMPARE(orders(daemon).at(0).toObject().value("actor").toString(), QString(140, 'a'));
    }

    // In data directories that predate the audit query, operator actions are found from the first record on.
    void the_actions_of_an_earlier_version_are_listed() {
        Daemon daemon;
        daemon.stop();
        QVERIFY(QDir(daemon.data()).removeRecursively());
        const QString old = unpack_cluster("3", "one-coordinator", daemon.file(""));
        QVERIFY(!old.isEmpty() && QDir().rename(old, daemon.data()));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QFile listing(in_source("tests/formats/3/one-coordinator.records.txt"));
        QVERIFY(listing.open(QIODevice::ReadOnly));
        const qsizetype written = QString::fromUtf8(listing.readAll()).count(QRegularExpression(" bytes [0-9a-f]+ ORDER"));
        QJsonArray earlier;  // without the note that the upgrade adds for a forgotten branch, and the alerts that have fired since
        for (const auto& row : orders(daemon))
            if (row.toObject().value("reason") != "A keeps its forced rollback" &&
                !row.toObject().value("actor").toString().startsWith("rule "))
                earlier << row;
        QStringList listed = actions(earlier);
        QCOMPARE(listed.removeAll("open accounts"), 2);
        QCOMPARE(listed.size(), written);
        QCOMPARE(listed.count("force ROLLBACK"), 6);
    }

    void the_log_of_a_node_that_is_down_is_included() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"account", "set", "DE37900000010000471108", "--serial-debits", "on"}).code, 0);  // in the log of A
        QCOMPARE(daemon.ctl({"node", "stop", "A"}).code, 0);
        const Answer answer = daemon.json({"audit"});
        QCOMPARE(actions(answer.json().value("orders").toArray()), (QStringList{"stop node A", "set account"}));
        QVERIFY2(answer.json().value("missing").toString().isEmpty(), answer.text());
        QVERIFY2(answer.json().value("complete_until").toObject().value("reason").isNull(), answer.text());
        QCOMPARE(daemon.ctl({"node", "start", "A"}).code, 0);
        QCOMPARE(actions(orders(daemon)), (QStringList{"start node A", "stop node A", "set account"}));
        QVERIFY(daemon.json({"audit"}).json().value("missing").toString().isEmpty());
    }

    // Each replica has the withdrawal in its log.
    void a_replicated_action_is_listed_once() {
        Daemon daemon({"--protocol", "raft-2pc", "--faults", "1"});
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString tomorrow = QDateTime::currentDateTimeUtc().date().addDays(1).toString(Qt::ISODate);
        Answer rent;
        QTRY_VERIFY(!(rent = daemon.json({"submit", "--demo", "--reference", "RENT-7", "--key", "rent", "--execution-date", tomorrow}))
                         .too_early());
        QVERIFY2(rent.code == 0, rent.text());
        const Answer gone = daemon.ctl({"scheduled", "cancel", "RENT-7", "--reason", "paid in cash"});
        QVERIFY2(gone.code == 0, gone.text());
        QCOMPARE(daemon.ctl({"tx", "list"}).code, 0);
        const QStringList expected{"withdraw parked", "cancel rent", "pay"};
        QCOMPARE(actions(orders(daemon)), expected);
        const auto reader = indoubt::client::connect({{daemon.address().toStdString(), daemon.token_file().toStdString()}}).value();
        const auto has_withdrawal = [&](const char* manager) {
            const auto log = reader->records(indoubt::base::NodeId::of(manager), 1, 1000);
            return log && std::ranges::any_of(*log, [](const indoubt::events::Event& event) {
                       return event.record() && event.record()->kind == indoubt::events::RecordKind::scheduled_over;
                   });
        };
        for (const char* manager : {"T", "T2", "T3"}) QTRY_VERIFY2_WITH_TIMEOUT(has_withdrawal(manager), manager, 60'000);
        QCOMPARE(actions(orders(daemon)), expected);  // The audit reads every record that is on disk.
    }
};

INDOUBT_TEST(AuditTest);
#include "audit_test.moc"
