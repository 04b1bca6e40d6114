// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/duration_text.h"

#include "support/test_main.h"

namespace indoubt {

class DurationTextTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t ms = 1'000'000, second = 1000 * ms, minute = 60 * second, hour = 60 * minute;

  private slots:
    void a_measured_time_has_up_to_two_units_and_a_label_has_one() {
        const struct {
            std::int64_t ns;
            const char *text, *label;
        } cases[] = {{0, "0 s", "0 s"},
                     {-1500 * ms, "0 s", "-1.5 s"},
                     {320, "320 ns", "320 ns"},
                     {45'000, "45 us", "45 us"},
                     {2'900'000, "2.9 ms", "2.9 ms"},
                     {41'600'000, "42 ms", "42 ms"},
                     {2 * second, "2 s", "2 s"},
                     {9'960 * ms, "10 s", "10 s"},
                     {22'640 * ms, "22 s", "22 s"},
                     {59'700 * ms, "59 s", "59 s"},
                     {125 * second, "2 min 5 s", "2 min"},
                     {12 * minute, "12 min", "12 min"},
                     {72 * minute + 30 * second, "1 h 12 min", "1 h"},
                     {48 * hour, "2 d", "2 d"},
                     {INT64_MAX, "106751 d 23 h", "106751 d"}};
        for (const auto& one : cases) {
            QCOMPARE(QString::fromStdString(base::duration_text(one.ns)), QString(one.text));
            QCOMPARE(QString::fromStdString(base::short_duration_text(one.ns)), QString(one.label));
        }
    }

    void a_configured_time_is_not_rounded() {
        const struct {
            std::int64_t ns;
            const char *text, *literal;
        } cases[] = {
            {1500 * ms, "1500 ms", "1500ms"}, {90 * second, "90 s", "90s"}, {90 * minute, "90 min", "90m"}, {24 * hour, "24 h", "24h"}};
        for (const auto& one : cases) {
            QCOMPARE(QString::fromStdString(base::exact_duration_text(one.ns)), QString(one.text));
            QCOMPARE(QString::fromStdString(base::duration_literal(one.ns)), QString(one.literal));
        }
    }
};

INDOUBT_TEST(DurationTextTest);

}  // namespace indoubt

#include "duration_text_test.moc"
