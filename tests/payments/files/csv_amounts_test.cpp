// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/csv_amounts.h"

#include "base/prng.h"
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::from_iban;
using tests::to_iban;
using workload::read_amount;
using workload::Readings;

namespace {

std::string with_amounts(const std::vector<std::string>& amounts, const std::string& code = "EUR", const std::string& name = "amount") {
    std::string text = "debtor_account\tcreditor_account\tcurrency\t" + name + "\n";
    for (const std::string& amount : amounts) text += from_iban + "\t" + to_iban + "\t" + code + "\t" + amount + "\n";
    return text;
}

std::string amounts_of(const std::string& text, const Readings& readings = {}, workload::FileRefusal* refusal = nullptr) {
    const auto file = workload::read_csv(text, "amounts.csv", refusal, readings);
    if (!file) return file.error().message;
    std::string all;
    for (const auto& order : file->orders) all += (all.empty() ? "" : ", ") + base::text(order.amount);
    return all;
}

}  // namespace

class CsvAmountsTest : public QObject {
    Q_OBJECT
  private slots:
    void spellings_of_one_amount_are_that_amount() {
        for (const char* written : {"1234.56", "1234,56", "1,234.56", "1.234,56", "1 234,56", "1\u00a0234,56", "1\u202f234,56", "1'234.56",
                                    "1’234.56", "+1234.56", "EUR 1.234,56", "1.234,56 EUR", "1234,56 €", "€1,234.56", "1,234.56 eur",
                                    "１２３４．５６", "'1234.56", "=\"1234.56\"", " 1234.56 "}) {
            const auto read = read_amount(written, false);
            QVERIFY2(read.fault.empty() && !read.is_open() && read.either() == "1234.56",
                     (std::string(written) + " is " + read.point + " or " + read.comma + read.fault).c_str());
        }
        const auto value = [](const char* written) {
            return read_amount(written, true).either() + " " + read_amount(written, true).currency.code();
        };
        QCOMPARE(value("1.23456E+03"), std::string("1234.56 "));
        QCOMPARE(value("8.000E+01"), std::string("80.00 "));
        QCOMPARE(value("12,34,567.00"), std::string("1234567.00 "));
        QCOMPARE(value("1.234.567"), std::string("1234567 "));
        QCOMPARE(value("120,-"), std::string("120 "));
        QCOMPARE(value("1.234,-"), std::string("1234 "));
        QCOMPARE(value("500 港幣"), std::string("500 HKD"));
        QCOMPARE(value("CHF 120.–"), std::string("120 CHF"));
        QCOMPARE(value(".50"), std::string("0.50 "));
        QCOMPARE(value("€.50"), std::string("0.50 EUR"));
        QCOMPARE(value("5,000.00元"), std::string("5000.00 CNY"));
        QCOMPARE(value("￥5000.00"), std::string("5000.00 CNY"));
        QCOMPARE(value("US$ 12.50"), std::string("12.50 USD"));
    }

    void an_invalid_amount_is_rejected_with_its_reason() {
        const auto why = [](const char* written) { return QString::fromStdString(read_amount(written, false).fault); };
        for (const char* written : {"-120.00", "120.00-", "120,00 -", "(120.00)", "\u2212120.00", "-120,00 €"})
            QVERIFY2(why(written).contains("is negative"), written);
        for (const char* written : {"1.23457E+08", "1,23457E+08"}) QVERIFY2(why(written).contains("shortened"), written);
        for (const char* written : {"#####", "#REF!", "#DIV/0!"}) QVERIFY2(why(written).contains("too narrow"), written);
        for (const char* written :
             {"", "n/a", "NaN", "about 120", "12.34.56", "1,23,4.00", "1.2345,67", "12 34", "5万元", "120 EUR USD", "1e3"})
            QVERIFY2(!why(written).isEmpty(), written);
        QVERIFY(why("Fr.50").contains("put a space"));
        QVERIFY(why("¥500").contains("does not identify a single currency"));  // yen or yuan
    }

    // In 1.234, the point may be a decimal or a thousands separator.
    void other_rows_decide_between_two_readings() {
        QCOMPARE(amounts_of(with_amounts({"1.234", "12,50"})), std::string("1234.00 EUR, 12.50 EUR"));
        QCOMPARE(amounts_of(with_amounts({"1,234", "12.50"})), std::string("1234.00 EUR, 12.50 EUR"));
        QVERIFY(amounts_of(with_amounts({"1.234", "12.50"})).find("more decimals than EUR allows") != std::string::npos);
        QCOMPARE(amounts_of(with_amounts({"812.450"}, "KWD")),
                 std::string("812.450 KWD"));  // this column name has always meant plain decimals
        QVERIFY(amounts_of(with_amounts({"812.450"}, "KWD", "Betrag")).starts_with("line 2"));
        QCOMPARE(amounts_of(with_amounts({"812.450", "1.000,500"}, "KWD")), std::string("812450.000 KWD, 1000.500 KWD"));
    }

