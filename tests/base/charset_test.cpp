// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/charset.h"
#include "base/prng.h"
#include "base/utf8.h"
#include "support/test_main.h"

using namespace indoubt;
using base::decode_text;

namespace {

std::string wide(const std::u16string& text, bool big) {
    std::string out;
    for (const char16_t c : u"\ufeff" + text) {
        const char low = static_cast<char>(c & 0xff), high = static_cast<char>(c >> 8);
        (out += big ? high : low) += big ? low : high;
    }
    return out;
}

std::string why_not(const base::Result<std::string>& text) { return text ? "" : text.error().message; }

}  // namespace

class CharsetTest : public QObject {
    Q_OBJECT
  private slots:
    void a_byte_order_mark_overrides_a_declaration() {
        const std::u16string text = u"name;amount\r\nM\u00fcller;1,00\r\n\u5f20\u4f1f\u3000;2,00\r\n";
        const std::string expected = "name;amount\r\nM\xc3\xbcller;1,00\r\n\xe5\xbc\xa0\xe4\xbc\x9f\xe3\x80\x80;2,00\r\n";
        for (const char* declared : {"", "UTF-8", "utf-16", "iso-8859-1"})
            for (const std::string& bytes : {wide(text, false), wide(text, true), "\xef\xbb\xbf" + expected, expected})
                QCOMPARE(*decode_text(bytes, declared), expected);
        QCOMPARE(*decode_text(""), std::string());
    }

    void declared_encodings_are_read_as_they_are_meant() {
        QCOMPARE(*decode_text("Caf\xe9 \xa4", "ISO-8859-15"), std::string("Caf\xc3\xa9 \xe2\x82\xac"));
        QCOMPARE(*decode_text("Caf\xe9", "iso_8859-1"), std::string("Caf\xc3\xa9"));
        // Windows declares ISO-8859-1 but means Windows-1252
        QCOMPARE(*decode_text("\x80", "ISO-8859-1"), std::string("\xe2\x82\xac"));
        QCOMPARE(*decode_text("\x80", "windows-1252"), std::string("\xe2\x82\xac"));
        QCOMPARE(*decode_text("\xd5\xc5\xce\xb0", "gb2312"), std::string("\xe5\xbc\xa0\xe4\xbc\x9f"));
        QCOMPARE(*decode_text("\xd5\xc5\xce\xb0", "GB18030"), std::string("\xe5\xbc\xa0\xe4\xbc\x9f"));
    }

    void undecodable_text_is_reported_with_its_line() {
        for (const auto& read : {decode_text("a\nCaf\xe9\n", "UTF-8"), decode_text("a\nCaf\xe9\n"), decode_text("a\n\x81", "windows-1252"),
                                 decode_text(std::string("a,b\nc\0d,\0", 9)), decode_text(wide(u"a;b\r\n", false) + "x"),
                                 decode_text("M\xc3\xbcller\nM\xfcller\n")})
            QVERIFY2(why_not(read).starts_with("line 2: "), why_not(read).c_str());
        QVERIFY(why_not(decode_text("a", "x-private")).contains("unknown encoding \"x-private\""));
    }

    void any_bytes_give_text_or_an_error_with_a_line() {
        base::Prng prng(1);
        for (int round = 0; round < 5'000; ++round) {
            std::string bytes(prng.below(60), '\0');
            for (char& c : bytes) c = static_cast<char>(prng.chance(300) ? prng.below(256) : 0x20 + prng.below(0x5f));
            for (const auto& read : {decode_text(bytes), decode_text(bytes, "big5"), decode_text(bytes, "utf-16")}) {
                if (read)
                    QVERIFY(base::valid_utf8(*read));
                else
                    QVERIFY2(read.error().message.starts_with("line "), read.error().message.c_str());
            }
        }
    }
};

INDOUBT_TEST(CharsetTest);
#include "charset_test.moc"
