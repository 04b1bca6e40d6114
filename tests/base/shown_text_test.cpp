// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/shown_text.h"

#include <string>

#include "support/test_main.h"

using indoubt::base::shown;
using indoubt::base::steers_screen;

class ShownTextTest : public QObject {
    Q_OBJECT
  private slots:
    void printable_text_is_unchanged() {
        for (const std::string text :
             {"", "Mara Lindholm", "<b>Bold</b> & \"co\"", "=1+1", "Zo\xc3\xab", "Zoe\xcc\x88", "\xe7\x8e\x8b\xe5\xb0\x8f\xe6\x98\x8e",
              "\xd9\x85\xd8\xad\xd9\x85\xd8\xaf", "\xf0\x9f\x9a\xb2 \xe2\x82\xac \xc2\xa0 \xe2\x80\x93"}) {
            QCOMPARE(shown(text), text);
            QVERIFY(!steers_screen(text));
        }
    }

    void control_characters_are_replaced_by_symbols() {
        QCOMPARE(shown("\x1b[31mred\x1b[0m"), std::string("\xe2\x90\x9b[31mred\xe2\x90\x9b[0m"));
        QCOMPARE(shown("a\nb\tc\rd\x7f"), std::string("a\xe2\x90\x8a"
                                                      "b\xe2\x90\x89"
                                                      "c\xe2\x90\x8d"
                                                      "d\xe2\x90\xa1"));
        QCOMPARE(shown("1\xe2\x80\xae"
                       "2\xc2\x9b"
                       "3\xe2\x81\xa9"),
                 std::string("1<U+202E>2<U+009B>3<U+2069>"));
        QCOMPARE(shown(std::string(1, '\0')), std::string("\xe2\x90\x80"));
        QCOMPARE(shown("cut \xe2\x82"), std::string("cut \xef\xbf\xbd\xef\xbf\xbd"));
        for (const char* text : {"\x1b", "a\n", "\xe2\x80\xae", "\xc2\x85", "\xff"}) QVERIFY(steers_screen(text));
        // Replacement symbols are not escaped again, so the function is idempotent.
        QCOMPARE(shown(shown("\x1b\xe2\x80\xae\xff")), shown("\x1b\xe2\x80\xae\xff"));
    }

    void width_counts_the_columns_of_a_terminal() {
        using indoubt::base::cut_to_width;
        const std::pair<const char*, std::size_t> cases[] = {{"", 0},       {"Müller", 6}, {"u\u0308", 1},
                                                             {"王小明", 6}, {"का", 2},     {"\xff\xc3", 2}};
        for (const auto& [text, width] : cases) QCOMPARE(indoubt::base::display_width(text), width);
        QCOMPARE(cut_to_width("王小明", 6), "王小明");
        QCOMPARE(cut_to_width("王小明", 5), "王..");
        QCOMPARE(cut_to_width("abc", 1), "..");
    }
};

INDOUBT_TEST(ShownTextTest);
#include "shown_text_test.moc"
