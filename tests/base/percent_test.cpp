// SPDX-License-Identifier: GPL-3.0-or-later
// Percent decoding, against Qt's encoder.
#include "base/percent.h"

#include "support/test_main.h"

using namespace indoubt;

class PercentTest : public QObject {
    Q_OBJECT
  private slots:
    void every_encoded_byte_is_decoded() {
        QByteArray bytes;
        for (int byte = 1; byte < 256; ++byte) bytes += static_cast<char>(byte);
        bool malformed = false;
        QCOMPARE(base::percent_decoded(bytes.toPercentEncoding().toStdString(), &malformed), bytes.toStdString());
        QVERIFY(!malformed);
    }

    void a_malformed_escape_stays_and_is_reported() {
        for (const std::string text : {"%", "a%4", "%4g", "%-1", "%00"}) {
            bool malformed = false;
            QCOMPARE(base::percent_decoded(text, &malformed), text);
            QVERIFY(malformed);
        }
    }
};

INDOUBT_TEST(PercentTest);
#include "percent_test.moc"
