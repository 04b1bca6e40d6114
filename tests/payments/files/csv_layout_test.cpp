// SPDX-License-Identifier: GPL-3.0-or-later
// The same payment in the layouts that spreadsheets, banks, Windows and macOS write.
#include "base/prng.h"
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::remarks_of;
using tests::said;
using tests::to_iban;

namespace {

const std::string header_line = "end_to_end_id;debtor_account;creditor_account;amount;currency;creditor_name;reference;execution_date";
const std::string first_row = "V-1;" + from_iban + ";" + to_iban + ";120.00;EUR;Velo Atelier;Rechnung 17;2026-12-18";
const std::string second_row = "V-2;" + from_iban + ";" + to_iban + ";80.00;EUR;Velo Atelier;Rechnung 18;2026-12-18";
const std::string first_payment = from_iban + " > " + to_iban + " 120.00 EUR 2026-12-18 Velo Atelier: Rechnung 17";
const std::string both_payments = first_payment + "; " + from_iban + " > " + to_iban + " 80.00 EUR 2026-12-18 Velo Atelier: Rechnung 18";

std::string with(std::string text, const std::string& from, const std::string& to) {
    for (std::size_t at = text.find(from); at != text.npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
    return text;
}

std::string utf16(const std::string& text) {
    std::string out = "\xff\xfe";
    for (const char16_t c : QString::fromStdString(text).toStdU16String())
        (out += static_cast<char>(c & 0xff)) += static_cast<char>(c >> 8);
    return out;
}

}  // namespace

class CsvLayoutTest : public QObject {
    Q_OBJECT
  private slots:
    void each_way_of_saving_gives_the_same_payments_data() {
        QTest::addColumn<QByteArray>("bytes");
        const auto row = [](const char* name, const std::string& text) { QTest::newRow(name) << QByteArray::fromStdString(text); };
        const std::string text = header_line + "\n" + first_row + "\n" + second_row + "\n";
        const std::string empty = ";;;;;;;\n";
        row("as it is", text);
        row("Windows line ends", with(text, "\n", "\r\n"));
        row("old Mac line ends", with(text, "\n", "\r"));
        row("two kinds of line ends", header_line + "\r\n" + first_row + "\n" + second_row);
        row("a mark", "\xef\xbb\xbf" + text);
        row("commas", with(text, ";", ","));
        row("tabs", with(text, ";", "\t"));
        row("bars", with(text, ";", "|"));
        row("blanks behind commas", with(text, ";", ", "));
        row("Excel's Unicode text", utf16(with(with(text, ";", "\t"), "\n", "\r\n")));
        row("sep=", "sep=;\r\n" + text);
        row("sep= in quotes", "\"sep=;\"\n" + text);
        row("all in quotes", with(with("\"" + text + "\"", ";", "\";\""), "\n", "\"\n\"") + "\n");
        row("titles", "Zahlungsliste Dezember;;;;;;;\n" + empty + text);
        row("export details", "# Exported: 2026-12-17\n# Source: Lyon\n" + text);
        row("group names above", "Details;;;Values;;;;\n" + text);
        row("empty rows", header_line + "\n\n" + first_row + "\n" + empty + "   \n" + second_row + "\n" + empty + empty);
        row("trailing separators", with(text, "\n", ";\n"));
        row("capitals", with(text, header_line,
                             "End To End Id;Debtor Account;CREDITOR ACCOUNT;Amount;Currency;Creditor Name;Reference;Execution Date"));
        row("short rows", with(text, ";2026-12-18", "") + "");
        row("the header on each page", header_line + "\n" + first_row + "\n" + header_line + "\n" + second_row + "\n");
        row("a total", text + "Summe;;;200,00;;;;\n");
        row("a total of its own", text + empty + ";;;200.00;EUR;;;\n");
        row("totals of two groups",
            header_line + "\n" + first_row + "\nSubtotal;;;120.00\n" + second_row + "\nSubtotal;;;80.00\nTotal;;;200.00\n");
        row("a table drawn with signs", "| " + with(with(text, ";", " | "), "\n", " |\n| ") + "|\n");
        row("a line below the names", header_line + "\n---;---;---;---;---;---;---;---\n" + first_row + "\n" + second_row + "\n");
        row("units below the header", header_line + "\n;;;$;;;;\n" + first_row + "\n" + second_row + "\n");
        row("a currency filled down too far", text + ";;;;EUR;;;\n;;;;EUR;;;\n");
        row("code fences", "```csv\n" + text + "```\n");
        row("the end of a DOS file", text + "\x1a");
    }
    void each_way_of_saving_gives_the_same_payments() {
        QFETCH(QByteArray, bytes);
        std::string expected = both_payments;
        const bool is_short = QTest::currentDataTag() == QByteArray("short rows");
        if (is_short) expected = with(expected, " 2026-12-18", "");
        QCOMPARE(said(bytes.toStdString()), expected);
        const std::string remarks = remarks_of(bytes.toStdString());
        QVERIFY2(is_short ? remarks.starts_with("lines 2, 3: there are fewer fields")
                          : remarks.empty() || remarks.starts_with("skipped the title"),
                 remarks.c_str());
    }

