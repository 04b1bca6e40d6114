// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/files/charset.h"
#include "base/prng.h"
#include "base/utf8.h"
#include "support/test_main.h"

using namespace indoubt;
using workload::decode_declared;
using workload::decode_guessed;

namespace {

std::string wide(const std::u16string& text, bool big, bool marked) {
    std::string out;
    for (const char16_t c : (marked ? u"\ufeff" : u"") + text) {
        const char low = static_cast<char>(c & 0xff), high = static_cast<char>(c >> 8);
        (out += big ? high : low) += big ? low : high;
    }
    return out;
}

std::string why_not(const base::Result<workload::DecodedText>& text) { return text ? "" : text.error().message; }

}  // namespace

class CharsetTest : public QObject {
    Q_OBJECT
  private slots:
    void byte_order_marks_and_zero_bytes_override_a_declaration() {
        const std::u16string text = u"name;amount\r\nM\u00fcller;1,00\r\n\u5f20\u4f1f\u3000;2,00\r\n";
        const std::string expected = "name;amount\r\nM\xc3\xbcller;1,00\r\n\xe5\xbc\xa0\xe4\xbc\x9f\xe3\x80\x80;2,00\r\n";
        for (const bool big : {false, true})
            for (const bool marked : {false, true})
                for (const char* declared : {"", "UTF-8", "utf-16", "iso-8859-1"}) {
                    const auto read = decode_declared(wide(text, big, marked), declared);
                    QVERIFY2(read.ok(), why_not(read).c_str());
                    QCOMPARE(read->utf8, expected);
                    QCOMPARE(read->encoding, std::string("UTF-16"));
                    QCOMPARE(decode_guessed(wide(text, big, marked))->utf8, expected);
                }
        QCOMPARE(decode_guessed("\xef\xbb\xbf" + expected)->utf8, expected);
        QCOMPARE(decode_guessed(expected)->utf8, expected);
        QVERIFY(decode_guessed(expected)->guessed_by.empty());
        QCOMPARE(decode_declared(expected, "utf-16")->utf8, expected);  // .NET declares how it held the text in memory
        QCOMPARE(decode_guessed("")->utf8, std::string());
    }

    void declared_encodings_are_read_as_they_are_meant() {
        QCOMPARE(decode_declared("Caf\xe9 \xa4", "ISO-8859-15")->utf8, std::string("Caf\xc3\xa9 \xe2\x82\xac"));
        QCOMPARE(decode_declared("Caf\xe9", "iso_8859-1")->utf8, std::string("Caf\xc3\xa9"));
        // Windows declares ISO-8859-1 but means Windows-1252
        QCOMPARE(decode_declared("\x80", "ISO-8859-1")->utf8, std::string("\xe2\x82\xac"));
        QCOMPARE(decode_declared("\x80", "windows-1252")->utf8, std::string("\xe2\x82\xac"));
        QCOMPARE(decode_declared("\xd5\xc5\xce\xb0", "gb2312")->utf8, std::string("\xe5\xbc\xa0\xe4\xbc\x9f"));
        QCOMPARE(decode_declared("\xd5\xc5\xce\xb0", "GB18030")->utf8, std::string("\xe5\xbc\xa0\xe4\xbc\x9f"));
    }

    void undecodable_text_is_reported_with_its_line() {
        QCOMPARE(why_not(decode_declared("a\nCaf\xe9\n", "UTF-8")), std::string("line 2: not valid UTF-8 (declared UTF-8)"));
        QCOMPARE(why_not(decode_declared("a\nCaf\xe9\n")), std::string("line 2: not valid UTF-8"));
        QVERIFY(why_not(decode_declared("a", "x-private")).find("unknown encoding \"x-private\"") != std::string::npos);
        QVERIFY(why_not(decode_declared("a\n\x81", "windows-1252")).starts_with("line 2: not valid windows-1252"));
        QVERIFY(why_not(decode_guessed(std::string("a,b\nc\0d,\0", 9))).find("NUL bytes") != std::string::npos);
        QVERIFY(why_not(decode_guessed(wide(u"a;b\r\n", false, true) + "x"))
                    .starts_with("line 2: the file is invalid or truncated UTF-16 text"));
    }

    void lines_of_two_encodings_are_not_mixed_up() {
        QCOMPARE(why_not(decode_guessed("a\nM\xc3\xbcller\nM\xfcller\n")),
                 std::string("line 3: not valid UTF-8, although other lines are; save the whole file as UTF-8"));
    }

