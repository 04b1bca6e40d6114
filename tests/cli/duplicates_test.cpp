// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Payment files that are imported again in modified form: the payments made, the output and the exit code.
#include <algorithm>

#include "cli/process.h"
#include "payments/files/pain001_text.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

const char* const payer = "DE37900000010000471108";  // Mara Lindholm, at A
const char* const shop = "LU289990000000471200";     // Velo Atelier, at B
const char* const other = "NL36KSTL0000471300";      // at C

struct Line {
    QString id, payee = shop, amount = "100.00", reference = "Invoice 17", date = "2024-02-29";
};

std::string csv(const QList<Line>& lines, const QString& end = "\n") {
    QString text = "end_to_end_id,debtor_account,creditor_account,amount,currency,reference,execution_date" + end;
    for (const Line& line : lines)
        text += QStringList{line.id, payer, line.payee, line.amount, "EUR", line.reference, line.date}.join(',') + end;
    return text.toStdString();
}

workload::PaymentOrder order(int n) {
    base::Prng prng(static_cast<std::uint64_t>(n));
    workload::PaymentOrder order = some_order(prng, n);
    order.refs.instruction_id = "INS-" + std::to_string(n);
    order.debtor = {"Mara Lindholm", payer, "HAFBDEH0XXX"};
    order.creditor = {"Velo Atelier", shop, "BLACLUL0XXX"};
    order.amount.minor = 1000 + n;
    order.execution_date = "2024-02-29";
    return order;
}

// "committed rejected duplicates suspected exit-code"
QString import_counts(const Answer& answer) {
    QStringList parts;
    for (const char* key : {"committed", "rejected", "duplicates", "suspected"})
        parts << QString::number(answer.json().value(key).toInteger());
    return (parts << QString::number(answer.code)).join(' ');
}

}  // namespace