    // A comma-separated file that a German Excel read as one column: lines that contain quotes are saved as one quoted cell.
    void lines_that_became_one_cell_are_read_again() {
        QCOMPARE(said(with(header_line, ";", ",") + "\n\"V-1," + from_iban + "," + to_iban +
                      ",120.00,EUR,\"\"Velo Atelier\"\",\"\"Rechnung, 17\"\",2026-12-18\"\n"),
                 from_iban + " > " + to_iban + " 120.00 EUR 2026-12-18 Velo Atelier: Rechnung, 17");
    }

    // As a Chinese keyboard types them.
    void full_width_commas_separate_fields_too() {
        const std::string paid = "1001000099990001234 > 6222000099990001234 5000.00 CNY 张伟";
        const std::string names = "付款账号，收款账号，收款户名，金额", row = "1001000099990001234，6222000099990001234，张伟，5000.00";
        QCOMPARE(said(names + "\n" + row + "\n"), paid);
        QCOMPARE(said(with(names, "，", "；") + "\n" + with(row, "，", "；") + "\n"), paid);
        QCOMPARE(said(with(names, "，", ",") + "\n" + row + "\n"), paid);
        QCOMPARE(said(names + "，用途\n" + row + "，\"工资，十二月\"\n"), paid + ": 工资，十二月");
        QCOMPARE(said("付款账号,收款账号,金额,用途\n1001000099990001234,6222000099990001234,5000.00,工资，十二月\n"),
                 std::string("1001000099990001234 > 6222000099990001234 5000.00 CNY: 工资，十二月"));
        QVERIFY(said("付款账号，收款账号，收款户名\n" + row + "\n").starts_with("line 1: the column amount is missing"));
    }

    void letters_come_in_several_encodings() {
        const std::string text = with(header_line + "\n" + first_row + "\n", "Velo Atelier", "M\xfcller & S\xf6hne");
        const auto in = [](const char* encoding) { return workload::Readings{.from = {}, .answers = {.encoding = encoding}}; };
        QVERIFY(said(text).starts_with("line 2: ") && said(text).contains("--encoding"));
        QCOMPARE(said(text, in("windows-1252")), with(first_payment, "Velo Atelier", "Müller & Söhne"));
        QCOMPARE(remarks_of(text, in("windows-1252")), std::string("the file is read as windows-1252"));
        QCOMPARE(said(with(header_line + "\n" + first_row + "\n", "Velo Atelier", "Zoe\u0308 Mu\u0308ller\u00a0AG")),
                 with(first_payment, "Velo Atelier", "Zoë Müller AG"));  // macOS, a web page
        QCOMPARE(said("\xb8\xb6\xbf\xee\xd5\xcb\xba\xc5,\xca\xd5\xbf\xee\xd5\xcb\xba\xc5,\xca\xd5\xbf\xee\xbb\xa7\xc3\xfb,"
                      "\xbd\xf0\xb6\xee\n1001000099990001234,6222000099990001234,\xd5\xc5\xce\xb0,5000.00\n",
                      in("gb18030")),
                 std::string("1001000099990001234 > 6222000099990001234 5000.00 CNY 张伟"));
    }

    void unused_input_is_reported() {
        QCOMPARE(remarks_of(header_line + ";department\n" + first_row + ";Workshop\n"), std::string("ignored column: \"department\""));
        QCOMPARE(said("debtor_account;creditor_account;total;name;due date;source;remarks\n" + from_iban + ";" + to_iban +
                      ";24,00;Velo;2026-12-18;web;checked\n"),
                 from_iban + " > " + to_iban + " 24.00 EUR 2026-12-18 Velo");
        QCOMPARE(said(header_line + ";Remarks\n" + first_row + ";checked\n"), first_payment);
        QCOMPARE(remarks_of(header_line + "\n" + first_row + "\n\nCreated on 17.12.2026;;;;;;;\n"),
                 std::string("skipped line 4, which is not a payment: \"Created on 17.12.2026\""));
    }

