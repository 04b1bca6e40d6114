// SPDX-License-Identifier: GPL-3.0-or-later
// Header lines as banks and accounting programs of several countries write them.
#include "payments/files/csv_names.h"

#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::said;
using tests::to_iban;
using workload::column_named;

class CsvNamesTest : public QObject {
    Q_OBJECT
  private slots:
    void names_say_what_a_column_is_data() {
        QTest::addColumn<QString>("names");
        QTest::addColumn<int>("column");
        QTest::newRow("payer's account") << "debtor_account|Debtor Account|DEBTOR-ACCOUNT|debtorAccount|Payer IBAN|Ordering account|Debit "
                                            "account number|From account|Auftraggeber-IBAN|Auftraggeberkonto|"
                                            "Belastungskonto|IBAN des Auftraggebers|Von Konto|Compte à débiter|IBAN du donneur "
                                            "d'ordre|Compte émetteur|Cuenta ordenante|Cuenta de cargo|IBAN ordinante|"
                                            "Conto di addebito|IBAN opdrachtgever|Van rekening|Conta do ordenante|Conta a "
                                            "debitar|付款账号|付款人账号|付款帐号|付款賬號|转出账户|*付款账号"
                                         << int(workload::debtor_account);
        QTest::newRow("payee's account") << "creditor_account|IBAN|Account|Account No.|Beneficiary IBAN|Beneficiary's account number|Payee "
                                            "account|To account|Kontonummer|Konto-Nr.|Ktonr|Empfänger-IBAN|Empfaenger IBAN|"
                                            "EMPFÄNGERKONTO|IBAN des Zahlungsempfängers|Bankverbindung|Compte|IBAN bénéficiaire|Compte du "
                                            "beneficiaire|Numéro de compte|Cuenta|N.º de cuenta|Cuenta del beneficiario|"
                                            "IBAN beneficiario|Conto|Numero di conto|Rekeningnummer|IBAN begunstigde|Tegenrekening|Naar "
                                            "rekening|Conta|NIB|Conta de destino|收款账号|收款人账号|收款银行账号|"
                                            "账号|银行卡号|收款账号（必填）|收款方支付宝账号|IBAN du tiers"
                                         << int(workload::creditor_account);
        QTest::newRow("amount")
            << "amount|Payment amount|Amount (EUR)|Amount EUR|amount_eur|Betrag|Betrag in "
               "€|Überweisungsbetrag|Zahlbetrag|BETRAG|Montant|Montant en euros|Importe|Importe (€)|Importo|"
               "Bedrag|Valor|Montante|金额|转账金额|金额（元）|付款金额|EUR|Value|实发工资|Zu zahlen|Auszahlung|Restbetrag|"
               "Amount payable|Balance due|Net à payer|Importo da pagare|Te betalen|实付金额|Pendiente|Restant dû|Bedrag incl. btw|Betr.in "
               "TW|本次付款金额|打款金额(元)|金额（必填，单位：元）"
            << int(workload::amount);
        QTest::newRow("currency")
            << "currency|Ccy|Currency code|Währung|Waehrung|Wahrung|Devise|Monnaie|Moneda|Divisa|Valuta|Munteenheid|Moeda|币种|货币"
            << int(workload::currency);
        QTest::newRow("payee's name") << "creditor_name|Name|Beneficiary|Beneficiary name|Payee|Recipient|Supplier name|Account "
                                         "holder|Empfänger|Name des Empfängers|Kontoinhaber|"
                                         "Begünstigter|Beguenstigter|Nom|Bénéficiaire|Nom du bénéficiaire|Raison "
                                         "sociale|Beneficiario|Nombre del beneficiario|Titular|Intestatario|"
                                         "Ragione sociale|Naam|Naam begunstigde|Begunstigde|Nome do "
                                         "beneficiário|Beneficiário|收款户名|收款人姓名|户名|姓名|收款账号名称"
                                      << int(workload::creditor_name);
        QTest::newRow("reference") << "reference|Payment reference|Remittance information|Details|Description|Purpose|Invoice "
                                      "number|Verwendungszweck|Verwendungszweck 2|Betreff|Rechnungsnummer|Rechnungsnr.|"
                                      "Motif|Libellé|Référence|Communication|Concepto|Referencia|Causale|Descrizione|Omschrijving|"
                                      "Betalingskenmerk|Mededeling|Descrição|用途|摘要|附言|"
                                      "汇款用途|备注"
                                   << int(workload::reference);
        QTest::newRow("day")
            << "execution_date|Execution date|Payment date|Value date|Due date|Date|Date "
               "(DD/MM/YYYY)|Datum|Ausführungsdatum|Ausfuehrungstag|Fälligkeit|Fällig am|Zahltag|"
               "Date d'exécution|Date de paiement|Échéance|Fecha|Fecha de ejecución|Fecha valor|Vencimiento|Data|Data di "
               "esecuzione|Data valuta|Scadenza|"
               "Uitvoeringsdatum|Betaaldatum|Data de execução|Data de "
               "pagamento|执行日期|付款日期|日期|Uitvoerdatum|Durchführungsdatum|Zahlungsziel|Zahlbar bis|发放日期|到期日|"
               "Release date|Fälligkeitstermin der Rate|Settlement date|Scheduled date|Planned payment date|Payment run date|"
               "Zahllaufdatum|Zahlung am|Geplant für|Auszufuehren am|Date prévue|À payer le|Date limite de paiement|Fecha "
               "prevista de pago|Pagar el|Data prevista|Da pagare il|Scadenza rata|Te betalen op|Geplande datum|Pagar em|Data "
               "de agendamento|付款日|预计付款日期"
            << int(workload::execution_date);
        QTest::newRow("bank") << "creditor_bic|BIC|SWIFT|BIC/SWIFT|SWIFT code|BIC (SWIFT-Code)|BIC Empfänger|Beneficiary BIC"
                              << int(workload::creditor_bic);
        QTest::newRow("end-to-end id") << "end_to_end_id|End-to-End ID|EndToEndId|End-to-End-Referenz|Kundenreferenz|Référence de bout en "
                                          "bout|Transaction ID|Payment ID|ID"
                                       << int(workload::end_to_end_id);
        QTest::newRow("nothing") << "Department|Street|PLZ|Email|Bank|Bank name|Beneficiary bank|开户行|收款行名称|No.|Nr.|序号|Invoice "
                                    "date|Rechnungsdatum|VAT amount|MwSt|Skonto|Employee ID|"
                                    "Lieferantennummer|金额(万元)|Amount ('000)|Betrag (in 1000)|Amount (¥)|Amount in thousands|Betrag "
                                    "TEUR|Geburtsdatum|Hire date|Order date|入职日期|Leistungsdatum|Order "
                                    "date|Release|Planned|Rate|12.50|DE24900000010000990001|"
                                 << int(workload::no_column);
    }
    void names_say_what_a_column_is() {
        QFETCH(QString, names);
        QFETCH(int, column);
        for (const QString& name : names.split('|')) {
            const int found = column_named(name.toStdString()).column;
            QVERIFY2(found == column, qPrintable(name + " is column " + QString::number(found)));
        }
    }