class DuplicatesTest : public QObject {
    Q_OBJECT
  private slots:
    // Guarantee: Importing a file again pays only the rows that have not been paid, even if the file was corrected, sorted or exported
    // again.
    void a_corrected_row_is_paid_only_when_that_is_allowed() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(shop);
        QList<Line> lines{{"W-1"}, {"W-2", shop, "200.00"}, {"W-3", payer, "300.00"}};  // by mistake the payer's own account
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("wages.csv", csv(lines))})), QString("2 1 0 0 1"));
        lines[2].payee = shop;
        const Answer corrected = daemon.json({"import", daemon.write("corrected.csv", csv(lines))});
        QCOMPARE(import_counts(corrected), QString("1 0 2 0 0"));
        const auto first = corrected.json().value("results").toArray().at(0).toObject();
        const auto earlier = first.value("earlier").toObject();
        QCOMPARE(earlier.value("id").toString(), QString("W-1"));
        QCOMPARE(earlier.value("file").toString(), QString("wages.csv"));
        QCOMPARE(earlier.value("execution_date").toString(), QString("2024-02-29"));
        QCOMPARE(earlier.value("xid").toString(), first.value("xid").toString());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), before + 60000, 30'000);

        QCOMPARE(import_counts(daemon.json({"import", daemon.write("windows.csv", csv(lines, "\r\n"))})), QString("0 0 3 0 0"));
        std::reverse(lines.begin(), lines.end());
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("sorted.csv", csv(lines))})), QString("0 0 3 0 0"));
        const Answer words = daemon.ctl({"import", daemon.file("sorted.csv")});
        QVERIFY2(words.out.contains("already paid") && words.out.contains("Invoice 17, wages.csv"), words.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), before + 60000, 30'000);

        lines[1].amount = "201.00";
        lines[2].payee = other;
        const QString changed = daemon.write("changed.csv", csv(lines));
        QCOMPARE(import_counts(daemon.json({"import", changed})), QString("0 2 1 2 1"));
        QCOMPARE(import_counts(daemon.json({"import", changed, "--allow-duplicates"})), QString("2 0 1 0 0"));
    }

    void two_equal_invoices_in_one_file_are_both_paid_and_a_repeated_import_pays_neither() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString file = daemon.write("twins.csv", csv({{"I-1"}, {"I-2"}, {"I-2"}}));
        QCOMPARE(import_counts(daemon.json({"import", file, "--allow-repeated-rows"})), QString("3 0 0 0 0"));
        QCOMPARE(import_counts(daemon.json({"import", file})), QString("0 0 3 0 0"));
        const QString fourth = daemon.write("fourth.csv", csv({{"I-1"}, {"I-2"}, {"I-2"}, {"I-3"}}));
        QCOMPARE(import_counts(daemon.json({"import", fourth})), QString("0 1 3 0 1"));
        QCOMPARE(import_counts(daemon.json({"import", fourth, "--allow-repeated-rows"})), QString("1 0 3 0 0"));
    }

    void next_month_s_wages_are_paid() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        Line wage{"WAGE-7"};
        for (const char* date : {"2024-01-31", "2024-02-29", "2024-03-29"}) {
            wage.date = date;
            QCOMPARE(import_counts(daemon.json({"import", daemon.write("wages.csv", csv({wage}))})), QString("1 0 0 0 0"));
        }
        // This also holds if the program that writes the file never increments its message id.
        for (const char* date : {"2024-01-31", "2024-02-29"}) {
            auto one = order(1);
            one.execution_date = date;
            QCOMPARE(import_counts(daemon.json({"import", daemon.write("wages.xml", pain001_text({{one}}, {}))})), QString("1 0 0 0 0"));
        }
    }

    void an_order_that_was_removed_or_a_new_message_id_change_nothing() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        std::vector<workload::PaymentOrder> orders;
        for (int n = 1; n <= 4; ++n) orders.push_back(order(n));
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("all.xml", pain001_text({orders}, {}))})), QString("4 0 0 0 0"));
        orders.erase(orders.begin());
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("fewer.xml", pain001_text({orders}, {}))})), QString("0 0 3 0 0"));
        for (auto& one : orders) one.refs.message_id = "MSG-4712";
        orders.push_back(order(5));
        // The new order may correct the removed one.
        const QString anew = daemon.write("anew.xml", pain001_text({orders}, {}));
        QCOMPARE(import_counts(daemon.json({"import", anew})), QString("0 1 3 1 1"));
        QCOMPARE(import_counts(daemon.json({"import", anew, "--allow-duplicates"})), QString("1 0 3 0 0"));
    }

    void rows_with_new_instruction_ids_are_suspected_duplicates_until_allowed() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        std::vector<workload::PaymentOrder> orders{order(1), order(2)};
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("first.xml", pain001_text({orders}, {}))})), QString("2 0 0 0 0"));
        const qint64 paid = daemon.balance(shop);
        for (auto& one : orders) {
            one.refs.instruction_id = "NEW-" + one.refs.instruction_id;
            one.refs.message_id = "MSG-4712";
        }
        const QString again = daemon.write("again.xml", pain001_text({orders}, {})), report = daemon.file("status.xml");
        const Answer suspected = daemon.json({"import", again, "--output", report});
        QCOMPARE(import_counts(suspected), QString("0 2 0 2 1"));
        const auto line = suspected.json().value("results").toArray().at(0).toObject();
        QCOMPARE(line.value("outcome").toString(), QString("rejected"));
        QCOMPARE(line.value("code").toString(), QString("AM05"));
        QCOMPARE(line.value("earlier").toObject().value("file").toString(), QString("first.xml"));
        QFile status(report);
        QVERIFY(status.open(QIODevice::ReadOnly) && status.readAll().count("<Cd>AM05</Cd>") == 2);
        const Answer words = daemon.ctl({"import", again});
        QVERIFY2(words.code == 1 && words.out.contains("suspected duplicate") && words.out.contains("first.xml") &&
                     words.out.contains("--allow-duplicates"),
                 words.text());
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), paid, 30'000);

        const Answer allowed = daemon.json({"import", again, "--allow-duplicates"});
        QCOMPARE(import_counts(allowed), QString("2 0 0 0 0"));
        QVERIFY(allowed.json().value("results").toArray().at(0).toObject().value("remark").toString().contains("suspected duplicate"));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), paid + 1001 + 1002, 30'000);
        QCOMPARE(import_counts(daemon.json({"import", again, "--allow-duplicates"})), QString("0 0 2 0 0"));
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), paid + 1001 + 1002, 30'000);
    }

    // The file was copied by hand, and only the payment's text differs.
    void another_invoice_without_ids_is_not_taken_for_the_one_that_was_paid() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        auto one = order(1);
        one.refs.end_to_end_id = "NOTPROVIDED";
        one.refs.instruction_id.clear();
        std::string text = pain001_text({{one}}, {});
        const std::string before = "</CdtrAcct>";
        const auto with = [&](const std::string& words) {
            std::string file = text;
            return file.insert(file.find(before) + before.size(), "<RmtInf><Ustrd>" + words + "</Ustrd></RmtInf>");
        };
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("17.xml", with("Invoice 17"))})), QString("1 0 0 0 0"));
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("17.xml", with("Invoice 17"))})), QString("0 0 1 0 0"));
        const QString next = daemon.write("18.xml", with("Invoice 18"));  // with the message id of the first
        QCOMPARE(import_counts(daemon.json({"import", next})), QString("0 1 0 1 1"));
        QCOMPARE(import_counts(daemon.json({"import", next, "--allow-duplicates"})), QString("1 0 0 0 0"));
        QCOMPARE(import_counts(daemon.json({"import", next})), QString("0 0 1 0 0"));
    }

    void the_rule_holds_after_a_kill() {
        Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("first.csv", csv({{"W-1"}, {"W-2", other}}))})), QString("2 0 0 0 0"));
        daemon.kill();
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        QCOMPARE(import_counts(daemon.json({"import", daemon.write("second.csv", csv({{"W-3", other, "7.00"}, {"W-2", other}, {"W-1"}}))})),
                 QString("1 0 2 0 0"));
    }

    void two_variants_of_a_file_at_once_pay_once() {
        const Daemon daemon;
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const qint64 before = daemon.balance(shop);
        QList<Line> lines;
        for (int i = 1; i <= 100; ++i) lines.push_back({QString("W-%1").arg(i), shop, QString::number(i / 100.0, 'f', 2)});
        const QString one = daemon.write("one.csv", csv(lines));
        std::reverse(lines.begin(), lines.end());
        const QString two = daemon.write("two.csv", csv(lines));
        const auto first = daemon.begin({"import", one, "--json", "--in-flight", "4"}),
                   second = daemon.begin({"import", two, "--json", "--in-flight", "4"});
        QVERIFY(first->waitForFinished(60'000) && second->waitForFinished(60'000));
        qint64 committed = 0, duplicates = 0;
        for (const auto* process : {first.get(), second.get()}) {
            const auto json = QJsonDocument::fromJson(const_cast<QProcess*>(process)->readAllStandardOutput()).object();
            committed += json.value("committed").toInteger();
            duplicates += json.value("duplicates").toInteger();
            QCOMPARE(process->exitCode(), 0);
        }
        QCOMPARE(committed, 100);
        QCOMPARE(duplicates, 100);
        QTRY_COMPARE_WITH_TIMEOUT(daemon.balance(shop), before + 5050, 30'000);
    }
};

INDOUBT_TEST(DuplicatesTest);
#include "duplicates_test.moc"
