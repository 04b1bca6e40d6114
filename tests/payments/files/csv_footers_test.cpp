// SPDX-License-Identifier: GPL-3.0-or-later
// Totals, counts, signatures and notes below a list are distinguished from payments, and totals and counts are verified.
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::to_iban;

namespace {

const std::string footer_list = "Name;IBAN;Betrag (EUR)\nVelo Atelier;" + to_iban + ";1,50\nAnna Schmidt;" + to_iban + ";2,50\n";

// The number of payments and the remarks on the other rows, or the reason why the file was rejected.
std::string read_with(const std::string& below, const std::string& list = footer_list) {
    const auto file = workload::read_csv(list + below + "\n", "list.csv", nullptr, {from_iban, {}, {}});
    return file ? std::to_string(file->orders.size()) + " " + tests::joined(file->remarks) : file.error().message.english();
}

}  // namespace

class CsvFootersTest : public QObject {
    Q_OBJECT
  private slots:
    void a_footer_row_is_skipped_with_a_remark_data() {
        QTest::addColumn<QString>("rows");
        QTest::newRow("English")
            << "2 payments;;4.00|Number of payments: 2|Transactions: 2;;|Page 1 of 1|Created by Anna Schmidt|Signature: "
               "______|Approved:;Jan Meier;|Note: paid from the main account|* with the bonus of December";
        QTest::newRow("German")
            << "2 Zahlungen;;4,00|Anzahl;;2|Anzahl;2;|Gesamtanzahl Überweisungen: 2|Datensätze: 2|Seite 1 von 1|Erstellt am "
               "18.12.2026|Erstellt von: Anna Schmidt|Unterschrift|Datum, Unterschrift:|Hinweis: bitte bis Freitag|Zwischensumme "
               "Werkstatt;;4,00";
        QTest::newRow("French") << "Nombre de virements : 2|2 virements;;4,00|Page 1 sur 1|Établi par Anna Schmidt|Signature";
        QTest::newRow("Spanish") << "Número de pagos: 2|2 transferencias;;4,00|Página 1 de 1|Firmado: Anna|Nota: urgente";
        QTest::newRow("Italian") << "Numero di bonifici: 2|2 pagamenti;;4,00|Pagina 1 di 1|Approvato da Anna";
        QTest::newRow("Dutch") << "Aantal betalingen: 2|2 betalingen;;4,00|Pagina 1 van 1|Handtekening:";
        QTest::newRow("Portuguese") << "Número de pagamentos: 2|2 transferências;;4,00|Página 1 de 1|Assinatura:";
        QTest::newRow("Chinese") << "合计人数：1|合计人数：2|共2笔|笔数;;2|共2笔;;4.00|第1页 共1页|制表人：张三|审核：;李四;|备注：年终奖";
    }
    void a_footer_row_is_skipped_with_a_remark() {
        QFETCH(QString, rows);
        for (const QString& row : rows.split('|')) {
            const std::string said = read_with(row.toStdString());
            QVERIFY2(said.starts_with("2 skipped line 4, which is not a payment: \""), (row.toStdString() + " -> " + said).c_str());
        }
    }

    void a_correct_total_causes_no_remark() {
        for (const char* row :
             {"Summe;;4,00", "Total;;4.00 EUR", "Summe Dezember 2026;;4,00", "Total;2;4,00", "Total: 4.00 EUR", "Total records: 2",
              ";;4,00", "Total amount (2 payments);;4,00", "合计;;4.00", "总金额;;4.00", "Übertrag;;4,00"})
            QCOMPARE(std::string(row) + " " + read_with(row), std::string(row) + " 2 ");
    }

    void a_wrong_count_or_total_is_reported() {
        const std::string correct = "; correct the list or delete this line";
        QCOMPARE(read_with("3 Zahlungen;;4,00"), "line 4: \"3 Zahlungen 4,00\" does not match the 2 payments above it" + correct);
        QCOMPARE(read_with("2 Zahlungen;;5,00"),
                 "line 4: Betrag (EUR): the total is 5.00 EUR, but the payments above it add up to 4.00 EUR" + correct);
        for (const char* row : {"Anzahl;;3", "合计人数：3", "Number of payments: 1", "共3笔"})
            QVERIFY2(read_with(row).find("does not match the 2 payments above it") != std::string::npos, read_with(row).c_str());
        QVERIFY(read_with("Total: 5.00 EUR").starts_with("line 4: Betrag (EUR): the total is 5.00 EUR"));
        workload::FileRefusal refusal;
        QVERIFY(!workload::read_csv(footer_list + "Anzahl;;3\n", "list.csv", &refusal, {from_iban, {}, {}}));
        QCOMPARE(refusal.code, std::string("AM18"));
    }

    void a_payment_is_never_taken_for_a_footer() {
        QCOMPARE(read_with("Jan Meier;;4,00"), std::string("line 4: IBAN: is empty"));
        QCOMPARE(read_with("Total Energies;;4,00"), std::string("line 4: IBAN: is empty"));
        QCOMPARE(read_with("Suma Capital;;3,00"), std::string("line 4: IBAN: is empty"));
        QCOMPARE(read_with("Suma Capital;;2"), std::string("line 4: IBAN: is empty"));
        QCOMPARE(read_with("Suma Capital;;1,50", footer_list.substr(0, footer_list.find("Anna"))), std::string("line 3: IBAN: is empty"));
        QCOMPARE(read_with("Total;;about 4"), std::string("line 4: IBAN: is empty"));
        QCOMPARE(read_with("Jan Meier;;"),
                 std::string("line 4: has neither an account nor an amount; delete the line if it is not a payment"));
        QCOMPARE(read_with("Total;" + to_iban + ";"), std::string("line 4: Betrag (EUR): is empty"));
        QCOMPARE(read_with("Summe;" + to_iban + ";1,50"), std::string("3 "));
        // Words and numbers alone, and an account.
        QCOMPARE(read_with("4711;1,50;Zahlung 3", "Konto;Betrag (EUR);Verwendungszweck\n" + to_iban + ";1,50;Zahlung 1\n"),
                 std::string("2 "));
        QCOMPARE(read_with("Zahlung 1;;1,50", "Verwendungszweck;IBAN;Betrag\nZahlung 1;" + to_iban + ";1,50\n"),
                 std::string("line 3: IBAN: is empty"));
    }

    void footers_are_recognised_when_the_first_column_is_the_account() {
        const std::string list = "IBAN;Name;Betrag\n" + to_iban + ";Velo Atelier;4,00\n";
        for (const char* row : {"1 Zahlung;;4,00", "Anzahl: 1;;", "Unterschrift: Anna Schmidt;;", "Seite 1 von 1;;"})
            QVERIFY2(read_with(row, list).starts_with("1 skipped line 3, which is not a payment"), read_with(row, list).c_str());
    }
};

INDOUBT_TEST(CsvFootersTest);
#include "csv_footers_test.moc"