    void words_below_a_list_are_distinguished_from_accounts() {
        const std::string list = "IBAN;Betrag\n" + to_iban + ";24,00\n";
        const workload::Readings readings{from_iban, {}, {}};
        QCOMPARE(said(list + "Summe;24,00\n\nErstellt am 18.12.2026;\n", readings), from_iban + " > " + to_iban + " 24.00 EUR");
        QCOMPARE(said(list + "Summe;42,00\n", readings), std::string("line 3: Betrag: the total is 42.00 EUR, but the payments above it "
                                                                     "add up to 24.00 EUR; correct the list or delete this line"));
        QCOMPARE(said("Name;" + list.substr(0, 12) + "Velo;" + to_iban + ";24,00\nTotal: 24.00 EUR\n", readings),
                 from_iban + " > " + to_iban + " 24.00 EUR Velo");
        QCOMPARE(said(list + to_iban + ";\n", readings), std::string("line 3: Betrag: is empty"));
    }

    void a_bank_or_a_day_may_be_marked_as_missing() {
        for (const char* nothing : {"", "-", "NULL", "n/a", "nan"})
            QCOMPARE(said("IBAN;BIC;Amount;Date\n" + to_iban + ";" + nothing + ";24.00 EUR;" + nothing + "\n", {from_iban, {}, {}}),
                     from_iban + " > " + to_iban + " 24.00 EUR");
    }

    void a_row_is_never_skipped_silently() {
        const std::string text = header_line + "\n" + first_row + "\n";
        QCOMPARE(said(text + "V-2;" + from_iban + ";;80.00;EUR;Velo Atelier;;\n"), std::string("line 3: creditor_account: is empty"));
        QCOMPARE(said(text + "V-2;" + from_iban + ";" + to_iban + ";;EUR;Velo Atelier;;\n"), std::string("line 3: amount: is empty"));
        QCOMPARE(said(text + "V-2;" + from_iban.substr(0, 7)),
                 std::string("line 3: has 2 fields, the header has 8"));  // the rest was not downloaded
        QCOMPARE(said(text + "V-2"), std::string("line 3: has 1 field, the header has 8"));
        QCOMPARE(said(text + second_row + "\nTotal;;;250.00;;;;\n"),
                 std::string("line 4: amount: the total is 250.00 EUR, but the payments above it add up to 200.00 EUR; correct the list or "
                             "delete this line"));
        QCOMPARE(said(text + ";;;80.00;;;;\n"), std::string("line 3: amount: the total is 80.00 EUR, but the payments above it add up to "
                                                            "120.00 EUR; correct the list or delete this line"));
    }

    void an_account_is_the_same_in_every_spelling() {
        const auto paid = [](const std::string& account) { return said(header_line + "\n" + with(first_row, to_iban, account) + "\n"); };
        for (const char* written : {"LU47 9990 0000 0099 0002", "lu479990000000990002", "LU47-9990-0000-0099-0002",
                                    "LU47\u00a09990\u00a00000\u00a00099\u00a00002", "'LU479990000000990002",
                                    "\"=\"\"LU479990000000990002\"\"\"", "=\"LU479990000000990002\"", "IBAN LU47 9990 0000 0099 0002"})
            QCOMPARE(paid(written), first_payment);
        QCOMPARE(paid("6.22202E+18"), std::string("line 2: creditor_account: 6.22202E+18 was shortened by a spreadsheet; format the column "
                                                  "as text and export the file again"));
        for (const char* written : {"6,222,020,200,012,340,000", "12345678.0", "12345678,00", "12'345'678"})
            QVERIFY2(paid(written).find("formatted as an amount") != std::string::npos, written);
        QVERIFY(paid("12.34.56.789").starts_with(from_iban + " > 12.34.56.789 "));
        QVERIFY(paid("########").find("too narrow") != std::string::npos);
        const auto rounded = workload::read_csv(header_line + "\n" + with(first_row, to_iban, "6222020200012340000"), "list.csv");
        QVERIFY(rounded && rounded->orders.at(0).doubts.at(0).kind == base::DoubtKind::zeros);
    }

    void references_have_140_characters_and_more_in_every_script() {
        std::string months;
        for (int i = 0; i < 140; ++i) months += "月";
        for (const std::string& reference :
             {months, std::string("Für Gebäudereinigung Köln-Süd, Vergütung gemäß Übereinkunft, Rückfragen Büro Schäfer, Öffnungszeiten "
                                  "täglich, Schlüssel beim Wärter, Re-Nr 98761")})
            QCOMPARE(said(header_line + "\n" + with(first_row, "Rechnung 17", reference) + "\n"),
                     with(first_payment, "Rechnung 17", reference));
        QVERIFY(said(header_line + "\n" + with(first_row, "Rechnung 17", std::string(561, 'x')) + "\n")
                    .starts_with("line 2: reference: has 561 characters, at most 560"));
    }

