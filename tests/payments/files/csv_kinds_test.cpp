// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and rows that are not credit transfers are never paid as transfers.
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;

class CsvKindsTest : public QObject {
    Q_OBJECT
    static std::string list_with(const std::string& column, const std::string& cell) {
        return "Name;IBAN;Amount;" + column + "\nVelo;" + tests::to_iban + ";1.50 EUR;" + cell + "\n";
    }
    static QString file_error(const std::string& text) {
        const auto file = workload::read_csv(text, "list.csv", nullptr, {tests::from_iban, {}, {}});
        return file ? QString() : QString::fromStdString(file.error().message);
    }
    static QString row_error(const std::string& column, const std::string& cell) {
        const auto file = workload::read_csv(list_with(column, cell), "list.csv", nullptr, {tests::from_iban, {}, {}});
        return QString::fromStdString(file ? file->orders.at(0).withheld : "file: " + file.error().message);
    }

  private slots:
    void a_list_of_direct_debits_is_rejected() {
        for (const char* column : {"Mandate ID", "mandate_date", "MndtId", "Mandatsreferenz", "Gläubiger-ID", "Sequence type",
                                   "Collection date", "Référence du mandat", "Machtigingskenmerk", "Reference (mandate)"}) {
            const QString error = file_error(list_with(column, "M-17"));
            QVERIFY2(error.contains("direct debits") && error.contains(QString::fromUtf8(column)), column);
        }
        QVERIFY(file_error("SEPA-Lastschriften Januar\n" + list_with("Team", "A")).contains("direct debits"));
        QVERIFY(file_error("Zahlungspflichtiger;IBAN;Betrag\nVelo;" + tests::to_iban + ";1,50 EUR\n").contains("direct debits"));
        for (const char* column : {"Mandant", "Team (mandatory)"}) QCOMPARE(file_error(list_with(column, "7")), QString());
    }

    void a_row_of_another_type_is_withheld() {
        for (const char* type : {"card-authorise", "refund", "return", "Direct debit", "DD", "cheque", "cash", "credit card", "17"})
            QVERIFY2(row_error("type", type).startsWith(QString("column \"type\" contains \"%1\"").arg(type)), type);
        for (const char* column : {"Payment method", "Transaction Type", "payment_type", "Zahlungsart", "Mode de paiement", "付款方式"})
            QVERIFY2(row_error(column, "cheque").contains("only credit transfers can be imported"), column);
        QVERIFY(row_error("Handling", "SEPA-Lastschrift").contains("only credit transfers can be imported"));
    }

    void a_type_column_that_says_transfer_changes_nothing() {
        for (const char* type : {"", "transfer", "Transfer", "SEPA Credit Transfer", "TRF", "Überweisung", "virement", "转账"})
            QCOMPARE(row_error("Type", type), QString());
        QCOMPARE(tests::remarks_of(list_with("Type", "transfer"), {tests::from_iban, {}, {}}), std::string());
    }
};

INDOUBT_TEST(CsvKindsTest);
#include "csv_kinds_test.moc"