    void without_a_declaration_likely_words_decide_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<QString>("encoding");
        QTest::newRow("windows-1252 1") << QByteArray("M\xfcller & S\xf6hne") << QStringLiteral(u"M\u00fcller & S\u00f6hne")
                                        << "windows-1252";
        QTest::newRow("windows-1252 2") << QByteArray(
                                               "Cr\xe9"
                                               "dit Agricole; Soci\xe9t\xe9; 120,00 \x80")
                                        << QStringLiteral(u"Cr\u00e9dit Agricole; Soci\u00e9t\u00e9; 120,00 \u20ac") << "windows-1252";
        QTest::newRow("windows-1252 3") << QByteArray("OPERA\xc7\xc3O; DESCRI\xc7\xc3O")
                                        << QStringLiteral(u"OPERA\u00c7\u00c3O; DESCRI\u00c7\u00c3O") << "windows-1252";
        QTest::newRow("windows-1252 4") << QByteArray(
                                               "Gr\xf6\xdf"
                                               "e;Stra\xdf"
                                               "e")
                                        << QStringLiteral(u"Gr\u00f6\u00dfe;Stra\u00dfe") << "windows-1252";
        QTest::newRow("windows-1252 5") << QByteArray(
                                               "Se\xf1or Ib\xe1\xf1"
                                               "ez;n\xf3mina")
                                        << QStringLiteral(u"Se\u00f1or Ib\u00e1\u00f1ez;n\u00f3mina") << "windows-1252";
        QTest::newRow("windows-1252 6") << QByteArray(
                                               "\x93"
                                               "C\x9cur\x94 \x96 d\x92"
                                               "Azur")
                                        << QStringLiteral(u"\u201cC\u0153ur\u201d \u2013 d\u2019Azur") << "windows-1252";
        for (const char* word : {"Jan\x92s Bikes",
                                 "Rue de l\x92"  // NOLINT(bugprone-suspicious-missing-comma): the literal is split to end the hex escape
                                 "Est",
                                 "O\x92Neill", "Betrag \x80", "Re \x96 17"})
            QTest::newRow(word) << QByteArray("a;b\n1;") + word + ";2\n"
                                << ""
                                << "windows-1252";
        QTest::newRow("Mac Roman 7") << QByteArray("M\x9fller & S\x9ahne") << QStringLiteral(u"M\u00fcller & S\u00f6hne") << "Mac Roman";
        QTest::newRow("Mac Roman 8") << QByteArray("Soci\x8et\x8e G\x8en\x8erale;\x88 payer")
                                     << QStringLiteral(u"Soci\u00e9t\u00e9 G\u00e9n\u00e9rale;\u00e0 payer") << "Mac Roman";
        QTest::newRow("Mac Roman 9") << QByteArray("A\x96o;n\x9cmero;situa\x8d\x8bo")
                                     << QStringLiteral(u"A\u00f1o;n\u00famero;situa\u00e7\u00e3o") << "Mac Roman";
        QTest::newRow("DOS (850) 10") << QByteArray("M\x81ller & S\x94hne") << QStringLiteral(u"M\u00fcller & S\u00f6hne") << "DOS (850)";
        QTest::newRow("DOS (850) 11") << QByteArray("J\x84ger;Soci\x82t\x82") << QStringLiteral(u"J\u00e4ger;Soci\u00e9t\u00e9")
                                      << "DOS (850)";
        QTest::newRow("windows-1251") << QByteArray("\xc2\xee\xe4\xe0 \xc3\xee\xf0\xe8\xec\xe0;\xf1\xee\xea")
                                      << QStringLiteral(u"\u0412\u043e\u0434\u0430 \u0413\u043e\u0440\u0438\u043c\u0430;\u0441\u043e\u043a")
                                      << "windows-1251";
        QTest::newRow("GB18030 12") << QByteArray(
                                           "\xb8\xb6\xbf\xee\xd5\xcb\xba\xc5,\xca\xd5\xbf\xee\xbb\xa7\xc3\xfb,\xbd\xf0\xb6\xee\x0a"
                                           "1,\xd5\xc5\xce\xb0,5000.00")
                                    << QStringLiteral(
                                           u"\u4ed8\u6b3e\u8d26\u53f7,\u6536\u6b3e\u6237\u540d,\u91d1\u989d\n1,\u5f20\u4f1f,5000.00")
                                    << "GB18030";
        QTest::newRow("GB18030 13") << QByteArray(
                                           "payee,amount\x0a\xc0\xee \xc3\xf7,1\x0a"
                                           "12\xd4\xc2\xb9\xa4\xd7\xca,2")
                                    << QStringLiteral(u"payee,amount\n\u674e \u660e,1\n12\u6708\u5de5\u8d44,2") << "GB18030";
        QTest::newRow("GB18030 14") << QByteArray(
                                           "\xd0\xd5\xc3\xfb\x0a\xb3\xc2\x86\xb4\x0a\xcd\xf5\xac"
                                           "B\x0a")
                                    << QStringLiteral(u"\u59d3\u540d\n\u9648\u5586\n\u738b\u73fa\n") << "GB18030";
    }
    void without_a_declaration_likely_words_decide() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, expected);
        QFETCH(QString, encoding);
        const auto read = decode_guessed(bytes.toStdString());
        QVERIFY2(read.ok(), why_not(read).c_str());
        if (expected.isEmpty()) expected = QString::fromStdString(read->utf8);  // then only the encoding is checked
        QCOMPARE(QString::fromStdString(read->utf8), expected);
        QCOMPARE(QString::fromStdString(read->encoding), encoding);
        QVERIFY(!read->guessed_by.empty() && expected.contains(QString::fromStdString(read->guessed_by)));
    }

    void a_file_without_plausible_words_is_rejected() {
        const std::string japanese = "name\n\x95\x5c\x83\x5e\x83\x4e\x83\x56\n";
        QVERIFY(why_not(decode_guessed(japanese)).starts_with("line 2: not valid UTF-8, and no other encoding"));
    }

    void any_bytes_give_text_or_an_error_with_a_line() {
        base::Prng prng(1);
        for (int round = 0; round < 5'000; ++round) {
            std::string bytes(prng.below(60), '\0');
            for (char& c : bytes) c = static_cast<char>(prng.chance(300) ? prng.below(256) : 0x20 + prng.below(0x5f));
            for (const auto& read : {decode_guessed(bytes), decode_declared(bytes, "big5"), decode_declared(bytes, "utf-16")}) {
                if (read)
                    QVERIFY(base::valid_utf8(read->utf8));
                else
                    QVERIFY2(read.error().message.starts_with("line "), read.error().message.c_str());
            }
        }
    }
};

INDOUBT_TEST(CharsetTest);
#include "charset_test.moc"
