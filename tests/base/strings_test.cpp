// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/strings.h"

#include "support/test_main.h"

namespace indoubt {

class StringsTest : public QObject {
    Q_OBJECT

  private slots:
    void only_ascii_letters_change_case() {
        QCOMPARE(base::lower("@AZ[Ü"), "@az[Ü");
        QCOMPARE(base::upper("`az{ü"), "`AZ{ü");
        QCOMPARE(base::capitalized("in doubt") + base::capitalized(""), "In doubt");
        QVERIFY(base::same_but_for_case("Bearer", "bEARER") && !base::same_but_for_case("ü", "Ü") && !base::same_but_for_case("a", "ab"));
    }

    void trimming_removes_only_the_given_blanks() {
        QVERIFY(base::trimmed(" \t\r\n\va b\f\n") == "\va b\f");
        QVERIFY(base::trimmed(" \ta ", " ") == "\ta");
        QVERIFY(base::trimmed_end(" a ", " ") == " a");
        QVERIFY(base::trimmed("  ").empty() && base::trimmed({}).empty());
    }

    void the_splits_differ_in_their_empty_pieces() {
        using Pieces = std::vector<std::string_view>;
        QVERIFY(base::split_at(",a,,b,", ',') == Pieces({"", "a", "", "b", ""}));
        QVERIFY(base::split_terminated(",a,,b,", ',') == Pieces({"", "a", "", "b"}));
        QVERIFY(base::words_in(",a, b,", ", ") == Pieces({"a", "b"}));
        QVERIFY(base::split_at({}, ',').size() == 1 && base::split_terminated({}, ',').empty() && base::words_in({}).empty());
    }

    void joining_skips_empty_parts() {
        QCOMPARE(base::join({"", "a", "", "b"}, ", "), "a, b");
        QCOMPARE(base::join(std::vector{1, 2}, "+", [](int n) { return std::to_string(n); }), "1+2");
    }
};

INDOUBT_TEST(StringsTest);

}  // namespace indoubt

#include "strings_test.moc"
