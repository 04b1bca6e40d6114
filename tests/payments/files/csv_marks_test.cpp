// SPDX-License-Identifier: GPL-3.0-or-later
// Rows that a list itself marks as cancelled, or as paid, are not paid.
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::to_iban;

namespace {

std::string withheld(const std::string& column, const std::string& mark) {
    const auto file = workload::read_csv("Name;IBAN;Amount;" + column + "\nVelo;" + to_iban + ";1.50 EUR;" + mark + "\n", "list.csv",
                                         nullptr, {from_iban, {}, {}});
    return file ? file->orders.at(0).withheld : file.error().message;
}

}  // namespace

class CsvMarksTest : public QObject {
    Q_OBJECT
  private slots:
    void a_row_that_is_marked_is_withheld_with_the_reason() {
        QCOMPARE(withheld("Status", "storniert"),
                 std::string("column \"Status\" contains \"storniert\"; clear the cell to import this payment"));
        for (const char* mark :
             {"Cancelled", "CANCELED", "void", "Storno", "storniert 12.12.2026", "ungültig", "annulé", "Annulée", "anulado", "annullato",
              "geannuleerd", "cancelado", "作废", "已取消", "on hold", "bezahlt", "paid", "已支付"})
            QVERIFY2(!withheld("Status", mark).empty(), mark);
        QVERIFY(!withheld("Verwendungszweck", "storniert").empty());
        QVERIFY(!withheld("Storniert", "x").empty());
        QVERIFY(!withheld("作废", "是").empty());
    }

    void a_date_of_payment_marks_a_row() {
        for (const char* column :
             {"Date paid", "Paid on", "paid_at", "PaidDate", "Date paid (DD.MM.YYYY)", "Bezahlt am", "Überwiesen am", "Payé le",
              "Pagado el", "Pagato il", "Betaald op", "Pago em", "实际付款日期", "Cancelled on", "Storniert am"}) {
            QVERIFY2(withheld(column, "16.11.2026").starts_with("column"), column);
            for (const char* nothing : {"", "-", "n/a", "not yet"}) QCOMPARE(withheld(column, nothing), std::string());
        }
        for (const char* column : {"Payment date", "Due date", "To be paid on", "Zahlen am", "Last paid", "Paid until", "Date de paye"})
            QCOMPARE(withheld(column, "16.11.2026"), std::string());
        QVERIFY(withheld("Amount paid", "1.50").starts_with("column"));
        QVERIFY(withheld("Already paid (Y/N)", "Y").starts_with("column"));
        QVERIFY(withheld("Notes", "paid 16.11.2026").starts_with("column"));
        QCOMPARE(withheld("Bezahlt am", "offen") + withheld("Notes", "Paid leave"), std::string());
    }

    void a_column_may_say_more_than_paid() {
        for (const char* column : {"Date paid DD/MM/YYYY", "Invoice paid on", "Date invoice paid", "Payment made", "Payment sent",
                                   "Zahlung erfolgt am", "Date payée", "Date paid to supplier", "Virement effectué le", "Date (paid)"}) {
            QVERIFY2(withheld(column, "16.11.2026").starts_with("column"), column);
            QVERIFY2(withheld(column, "").empty(), column);
        }
        for (const char* column : {"Paid Y/N", "Paid (Y/N)", "Invoice paid Y/N", "Paid yes/no", "Bezahlt J/N", "Payment made",
                                   "Paid by card", "Payé", "是否已付款"}) {
            for (const char* yes : {"Y", "yes, by Anna", "✓"}) QVERIFY2(withheld(column, yes).starts_with("column"), column);
            QVERIFY2(withheld(column, "N").empty(), column);
        }
        for (const char* column : {"To be paid", "Not paid", "No pagado", "Paid leave", "Paid monthly", "VAT paid", "Payee verified"})
            QVERIFY2(withheld(column, "yes").empty(), column);
        for (const char* column : {"Paid through", "Bezahlt bis", "Date last paid", "Deposit paid on", "Invoice sent",
                                   "Payment reminder sent", "Payment to be made"})
            QVERIFY2(withheld(column, "16.11.2026").empty(), column);
        QVERIFY(withheld("Supplier paid on", "46374").starts_with("column"));
        QVERIFY(withheld("Cleared", "16.11.2026").starts_with("column"));
        for (const char* status : {"Done", "partly paid"}) QVERIFY2(withheld("Status", status).starts_with("column"), status);
        QCOMPARE(withheld("Cleared", "yes") + withheld("Approval", "Done"), std::string());
        QCOMPARE(withheld("Paid YTD", "46374.50") + withheld("Paid invoice no.", "4711"), std::string());
    }

    void a_mark_may_say_more() {
        for (const char* mark :
             {"storniert am 12.12.2026", "Cancelled by Anna", "bezahlt am 12. Dez.", "paid in cash", "on hold until January",
              "已取消（退货）", "Anna: do not pay", "Bitte nicht überweisen!", "ne pas payer", "请勿付款"})
            QVERIFY2(!withheld("Status", mark).empty(), mark);
        QVERIFY(!withheld("Verwendungszweck", "Invoice 17 - DON'T PAY").empty());
        for (const char* mark : {"not cancelled", "nicht bezahlt", "not paid yet", "未付款", "已付定金"})
            QCOMPARE(withheld("Status", mark), std::string());
    }

    void a_column_that_marks_a_row_is_used() {
        const std::string list = "IBAN;Amount;Status;Team\n" + to_iban + ";1.50 EUR;";
        const workload::Readings readings{from_iban, {}, {}};
        QCOMPARE(tests::remarks_of(list + "void;A\n", readings), std::string("ignored column: \"Team\""));
        QCOMPARE(tests::remarks_of(list + "open;A\n", readings), std::string("ignored columns: \"Status\", \"Team\""));
    }

    void any_other_row_is_paid() {
        for (const char* mark : {"", "open", "offen", "freigegeben", "approved", "pending", "OK", "neu", "待支付", "未支付"})
            QCOMPARE(withheld("Status", mark), std::string());
        for (const char* mark : {"", "no", "Nein", "0", "0,00", "-", "否", "FALSE"}) QCOMPARE(withheld("Storniert", mark), std::string());
        QCOMPARE(withheld("Verwendungszweck", "Storno"), std::string());  // a refund
        QCOMPARE(withheld("Verwendungszweck", "Cancelled flight LH 17"), std::string());
    }

    void a_total_may_count_them_or_not() {
        const std::string list = "IBAN;Amount;Status\n" + to_iban + ";1.50;\n" + to_iban + ";2.50;cancelled\n";
        for (const char* total : {"Total;4.00;\n", "Total;1.50;\n", "Payments: 2;;\n", "Payments: 1;;\n"})
            QVERIFY2(workload::read_csv(list + total, "list.csv", nullptr, {from_iban, {}, {}}).ok(), total);
        QVERIFY(!workload::read_csv(list + "Total;2.50;\n", "list.csv", nullptr, {from_iban, {}, {}}).ok());
    }
};

INDOUBT_TEST(CsvMarksTest);
#include "csv_marks_test.moc"