    void lists_of_banks_in_eight_languages_are_read_data() {
        QTest::addColumn<QString>("header");
        QTest::newRow("English") << "Beneficiary name;Beneficiary IBAN;BIC;Amount;Currency;Payment details";
        QTest::newRow("German") << "Empfänger;IBAN;BIC;Betrag;Währung;Verwendungszweck";
        QTest::newRow("German without umlauts") << "EMPFAENGER;IBAN;BIC;BETRAG;WAEHRUNG;VERWENDUNGSZWECK";
        QTest::newRow("French") << "Nom du bénéficiaire;IBAN;BIC;Montant;Devise;Motif";
        QTest::newRow("Spanish") << "Beneficiario;Cuenta IBAN;BIC;Importe;Divisa;Concepto";
        QTest::newRow("Italian") << "Ragione sociale;IBAN;BIC;Importo;Valuta;Causale";
        QTest::newRow("Dutch") << "Naam begunstigde;Rekeningnummer;BIC;Bedrag;Valuta;Omschrijving";
        QTest::newRow("Portuguese") << "Nome do beneficiário;IBAN;BIC;Montante;Moeda;Descritivo";
        QTest::newRow("Chinese") << "收款户名;收款账号;SWIFT;金额;币种;用途";
    }
    void lists_of_banks_in_eight_languages_are_read() {
        QFETCH(QString, header);
        workload::Readings readings;
        readings.from = "DE24 9000 0001 0000 9900 01";
        const std::string text = header.toStdString() + "\nVelo Atelier;" + to_iban + ";BLACLUL0XXX;1.234,56;EUR;Rechnung 17\n";
        QCOMPARE(said(text, readings), from_iban + " > " + to_iban + " 1234.56 EUR Velo Atelier: Rechnung 17");
        workload::FileRefusal refusal;
        const std::string why = said(text, {}, &refusal);
        QVERIFY2(why.starts_with("line 1: the file has no debtor_account column") && why.find("--from") != why.npos, why.c_str());
        QVERIFY(refusal.question && refusal.question->about == workload::Question::About::payer);
    }

