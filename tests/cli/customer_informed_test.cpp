// SPDX-License-Identifier: GPL-3.0-or-later
// What a customer was told is logged and appears in the payment's report.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class CustomerInformedTest : public QObject {
    Q_OBJECT

    // One sentence each, with nothing omitted.
    static QString informed(const Answer& report, const QString& name) {
        QStringList sentences;
        bool on = false;
        for (const auto& one : report.json().value("facts").toArray()) {
            const auto fact = one.toObject();
            if (const QString of = fact.value("name").toString(); !of.isEmpty()) on = of == name;
            if (on) sentences << fact.value("text").toString();
        }
        return sentences.join(' ');
    }

  private slots:
    void the_report_says_how_the_customer_was_last_informed_by_whom_and_when() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(daemon.ctl({"fault", "add", "crash before force COMMIT at T"}).code, 0);
        QCOMPARE(daemon.ctl({"submit", "--demo", "--reference", "INV-7"}).code, 1);
        QCOMPARE(informed(daemon.json({"report", "payment", "INV-7"}), "customer informed"), QString());

        const QString advised = daemon.json({"tx", "advise", "INV-7"}).json().value("tell_customer").toString();
        QVERIFY2(advised.contains("Please do not pay again"), qPrintable(advised));
        QVERIFY(daemon.ctl({"tx", "advise", "INV-7"}).out.contains("Customer message: " + advised));
        const Answer noted = daemon.ctl({"tx", "note", "INV-7", "--customer-informed", "--as", "ben"});
        QVERIFY2(noted.code == 0, noted.text());
        const Answer report = daemon.json({"report", "payment", "INV-7"});
        QVERIFY2(informed(report, "customer informed") == advised, report.text());
        QVERIFY2(informed(report, "informed by").contains(QRegularExpression("^ben, .*\\d\\d:\\d\\d:\\d\\d")), report.text());

        QCOMPARE(daemon.ctl({"tx", "note", "INV-7", "We call back at noon.", "--customer-informed", "--as", "ana"}).code, 0);
        QCOMPARE(daemon.ctl({"tx", "note", "INV-7", "told the customer: nothing", "--as", "eve"}).code, 0);  // an ordinary note
        QCOMPARE(daemon.ctl({"tx", "note", "INV-7", QStringLiteral("told the customer:\u00a0nothing"), "--as", "eve"}).code, 0);
        const Answer later = daemon.json({"report", "payment", "INV-7"});
        QVERIFY2(informed(later, "customer informed") == "We call back at noon." && informed(later, "informed by").startsWith("ana, "),
                 later.text());
    }
};

INDOUBT_TEST(CustomerInformedTest);
#include "customer_informed_test.moc"
