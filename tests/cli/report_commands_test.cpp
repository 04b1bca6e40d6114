// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Reports from a real cluster. A reader can take over the case, and user text cannot pass for part of the report.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class ReportCommandsTest : public QObject {
    Q_OBJECT

    static QString fact(const Answer& report, const QString& name) {
        for (const auto& one : report.json().value("facts").toArray())
            if (one.toObject().value("name").toString() == name) return one.toObject().value("text").toString();
        return {};
    }
    static QJsonArray rows(const Answer& report, const QString& title) {
        for (const auto& one : report.json().value("tables").toArray())
            if (one.toObject().value("title").toString() == title) return one.toObject().value("rows").toArray();
        return {};
    }
    static QStringList column(const QJsonArray& rows, int index) {
        QStringList cells;
        for (const auto& row : rows) cells << row.toArray().at(index).toString();
        return cells;
    }
    static QString read(const QString& name) {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

  private slots:
    void a_stuck_payment_can_be_taken_over() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        const QString reference = "<b>INV-7</b>\nState: committed";
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", reference}).code, 1);
        const QString note = "called\x1b[2K <i>Mara</i>";
        QCOMPARE(daemon.ctl({"tx", "note", reference, note, "--ticket", "CASE-7", "--due", "tomorrow 9:00"}).code, 0);
        QCOMPARE(daemon.ctl({"tx", "claim", reference, "--as", "ben"}).code, 0);

        const Answer report = daemon.json({"report", "payment", reference});
        QVERIFY2(report.code == 0, report.text());
        QVERIFY2((QStringList{"in doubt", "blocked"}.contains(fact(report, "state"))), report.text());
        QVERIFY2(!fact(report, "start time").isEmpty() && !fact(report, "age").isEmpty(), report.text());
        QVERIFY2(fact(report, "cause").contains("T is down"), report.text());
        QCOMPARE(fact(report, "advice"), QString("undetermined"));
        QCOMPARE(fact(report, "needed to resolve"), QString("a response from T"));
        QVERIFY2(fact(report, "customer message").contains("The amount is reserved. Please do not pay again"), report.text());
        QCOMPARE(fact(report, "on hold"), QString("120.00 EUR"));
        QCOMPARE(fact(report, "claimed by"), QString("ben"));
        QVERIFY2(fact(report, "reminder").contains(" 09:00"), report.text());
        QVERIFY2(fact(report, "debtor").startsWith("Mara Lindholm, DE37"), report.text());
        const QJsonArray orders = rows(report, "Operator actions");
        QCOMPARE(column(orders, 2), (QStringList{"note", "claim"}));  // her submission is in the log of T
        QCOMPARE(orders.at(0).toArray().at(3).toString(), note);
        QCOMPARE(orders.at(0).toArray().at(4).toString(), QString("CASE-7"));
        QCOMPARE(column(orders, 5), (QStringList{"done", "done"}));  // the result of the action, not the outcome of the payment
        const QStringList happened = column(rows(report, "Events"), 2);
        QCOMPARE(happened.first(), QString("started the payment"));
        QCOMPARE(happened.filter("voted YES").size(), 3);
        QVERIFY2(!happened.filter("went down").isEmpty(), report.text());
        QCOMPARE(rows(report, "Evidence").size(), 4);
        QVERIFY2(!report.out.contains("DE37900000010000471108"), "an account number stands there whole");

        const Answer text = daemon.ctl({"report", "payment", reference});
        QVERIFY2(text.code == 0 && text.out.contains("Customer message:"), text.text());
        QCOMPARE(text.out.split('\n').filter(QRegularExpression("^State:")).size(), 1);
        QVERIFY2(!text.out.contains('\x1b'), text.text());

        const QString file = daemon.file("case.html");
        const Answer written = daemon.ctl({"report", "payment", reference, "--output", file});
        QVERIFY2(written.code == 0, written.text());
        const QString html = read(file);
        QVERIFY2(html.startsWith("<!DOCTYPE html>") && html.contains("&lt;b&gt;INV-7&lt;/b&gt;") && !html.contains("<b>") &&
                     !html.contains("<i>"),
                 qPrintable(html));
        QCOMPARE(daemon.ctl({"report", "payment", reference, "--html"}).out.left(15), html.left(15));
    }

    // The report must not advise a retry if the payer has already retried.
    void a_payer_who_paid_again_is_not_advised_to_pay_again() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "drop YES from B to T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "FIRST"}).code, 1);
        QCOMPARE(daemon.ctl({"fault", "clear"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(
            fact(daemon.json({"report", "payment", "FIRST"}), "customer message").contains("you may pay again", Qt::CaseInsensitive),
            20'000);
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "SECOND"}).code, 1);
        const Answer report = daemon.json({"report", "payment", "FIRST"});
        QVERIFY2(fact(report, "customer message").contains("please do not pay again"), report.text());
        QVERIFY2(fact(report, "debtor's other open payments").startsWith("SECOND 120.00 EUR"), report.text());
    }

    // T crashes with a payment in doubt and restarts, and the payment finishes. All of this is in the logs afterwards.
    void an_incident_is_reported_after_it_is_over() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "BEFORE"}).code, 0);
        // Charts use whole seconds, and the previous payment must not fall into the first one.
        const qint64 before = QDateTime::currentSecsSinceEpoch();
        QTRY_VERIFY(QDateTime::currentSecsSinceEpoch() > before);
        const QString begin = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
        QCOMPARE(daemon.ctl({"fault", "add", "crash after force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-7"}).code, 1);
        QCOMPARE(daemon.ctl({"tx", "note", "INV-7", "=called", "--as", "ben"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(daemon.ctl({"tx", "list", "--filter", "is:stuck age>2s"}).out.contains("INV-7"), 15'000);
        QVERIFY(daemon.ctl({"submit", "--demo", "--reference", "NOBODY"}).code != 0);
        // A pause is reported after at least three seconds without a commit.
        QTRY_VERIFY_WITH_TIMEOUT(QDateTime::currentSecsSinceEpoch() > before + 5, 15'000);
        QCOMPARE(daemon.ctl({"node", "restart", "T"}).code, 0);
        QTRY_VERIFY_WITH_TIMEOUT(daemon.ctl({"tx", "list", "--filter", "state:committed"}).out.contains("INV-7"), 20'000);

        const Answer report = daemon.json({"report", "incident", "--since", begin});
        QVERIFY2(report.code == 0, report.text());
        const QJsonArray causes = rows(report, "Causes");
        QCOMPARE(column(causes, 2), QStringList{"Coordinator T is down; new payments are rejected"});
        QCOMPARE(column(causes, 3), QStringList{"1"});
        QCOMPARE(column(causes, 4), QStringList{"120.00 EUR"});
        QVERIFY2(column(causes, 1) != QStringList{"ongoing"}, report.text());
        const QStringList happened = column(rows(report, "Events"), 2);
        QVERIFY2(!happened.filter("went down").isEmpty() && happened.contains("restarted"), report.text());
        QCOMPARE(column(rows(report, "Affected payments"), 0), (QStringList{"INV-7", "NOBODY"}));
        QCOMPARE(column(rows(report, "Affected payments"), 5), (QStringList{"committed", "rejected"}));
        QCOMPARE(report.json().value("summary").toArray().at(0).toString(),
                 QString("1 payment of 120.00 EUR took more than two seconds or was forced."));
        QCOMPARE(report.json().value("summary").toArray().at(1).toString(), QString("1 payment was rejected: T was down."));
        QCOMPARE(rows(report, "Payments delayed over 2 s or forced"), (QJsonArray{QJsonValue(QJsonArray{"committed", "1", "120.00 EUR"})}));
        const QJsonArray plots = report.json().value("plots").toArray();
        QCOMPARE(plots.size(), 2);
        QVERIFY2(plots.at(0).toObject().value("caption").toString().startsWith("Committed: 1, aborted: 0. The chart runs from "),
                 report.text());
        const QString page = daemon.ctl({"report", "incident", "--since", begin, "--html"}).out;
        QVERIFY2(page.count("<svg") == 2 && page.contains("Longest time without a commit decision"), qPrintable(page));
        const QStringList who = column(rows(report, "Operator actions"), 1);
        QVERIFY2(who.contains("ben") && who.contains("ana"), report.text());
        QVERIFY2(!report.out.contains("BEFORE"), report.text());
        QCOMPARE(fact(report, "at the end"), QString("no ongoing problems"));

        const Answer shift = daemon.json({"report", "shift", "--hours", "1"});
        QVERIFY2(shift.code == 0, shift.text());
        const QJsonArray paid = rows(shift, "Attempts started in this time range");
        QCOMPARE(paid.at(0).toArray().at(0).toString(), QString("committed"));
        QCOMPARE(paid.at(0).toArray().at(1).toString(), QString("2"));
        QCOMPARE(paid.at(0).toArray().at(2).toString(), QString("240.00 EUR"));

        QCOMPARE(shift.json().value("totals").toArray(),
                 (QJsonArray{QJsonObject{
                     {"outcome", "committed"}, {"reason", QJsonValue()}, {"payments", 2}, {"amounts", QJsonObject{{"EUR", "240.00"}}}}}));
        QCOMPARE(shift.json().value("rejected").toInt(), 1);

        const Answer listed = daemon.json({"report", "list"});
        const QJsonArray incidents = listed.json().value("incidents").toArray();
        QVERIFY2(incidents.size() == 1, listed.text());
        const QJsonObject outage = report.json().value("causes").toArray().at(0).toObject();
        QCOMPARE(incidents.at(0).toObject().value("until"), outage.value("until"));
        QVERIFY2(daemon.ctl({"report", "list"}).out.contains("T down"), listed.text());

        const Answer wrong = daemon.ctl({"report", "incident", "--since", "2020-01-02", "--until", "2020-01-01"});
        QVERIFY2(wrong.code == 2 && wrong.err.contains("--since must be earlier than --until"), wrong.text());
    }

    void a_report_that_cannot_be_made_gives_an_error() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const Answer unknown = daemon.ctl({"report", "payment", "NOBODY"});
        QVERIFY2(unknown.code == 2 && unknown.out.isEmpty(), unknown.text());
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-8"}).code, 0);
        const Answer nowhere = daemon.ctl({"report", "payment", "INV-8", "--output", daemon.file("none/x.txt")});
        QVERIFY2(nowhere.code == 2 && nowhere.err.contains("--output"), nowhere.text());
        const Answer pdf = daemon.ctl({"report", "payment", "INV-8", "--output", daemon.file("x.pdf")});
        QVERIFY2(pdf.code == 2 && pdf.err.contains("HTML") && !QFile::exists(daemon.file("x.pdf")), pdf.text());
    }
};

INDOUBT_TEST(ReportCommandsTest);
#include "report_commands_test.moc"
