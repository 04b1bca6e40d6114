// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/breaks_by_time.h"

#include "base/prng.h"
#include "support/test_main.h"

using namespace indoubt;
using summary::BreaksByTime;
using summary::PastCause;

class BreaksByTimeTest : public QObject {
    Q_OBJECT

    static std::vector<std::size_t> found(const BreaksByTime& breaks, std::int64_t from, std::int64_t until) {
        std::vector<std::size_t> places;
        breaks.each(from, until, [&](std::size_t place) {
            places.push_back(place);
            return true;
        });
        return places;
    }
    static PastCause from_until(std::int64_t from, std::int64_t until) {
        PastCause one;
        one.since_hlc = from;
        one.until_hlc = until;
        return one;
    }

  private slots:
    void the_result_equals_that_of_a_full_scan() {
        base::Prng random(17);
        for (std::size_t count = 0; count < 70; ++count) {
            std::vector<PastCause> all;
            for (std::size_t i = 0; i < count; ++i) {
                const auto from = static_cast<std::int64_t>(1 + random.below(1000));
                all.push_back(from_until(from, random.below(10) == 0 ? 0 : from + static_cast<std::int64_t>(random.below(100))));
            }
            std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.since_hlc < b.since_hlc; });
            const BreaksByTime breaks(all);
            for (int question = 0; question < 50; ++question) {
                const auto from = static_cast<std::int64_t>(random.below(1100)), until = from + static_cast<std::int64_t>(random.below(50));
                std::vector<std::size_t> meeting;
                for (std::size_t i = 0; i < all.size(); ++i)
                    if (all[i].meets(from, until)) meeting.push_back(i);
                QVERIFY(found(breaks, from, until) == meeting);
            }
        }
        QVERIFY(found(BreaksByTime(), 0, 1).empty());
    }

    // Comparing every payment with every outage would take ten billion steps. The node that is always down overlaps all payments.
    void a_hundred_thousand_payments_and_outages_do_not_take_quadratic_time() {
        constexpr std::int64_t count = 100'000;
        std::vector<PastCause> all{from_until(1, 0)};
        for (std::int64_t i = 1; i < count; ++i) all.push_back(from_until(i * 10, i * 10 + 5));
        const BreaksByTime breaks(all);
        std::size_t looks = 0;
        for (std::int64_t i = 0; i < count; ++i)
            breaks.each(i * 10 + 6, i * 10 + 12, [&](std::size_t) {
                ++looks;
                return true;
            });
        QVERIFY2(looks <= 2 * count, qPrintable(QString::number(looks)));
    }
};

INDOUBT_TEST(BreaksByTimeTest);
#include "breaks_by_time_test.moc"