    // Guarantee: An ambiguous date or amount is never guessed.
    void an_ambiguous_file_is_rejected_with_both_readings_and_the_user_can_choose() {
        workload::FileRefusal refusal;
        const std::string why = amounts_of(with_amounts({"500", "1.234"}), {}, &refusal);
        QCOMPARE(why, std::string(
                          "line 3: amount: \"1.234\" is ambiguous (1.234 EUR or 1234.00 EUR); specify --decimal point or --decimal comma"));
        QVERIFY(refusal.question && refusal.question->about == workload::Question::About::decimal && refusal.code == "AM12");
        QCOMPARE(refusal.question->written + ": " + refusal.question->first + ", " + refusal.question->second,
                 std::string("1.234: 1.234 EUR, 1234.00 EUR"));
        QCOMPARE(amounts_of(with_amounts({"1.234"}), {"", {}, Readings::Decimal::comma}), std::string("1234.00 EUR"));
        QCOMPARE(amounts_of(with_amounts({"1,234"}), {"", {}, Readings::Decimal::point}), std::string("1234.00 EUR"));
    }

    // With any digit grouping and decimal separator, the amount is read as intended or the file is rejected.
    void no_spelling_is_misread() {
        base::Prng prng(4);
        struct Style {
            const char *group, *mark;
        };
        const Style styles[] = {{",", "."}, {".", ","}, {" ", ","}, {"'", "."}, {"\u202f", ","}, {"", "."}, {"", ","}};
        for (int round = 0; round < 2000; ++round) {
            const Style style = styles[prng.below(std::size(styles))];
            const std::int64_t minor = 1 + static_cast<std::int64_t>(prng.below(std::uint64_t{1} << (1 + prng.below(40))));
            std::string written = std::to_string(minor / 100);
            for (std::size_t at = written.size(); at > 3;) written.insert(at -= 3, style.group);
            const bool cents = minor % 100 != 0 || prng.chance(500);
            if (cents) written += style.mark + std::string(minor % 100 < 10 ? "0" : "") + std::to_string(minor % 100);
            const auto file = workload::read_csv(with_amounts({written}), "round.csv");
            if (file)
                QVERIFY2(file->orders[0].amount.minor == minor, written.c_str());
            else
                QVERIFY2(!cents && file.error().message.find("--decimal") != std::string::npos,
                         (written + ": " + file.error().message).c_str());
        }
    }

    void the_currency_is_taken_from_wherever_the_file_names_it() {
        const auto paid = [](const std::string& name, const std::string& amount, const std::string& title = "",
                             const std::string& from = from_iban) {
            return amounts_of(title + "IBAN;" + name + "\n" + to_iban + ";" + amount + "\n", {from, {}, {}});
        };
        QCOMPARE(paid("Betrag (CHF)", "1,50"), std::string("1.50 CHF"));
        QCOMPARE(paid("Amount (£)", "1.50"), std::string("1.50 GBP"));
        QCOMPARE(paid("Amount", "1.50 USD"), std::string("1.50 USD"));
        QCOMPARE(paid("Amount", "1.50", "Payments in GBP;\n"), std::string("1.50 GBP"));
        QCOMPARE(paid("Amount;Curr.Key", "1.50;USD"), std::string("1.50 USD"));
        QVERIFY(paid("Amount;Source cur;Target cur", "1.50;USD;GBP").find("could both be the currency") != std::string::npos);
        QCOMPARE(paid("Amount;Type", "1.50;VIP"), std::string("1.50 EUR"));
        QCOMPARE(paid("Amount", "1.50"), std::string("1.50 EUR"));  // the payer is in Germany
        QCOMPARE(paid("Amount", "1.50", "ALL PAYMENTS;\n"), std::string("1.50 EUR"));
        QVERIFY(paid("Amount", "1.50", "", "ACC 17 b").find("no currency specified") != std::string::npos);
        QVERIFY(amounts_of(with_amounts({"1.50 USD"})).find("is in USD, but the column currency specifies EUR") != std::string::npos);
        QCOMPARE(tests::remarks_of("IBAN;Betrag\n" + to_iban + ";1,50\n", {from_iban, {}, {}}),
                 std::string("the file specifies no currency; using EUR, based on the country of the debtor account"));
    }
};

INDOUBT_TEST(CsvAmountsTest);
#include "csv_amounts_test.moc"