    void columns_that_mean_the_same_are_distinguished_or_named() {
        const std::string row = "\n" + from_iban + ";" + to_iban + ";1,50;2,50\n";
        QCOMPARE(said("Auftraggeberkonto;IBAN;Betrag;Zahlbetrag" + row),
                 std::string("line 1: the columns \"Betrag\" and \"Zahlbetrag\" could both be the amount; delete one, or rename the "
                             "correct one to amount; otherwise, map the columns with --map"));
        QCOMPARE(said("Auftraggeberkonto;IBAN;Rechnungsbetrag;Zahlbetrag" + row), from_iban + " > " + to_iban + " 2.50 EUR");
        QCOMPARE(said("Auftraggeberkonto;IBAN;Betrag;Betrag" + row),
                 std::string("line 1: duplicate column Betrag; otherwise, map the columns with --map"));
        QVERIFY(said("Lieferantenkonto;Bankkonto;Betrag\n70012;" + to_iban + ";1,50\n").find("could both be the creditor's account") !=
                std::string::npos);
        QCOMPARE(said("Konto;IBAN;Betrag\n70012;" + to_iban + ";1,50\n", {from_iban, {}, {}}),
                 from_iban + " > " + to_iban + " 1.50 EUR");  // a bookkeeper's account
    }

    // A plain "Date" column beside it is the invoice date.
    void the_due_date_takes_precedence_over_another_date() {
        for (const char* names : {"Datum;Fälligkeit", "Date;Due date", "Datum;Valuta", "Fecha;Fecha de vencimiento"})
            QCOMPARE(said(std::string("IBAN;Betrag;") + names + "\n" + to_iban + ";1,50;01.12.2026;28.01.2027\n", {from_iban, {}, {}}),
                     from_iban + " > " + to_iban + " 1.50 EUR 2027-01-28");
    }

    void row_numbers_are_not_payment_ids() {
        const auto first_id = [](const std::string& first, const std::string& second) {
            const auto file =
                workload::read_csv("ID;IBAN;Betrag\n" + first + ";" + to_iban + ";1,50\n" + second + ";" + to_iban + ";2,50\n", "list.csv",
                                   nullptr, {from_iban, {}, {}});
            return file ? file->orders[0].refs.end_to_end_id : file.error().message.english();
        };
        QCOMPARE(first_id("1", "2"), std::string("NOTPROVIDED"));
        QCOMPARE(first_id("1", "4711"), std::string("1"));
    }

    void a_second_amount_column_must_agree() {
        const workload::Readings readings{from_iban, {}, {}};
        const std::string row = "\n" + to_iban + ";100,00;";
        QCOMPARE(said("IBAN;Betrag;Offener Betrag" + row + "40,00\n", readings),
                 std::string("line 2: Betrag: is 100,00, but \"Offener Betrag\" is 40,00; delete the column that should not be paid; "
                             "otherwise, map the columns with --map"));
        QVERIFY(said("IBAN;Amount;Total" + row + "119,00\n", readings).starts_with("line 2: Amount: is 100,00"));
        QCOMPARE(said("IBAN;Betrag;Gesamt" + row + "100\n", readings), from_iban + " > " + to_iban + " 100.00 EUR");
        QCOMPARE(said("IBAN;Lohn;Auszahlungsbetrag" + row + "80,00\n", readings), from_iban + " > " + to_iban + " 80.00 EUR");
    }

    void names_and_purposes_in_several_columns_are_one_text() {
        QCOMPARE(said("Auftraggeberkonto;Vorname;Name;IBAN;Betrag;Verwendungszweck 1;Verwendungszweck 2\n" + from_iban + ";Mara;Lindholm;" +
                      to_iban + ";1,50;Lohn;Dezember\n"),
                 from_iban + " > " + to_iban + " 1.50 EUR Mara Lindholm: Lohn Dezember");
    }

    void a_reference_is_joined_from_parts_in_any_columns() {
        QCOMPARE(said("IBAN;Montant;Motif;Référence\n" + to_iban + ";1,50;Loyer;F-17\n", {from_iban, {}, {}}),
                 from_iban + " > " + to_iban + " 1.50 EUR: Loyer F-17");
    }

    void booked_transactions_are_not_paid() {
        const std::string why = said("Buchungstag;Verwendungszweck;IBAN;Betrag\n18.12.2026;Miete;" + to_iban + ";500,00\n");
        QVERIFY2(why.find("\"Buchungstag\" indicates an account statement") != why.npos, why.c_str());
    }

    void banks_are_known_by_their_numbers_where_accounts_are_no_ibans() {
        const auto read = workload::read_csv("Payee;Account number;Routing number;Amount\nAnn Able;000123456789;021000021;$100.00\n",
                                             "us.csv", nullptr, {from_iban, {}, {}});
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().message.c_str());
        QCOMPARE(read->orders[0].creditor.bic, std::string("USABA021000021"));
        QCOMPARE(read->orders[0].creditor.account, std::string("000123456789"));
    }
};

INDOUBT_TEST(CsvNamesTest);
#include "csv_names_test.moc"
