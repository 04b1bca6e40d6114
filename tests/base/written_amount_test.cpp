// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/written_amount.h"

#include "support/test_main.h"

using namespace indoubt::base;

class WrittenAmountTest : public QObject {
    Q_OBJECT
    static QString read(const char* written, const char* code) {
        const auto amount = typed_amount(written, Currency::of(code));
        return QString::fromStdString(amount ? text(*amount) : amount.error().message.english());
    }

  private slots:
    void amounts_are_parsed_in_the_formats_of_many_countries() {
        for (const char* written : {"1250.50", "1250,50", "1,250.50", "1.250,50", "1 250,50", "1\u00a0250,50", "1'250.50", " +1250.50 ",
                                    "1.250,50 EUR", "EUR 1,250.50"})
            QCOMPARE(read(written, "EUR"), QString("1250.50 EUR"));
        QCOMPARE(read("1.250.000", "EUR"), QString("1250000.00 EUR"));
        QCOMPARE(read("12,5", "EUR"), QString("12.50 EUR"));
        QCOMPARE(read("0.60", "EUR"), QString("0.60 EUR"));
    }

    void an_ambiguous_amount_is_rejected_with_both_readings() {
        QCOMPARE(read("1.250", "EUR"), QString("1.250 is ambiguous: write 1250 or 1.25"));
        QCOMPARE(read("1,250", "EUR"), QString("1,250 is ambiguous: write 1250 or 1.25"));
        QCOMPARE(read("1,250", "KWD"), QString("1,250 is ambiguous: write 1250 or 1.250"));
        QCOMPARE(read("1.005", "EUR"),
                 QString("the amount \"1.005\" has more decimals than EUR allows (2); if thousands are meant, write 1005"));
        // A yen has no decimals, and a dinar is shown with three.
        QCOMPARE(read("1,250", "JPY"), QString("1250 JPY"));
        QCOMPARE(read("1.250", "JPY"), QString("1250 JPY"));
        QCOMPARE(read("120,000", "JPY"), QString("120000 JPY"));
        QCOMPARE(read("120.000", "JPY"), QString("120.000 is ambiguous: write 120000 or 120"));
        QCOMPARE(read("812.450", "KWD"), QString("812.450 KWD"));
    }

    void invalid_amounts_are_rejected() {
        for (const char* written : {"", "EUR", "-5", "1,2,3", "1,250,00.00", "12.34.56", "1250,000", "0,500", "12 USD", "1e3"})
            QVERIFY2(!typed_amount(written, Currency::of("EUR")).ok(), written);
    }

    void a_formatted_amount_can_be_parsed_again() {
        for (const char* code : {"EUR", "JPY", "KWD", "CLF"})
            for (const std::int64_t minor :
                 {std::int64_t{1}, std::int64_t{99}, std::int64_t{248'000}, std::int64_t{1'250'000}, std::int64_t{1} << 61}) {
                const Amount amount{minor, Currency::of(code)};
                const auto back = typed_amount(text(amount, true), amount.currency);
                QVERIFY2(back.ok() && *back == amount, text(amount, true).c_str());
            }
    }
};

INDOUBT_TEST(WrittenAmountTest);
#include "written_amount_test.moc"