    void the_payer_comes_from_the_file_or_from_the_importer() {
        const std::string list = "Name;IBAN;Betrag\nVelo Atelier;" + to_iban + ";24,00\n";
        const std::string paid = from_iban + " > " + to_iban + " 24.00 EUR Velo Atelier";
        QCOMPARE(said(list, {"de24 9000 0001 0000 9900 01", {}, {}}), paid);
        QCOMPARE(said("Auftraggeber-IBAN: " + from_iban + "\n\n" + list), paid);
        QVERIFY(remarks_of("Konto;" + from_iban + "\n\n" + list).starts_with("debtor account " + from_iban + " taken from line 1"));
        QVERIFY(said(header_line + "\n" + first_row + "\n", {to_iban, {}, {}}).find(", not " + to_iban) != std::string::npos);
        QCOMPARE(said(header_line + "\n" + first_row + "\n", {from_iban, {}, {}}), first_payment);
    }

    void mutated_lists_never_crash() {
        base::Prng prng(3);
        const std::string good = "Zahlungen Dezember;;;\nKonto: " + from_iban +
                                 ";;;\n\nEmpfänger;IBAN;Betrag (EUR);Datum\n\"Velo; \"\"A\"\"\";" + to_iban + ";1.234,56;18.12.2026\nJan;" +
                                 to_iban + ";80,00;3.1.2027\n;;;\nSumme;;1.314,56;\n";
        QVERIFY2(said(good).starts_with(from_iban), said(good).c_str());
        for (int round = 0; round < 5'000; ++round) {
            std::string text = good;
            for (std::size_t i = 0, many = 1 + prng.below(4); i < many; ++i) {
                const std::size_t at = prng.below(text.size());
                if (prng.chance(500))
                    text[at] = static_cast<char>(prng.below(256));
                else
                    text.insert(at, 1, "\",;\n\r.-0"[prng.below(8)]);
            }
            const auto file = workload::read_csv(text, "mutant.csv", nullptr, {from_iban, {}, {}});
            if (!file)
                QVERIFY2(file.error().message.starts_with("line "), file.error().message.c_str());
            else
                for (const auto& order : file->orders)
                    QVERIFY(order.amount.minor > 0 && !order.creditor.account.empty() && !order.debtor.account.empty());
        }
    }

    // A list without ids keeps its message id when it is saved in another format, so its payments are recognised by their keys.
    void a_list_without_ids_is_the_same_message_however_it_is_saved() {
        const auto read = [](const std::string& text) { return workload::read_csv(text, "list.csv", nullptr, {from_iban, {}, {}}); };
        const std::string list = "Name;IBAN;Betrag;Datum\nVelo Atelier;" + to_iban + ";1.024,00;18.12.2026\n";
        const auto first = read(list),
                   again = read("name,iban,amount,date\r\nVelo Atelier,LU47 9990 0000 0099 0002,1024.00,2026-12-18\r\n"),
                   other = read(with(list, "1.024", "1.025"));
        QVERIFY(first.ok() && again.ok() && other.ok());
        QCOMPARE(first->message_id, again->message_id);
        QVERIFY(first->message_id != other->message_id);
        QCOMPARE(first->orders[0].refs.end_to_end_id, std::string("NOTPROVIDED"));
        QCOMPARE(first->orders[0].refs.message_id, first->message_id);
    }

    // Otherwise a user who corrects the choice of date format would pay the list twice.
    void a_list_is_the_same_message_whichever_way_its_dates_are_read() {
        using Dates = workload::Readings::Dates;
        const std::string list = "Name;IBAN;Amount;Date\nVelo Atelier;" + to_iban + ";10.00;03/04/2027\n";
        const auto day_first = workload::read_csv(list, "list.csv", nullptr, {from_iban, Dates::day_first, {}}),
                   month_first = workload::read_csv(list, "list.csv", nullptr, {from_iban, Dates::month_first, {}});
        QVERIFY(day_first.ok() && month_first.ok());
        QCOMPARE(day_first->orders[0].execution_date, std::string("2027-04-03"));
        QCOMPARE(month_first->orders[0].execution_date, std::string("2027-03-04"));
        QCOMPARE(month_first->message_id, day_first->message_id);
    }
};

INDOUBT_TEST(CsvLayoutTest);
#include "csv_layout_test.moc"
