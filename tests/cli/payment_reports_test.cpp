// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// The payments of a pain.001 file can be found by any reference in the file or in the status report.
#include "cli/process.h"
#include "client/import/report_rules.h"
#include "payments/files/pain001_sample.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class PaymentReportsTest : public QObject {
    Q_OBJECT
    static std::string read_report(const QString& name) {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : "";
    }
    static pugi::xml_node first_payment(const pugi::xml_document& report) {
        return report.child("Document").child("CstmrPmtStsRpt").child("OrgnlPmtInfAndSts").child("TxInfAndSts");
    }

  private slots:
    void a_payment_is_found_by_its_invoice_and_by_the_reference_of_the_report() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const std::string text =
            with_remittance(sample_pain001(), "<Strd><RfrdDocInf><Nb>INV-98761</Nb></RfrdDocInf></Strd><Ustrd>first line</Ustrd>");
        const QString file = daemon.write("one.xml", replaced_in(text, "E2E-1<", "E2E  1<")), report = daemon.file("status.xml");
        const Answer paid = daemon.json({"import", file, "--open-accounts", "500000", "--output", report});
        QVERIFY2(paid.code == 0, paid.text());
        const QString xid = paid.json().value("results").toArray().at(0).toObject().value("xid").toString();
        QVERIFY2(broken_rule(read_report(report)).empty(), (broken_rule(read_report(report)) + "\n" + read_report(report)).c_str());
        pugi::xml_document document;
        document.load_string(read_report(report).c_str());
        const auto payment = first_payment(document);
        QCOMPARE(std::string(payment.child_value("OrgnlEndToEndId")), std::string("E2E  1"));
        QCOMPARE(std::string(payment.child_value("TxSts")), std::string("ACSC"));
        const QString decided = payment.child_value("AccptncDtTm"), reference = payment.child_value("AcctSvcrRef");
        QCOMPARE(reference.size(), 35);

        const auto found = [&](const QStringList& words) {
            const QJsonObject answer = daemon.json(words).json();
            return answer.contains("transactions") ? answer.value("transactions").toArray().at(0).toObject().value("xid").toString()
                                                   : answer.value("xid").toString();
        };
        for (const bool after_a_restart : {false, true}) {
            if (after_a_restart) {
                daemon.stop();
                daemon.start();
                QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
            }
            QCOMPARE(found({"tx", "show", reference}), xid);
            for (const QString& filter :
                 {reference, "xid:" + reference, QString("98761"), QString("ref:INV-98761"), QString("\"first line\"")})
                QVERIFY2(found({"tx", "list", "--filter", filter}) == xid, qPrintable(filter));
        }
        // Importing the file again reports the same payment and the time of its original decision.
        QCOMPARE(daemon.json({"import", file, "--output", report}).json().value("duplicates").toInteger(), 1);
        document.load_string(read_report(report).c_str());
        QCOMPARE(QString(first_payment(document).child_value("AccptncDtTm")), decided);
        QCOMPARE(QString(first_payment(document).child_value("AcctSvcrRef")), reference);
    }

    // The first payment is in another currency than the account that the file describes.
    void an_account_is_opened_in_the_currency_that_the_file_names() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        base::Prng prng(2);
        std::vector<workload::PaymentOrder> orders{some_order(prng, 1, "USD"), some_order(prng, 2, "EUR")};
        orders[1].debtor = orders[0].debtor;
        for (auto& order : orders) order.creditor.name = "Velo";
        const std::string text = replaced_in(pain001_text({orders}, {}), "</Id></DbtrAcct>", "</Id><Ccy>EUR</Ccy></DbtrAcct>");
        const Answer answer =
            daemon.json({"import", daemon.write("two.xml", text), "--open-accounts", "500000", "--output", daemon.file("status.xml")});
        const QJsonArray results = answer.json().value("results").toArray();
        QVERIFY2(results.at(0).toObject().value("code") == "AM03", answer.text());
        QVERIFY2(results.at(1).toObject().value("outcome") == "committed", answer.text());
        const std::string report = read_report(daemon.file("status.xml"));
        QVERIFY2(broken_rule(report).empty() && report.find("<GrpSts>PART</GrpSts>") != report.npos, report.c_str());
    }
};

INDOUBT_TEST(PaymentReportsTest);
#include "payment_reports_test.moc"
