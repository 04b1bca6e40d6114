// SPDX-License-Identifier: GPL-3.0-or-later
// Which spellings a text search treats as equal.
#include "base/spelling.h"

#include "support/test_main.h"

using indoubt::base::spelled;

namespace {

QString spell(const QString& text) { return QString::fromStdString(spelled(text.toStdString())); }

}  // namespace

class SpellingTest : public QObject {
    Q_OBJECT

  private slots:
    void equivalent_spellings_are_equal_data() {
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("spelling");
        const auto row = [](const char* written, const char* spelling) {
            QTest::newRow(written) << QString::fromUtf8(written) << QString::fromUtf8(spelling);
        };
        row("Müller", "muller");
        row("Mu\u0308ller", "muller");  // decomposed, as on macOS
        row("MÜLLER", "muller");
        row("Straße", "strasse");
        row("STRAẞE", "strasse");
        row("Łódź", "lodz");
        row("L\u0301o\u0301d\u017a", "lodz");
        row("Bjørn Ærø", "bjorn aero");
        row("Đặng Thị", "dang thi");
        row("Iğdır İstanbul", "igdir istanbul");
        row("Œuvre", "oeuvre");
        row("ＡＣＭＥ　１２３", "acme 123");
        row("ﬁnance", "finance");
        row("A\u00a0B\u202fC", "a b c");
        row("  two  \t blanks ", "two blanks");
        row("co\u00adop\u200b", "coop");
        row("INV\u20112050", "inv-2050");
        row("O’Neil O`Neil O´Neil", "o'neil o'neil o'neil");
        row("Йод И\u0306од", "иод иод");
        row("ΟΔΥΣΣΕΥΣ Οδυσσεύς", "οδυσσευσ οδυσσευσ");
        row("Hafenbank", "hafenbank");
        row("", "");
    }
    void equivalent_spellings_are_equal() {
        QFETCH(QString, written);
        QFETCH(QString, spelling);
        QCOMPARE(spell(written), spelling);
    }

    void composed_and_decomposed_are_one_in_every_script() {
        for (const char* text : {"Müller Ångström", "がぎぐ ガギグ", "한국은행", "Đặng Thị Ngọc", "Ελληνικά", "ёлка", "क़लम", "ﷺ", "½ №"}) {
            const QString plain = QString::fromUtf8(text);
            for (const auto form :
                 {QString::NormalizationForm_C, QString::NormalizationForm_D, QString::NormalizationForm_KC, QString::NormalizationForm_KD})
                QCOMPARE(spell(plain.normalized(form)), spell(plain));
        }
        QVERIFY(spell(QString::fromUtf8("か")) != spell(QString::fromUtf8("が")));  // other letters
        QVERIFY(spell(QString::fromUtf8("कि")) != spell(QString::fromUtf8("का")));
    }

    // Covers U+00C0 to U+017F, which must match as in all released versions.
    void letters_with_accents_are_found_without_them() {
        const QString first = "aaaaaaaceeeeiiiidnooooo*ouuuuypsaaaaaaaceeeeiiiidnooooo/ouuuuypy";
        const QString second =
            "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkkllllllllllnnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzz"
            "zs";
        const QString plain = first + second, two = QString::fromUtf8("ßÆæŒœĲĳ");
        QCOMPARE(plain.size(), 0x180 - 0xc0);
        for (int i = 0; i < plain.size(); ++i) {
            const QChar letter(0xc0 + i);
            if (two.contains(letter))
                QCOMPARE(spell(letter).size(), 2);
            else
                QCOMPARE(spell(letter), QString(plain[i]));
        }
    }

    // An existing index is upgraded by normalising the text that it already holds.
    void normalisation_is_idempotent() {
        for (char32_t c = 1; c < 0x20000; ++c) {
            if (c >= 0xd800 && c < 0xe000) continue;
            const std::string once = spelled(QString::fromUcs4(&c, 1).toStdString());
            if (spelled(once) != once) QFAIL(qPrintable(QString::number(c, 16)));
        }
    }

    void invalid_utf_8_is_left_unchanged() {
        QCOMPARE(spelled("\xff\xfe Abc \xc3"), std::string("\xff\xfe abc \xc3"));
        QCOMPARE(spelled("\xe2\x82"), std::string("\xe2\x82"));
    }
};

INDOUBT_TEST(SpellingTest);
#include "spelling_test.moc"
