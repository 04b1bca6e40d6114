// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/encoding.h"

#include "support/test_main.h"

namespace indoubt {

class EncodingTest : public QObject {
    Q_OBJECT

  private slots:
    void hexadecimal_digits_are_lowercase_and_padded() {
        const std::string bytes("\0\x7f\xff", 3);
        QCOMPARE(base::hex_of(bytes), "007fff");
        QVERIFY(base::from_hex("007fFF") == bytes && base::from_hex("") == "");
        for (const char* malformed : {"0", "0g", "-1", "0x", " 1"}) QVERIFY2(!base::from_hex(malformed), malformed);
        QCOMPARE(base::hex_number(0xab), "00000000000000ab");
        QCOMPARE(base::hex_number(0xabc, 2), "abc");
        QCOMPARE(base::hex_lowest_first(0x0123456789abcdef, 10), "fedcba9876");
        QCOMPARE(base::hex_lowest_first(0x1f, 4), "f100");
    }

    void base64_is_padded_and_strict() {
        QCOMPARE(base::base64("A") + base::base64("AB") + base::base64("\xfb\xff\xbf") + base::base64(""), "QQ==QUI=+/+/");
        QVERIFY(base::from_base64("QQ==") == "A" && base::from_base64("QUI=") == "AB" && base::from_base64("") == "");
        for (const char* malformed : {"QQ", "QQ..", "QUI ", "Q===", "====", "QQ=A", "QQ==QQ==", "-_-_"})
            QVERIFY2(!base::from_base64(malformed), malformed);
    }
};

INDOUBT_TEST(EncodingTest);

}  // namespace indoubt

#include "encoding_test.moc"
