// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/time_text.h"

#include "support/test_main.h"

namespace indoubt {

class TimeTextTest : public QObject {
    Q_OBJECT

  private slots:
    void fractions_are_rounded_down_also_before_1970() {
        QCOMPARE(base::utc_text(1'795'162'530'000'000'012), "2026-11-20T08:15:30.000000012Z");
        QCOMPARE(base::utc_text(-1), "1969-12-31T23:59:59.999999999Z");
        QCOMPARE(base::utc_text(INT64_MAX), "2262-04-11T23:47:16.854775807Z");
        QCOMPARE(base::utc_text(1'999'999'999, base::iso_second), "1970-01-01T00:00:01Z");
        QCOMPARE(base::utc_text(0, base::readable_second), "1970-01-01 00:00:00 UTC");
        QCOMPARE(base::local_text(1'999'999, -12'600, "%Y-%m-%d %H:%M:%E3S %Ez"), "1969-12-31 20:30:00.001 -03:30");
        QCOMPARE(base::local_text(0, 0, "%Ez"), "+00:00");
    }

    void years_have_at_least_four_digits() {
        QCOMPARE(base::date_text(-719'162), "0001-01-01");
        QCOMPARE(base::date_text(20'777), "2026-11-20");
        QCOMPARE(base::date_text(2'932'897), "10000-01-01");
    }
};

INDOUBT_TEST(TimeTextTest);

}  // namespace indoubt

#include "time_text_test.moc"
