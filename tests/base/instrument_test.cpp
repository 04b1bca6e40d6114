// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/instrument.h"

#include <map>
#include <random>

#include "base/decimal.h"
#include "support/test_main.h"

using namespace indoubt;

class InstrumentTest : public QObject {
    Q_OBJECT
  private slots:
    void a_published_isin_is_accepted_only_with_its_check_digit() {
        for (const std::string isin : {"US0378331005", "DE0007164600", "AU0000XVGZA3", "GB0002634946", "IE00B4L5Y983"})
            for (char digit = '0'; digit <= '9'; ++digit) {
                const auto made = base::make_instrument(isin.substr(0, 11) + digit, 2);
                QCOMPARE(made.ok(), digit == isin.back());
                if (made) QCOMPARE(base::text({150, *made}), "1.50 " + isin);
            }
    }

    void an_unclear_code_is_refused() {
        for (const char* id : {":0", "EUR:2", "600519:0", "-A:0", "A B:0", "sap:0", "SAP:9", "SAP", "SAP:-", "ABCDEFGHIJKLM:0",
                               "FESX-2027-03:0", "DE000716460:0"})
            QVERIFY2(!base::parse_instrument_id(id), id);
    }

    // Stored digests contain this value: 10^18 + 13 * 39^10 * 18 + 3.
    void the_packing_is_stable() { QCOMPARE(base::make_instrument("A", 3)->packed(), std::uint64_t{2904855023934834637}); }

    void random_codes_keep_their_text_and_their_order() {
        constexpr std::string_view characters = "-.09AMZ";
        std::mt19937 random(91);  // NOLINT(bugprone-random-generator-seed): the test must be repeatable
        std::map<std::string, base::Currency> by_text{{"ZAR", base::Currency::of("ZAR")}};
        for (int i = 0; i < 5000; ++i) {
            std::string id = i % 2 == 0 ? "0A" : "ZZ";
            for (auto length = random() % 10; length > 0; --length) id += characters[random() % characters.size()];
            id += ":" + std::to_string(random() % 9);
            const base::Currency unit = *base::parse_instrument_id(id);
            QVERIFY(unit.is_instrument() && unit.packed() >> 63 == 0);
            QCOMPARE(base::instrument_id(unit), id);
            QVERIFY(base::unit_of_sort_text(base::unit_sort_text(unit)) == unit);
            by_text[base::unit_sort_text(unit)] = unit;
        }
        QVERIFY(std::ranges::is_sorted(by_text, {}, [](const auto& entry) { return entry.second; }));
    }

    void a_product_is_exact_or_an_error() {
        const auto number = [](const char* text) { return *base::parse_decimal(text); };
        const base::Currency euro = base::Currency::of("EUR");
        QCOMPARE(base::exact_amount(*base::product_of(number("-0.125"), number("0.080")), euro)->minor, -1);
        QVERIFY(!base::exact_amount(*base::product_of(number("3"), number("0.333")), euro));
        QCOMPARE(base::exact_text(*base::sum_of(number("0.1"), number("-0.125"))), std::string("-0.025"));
        const base::Decimal large = number("999999999999999999"), square = *base::product_of(large, large);
        QVERIFY(!base::product_of(square, large) && !base::sum_of(square, number("0.0001")) && !base::exact_amount(large, euro));
    }
};

INDOUBT_TEST(InstrumentTest);
#include "instrument_test.moc"
