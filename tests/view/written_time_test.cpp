// SPDX-License-Identifier: GPL-3.0-or-later
// Any printed time, typed into a filter, finds its event: in every zone, in every season, and during daylight saving changes.
#include "view/fold/written_time.h"

#include <QtTest>
#include <random>

#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;
using view::Filter;
using view::FilterContext;

namespace {

constexpr std::int64_t second = 1'000'000'000, hour = 3600 * second;
constexpr std::int64_t spring_s = 1'774'746'000,
                       autumn_s = 1'792'890'000;  // 2026-03-29 and 2026-10-25, 01:00 UTC: clocks in Berlin are changed
std::int64_t berlin(std::int64_t utc_s) { return utc_s >= spring_s && utc_s < autumn_s ? 7200 : 3600; }
std::int64_t tokyo(std::int64_t) { return 9 * 3600; }

std::int64_t utc(const char* iso) { return QDateTime::fromString(iso, Qt::ISODateWithMs).toMSecsSinceEpoch() * 1'000'000; }

bool finds(const std::string& text, std::int64_t at_ns, view::Zone zone, std::int64_t now_ns) {
    const auto filter = Filter::parse(text);
    if (!filter) qFatal("%s: %s", text.c_str(), filter.error().message.c_str());
    view::Transaction payment;
    payment.begun_hlc = at_ns;
    FilterContext context;
    context.now_hlc = now_ns;
    context.zone = zone;
    return filter->matches(payment, context);
}

std::string clock_text(std::int64_t at_ns, view::Zone zone, const char* form) {
    return QDateTime::fromMSecsSinceEpoch(view::shown_ns(at_ns, zone) / 1'000'000, Qt::UTC).toString(form).toStdString();
}

}  // namespace

class WrittenTimeTest : public QObject {
    Q_OBJECT

  private slots:
    void a_time_is_understood_as_it_was_printed_data() {
        QTest::addColumn<QString>("text");
        for (const char* text : {"at:14:15:30.221 +01:00",
                                 "at:2026-12-20 14:15:30.221 +01:00",
                                 "at:2026-12-20T13:15:30Z",
                                 "at:2026-12-20T14:15:30+0100",
                                 "at:2026-12-20T14:15+01",
                                 "at:\"2026-12-20 14:15:30.221 +01:00\"",
                                 "at:1797772530221500000",
                                 "at:14:15:30.221.500 +01:00",
                                 "at:\"08:15 \u221205:00\"",
                                 "at:2026-12-20 13:15:30 UTC",
                                 "at:14:15:00..14:16:00 +01:00",
                                 "at:2026-12-20 14:15:30.221 +01:00..2026-12-20 14:15:31.000 +01:00",
                                 "at:2026-12-20T13:15:30.221500Z",
                                 "at:2026-12-20T14:15",
                                 "at>14:15:30.220",
                                 "at<=14:15:30.221",
                                 "since:14:15:30.221 +01:00",
                                 "since:2026-12-20T13:15:30Z",
                                 "(at:14:15:30.221 +01:00) *",
                                 "at:20 Dec, 14:15:30.221",
                                 "at:20 Dec 2026, 14:15",
                                 "at:20 Dec",
                                 "at:\"20 Dec, 14:15:30\"",
                                 "at:12\u670820\u65e5, 14:15:30.221",
                                 "at:2026\u5e7412\u670820\u65e5, 14:15",
                                 "at:20 Dec, 14:15:00..20 Dec, 14:16:00",
                                 "since:20 Dec, 14:15",
                                 "at:20 dec, 14:15 is:open"})
            QTest::newRow(text) << QString::fromUtf8(text);
    }
    void a_time_is_understood_as_it_was_printed() {
        QFETCH(QString, text);
        const std::int64_t at = utc("2026-12-20T13:15:30.221Z") + 500'000, now = at + 2 * hour;
        QVERIFY(finds(text.toStdString(), at, berlin, now));
        QVERIFY(finds(Filter::parse(text.toStdString())->to_text(), at, berlin, now));
        if (!text.startsWith("since")) {
            QVERIFY(!finds(text.toStdString(), at + (text.contains('>') ? -1 : 1) * 24 * hour, berlin, now));
        }
        // A reader in another zone is sent absolute times.
        QVERIFY(finds(view::filter_in_utc(text.toStdString(), berlin, now), at, tokyo, now));
    }

    void a_repeated_hour_matches_twice_unless_the_zone_is_named() {
        const std::int64_t first = autumn_s * second - hour / 2, again = first + hour, later = again + 5 * hour;  // 02:30 and 02:30
        for (const std::int64_t at : {first, again}) {
            QVERIFY(finds("at:02:30", at, berlin, later) && finds("at:2026-10-25T02:30", at, berlin, later));
            const std::string sent = view::filter_in_utc("at:02:30", berlin, later);
            QVERIFY2(finds(sent, at, tokyo, later) && !finds(sent, first + hour / 4, tokyo, later), sent.c_str());
        }
        QVERIFY(finds("at:2026-10-25 02:30:00.000 +02:00", first, berlin, later) &&
                !finds("at:2026-10-25 02:30:00.000 +02:00", again, berlin, later));
        QVERIFY(finds("at:2026-10-25 02:30:00.000 +01:00", again, berlin, later) &&
                !finds("at:2026-10-25 02:30:00.000 +01:00", first, berlin, later));
        // An event after the first 02:30 matches, although the clock then shows 02:10.
        QVERIFY(finds("since:02:30", first + 2 * hour / 3, berlin, later) && !finds("since:02:30", first - second, berlin, later));
    }

    void a_skipped_hour_matches_nothing_and_since_starts_after_it() {
        const std::int64_t change = spring_s * second, later = change + 5 * hour;  // 02:00 becomes 03:00
        for (std::int64_t at = change - 2 * hour; at < change + 2 * hour; at += hour / 4) {
            QVERIFY(!finds("at:02:30", at, berlin, later));
            QVERIFY(!finds(view::filter_in_utc("at:02:30", berlin, later), at, tokyo, later));
            QCOMPARE(finds("since:02:30", at, berlin, later), at >= change);
            QCOMPARE(finds(view::filter_in_utc("since:02:30", berlin, later), at, tokyo, later), at >= change);
        }
    }

    // The UTC offset at the time of the payment applies, not that at the time of the search.
    void what_was_paid_in_summer_is_found_in_winter() {
        const std::int64_t paid = utc("2026-07-01T10:15:30Z"), now = utc("2026-12-20T09:00:00Z");
        QVERIFY(finds("at:2026-07-01T12:15", paid, berlin, now) && !finds("at:2026-07-01T11:15", paid, berlin, now));
        QVERIFY(finds(view::filter_in_utc("at:2026-07-01T12:15", berlin, now), paid, nullptr, now));
    }

    void any_time_of_the_year_finds_what_it_was_printed_for() {
        std::mt19937_64 random(7);
        for (int i = 0; i < 4000; ++i) {
            // Half of them within a few hours of a change.
            const std::int64_t around =
                (i % 4 == 0   ? spring_s
                 : i % 4 == 1 ? autumn_s
                              : utc("2026-01-01T00:00:00Z") / second + static_cast<std::int64_t>(random() % 31'000'000)) *
                second;
            const std::int64_t at = around + static_cast<std::int64_t>(random() % (8 * hour)) - 4 * hour,
                               now = at + static_cast<std::int64_t>(random() % (20 * hour));
            for (const char* form : {"yyyy-MM-dd HH:mm:ss.zzz", "yyyy-MM-ddTHH:mm:ss", "yyyy-MM-ddTHH:mm", "yyyy-MM-dd"}) {
                const std::string text = "at:" + clock_text(at, berlin, form);
                QVERIFY2(finds(text, at, berlin, now), text.c_str());
                const std::string sent = view::filter_in_utc(text, berlin, now);
                QVERIFY2(finds(sent, at, tokyo, now), sent.c_str());
                // It matches no other time, in any zone.
                const std::int64_t other = at + static_cast<std::int64_t>(random() % (4 * hour)) - 2 * hour;
                QVERIFY2(finds(text, other, berlin, now) == finds(sent, other, tokyo, now), (text + " " + sent).c_str());
            }
        }
    }

    void a_term_that_is_not_a_clock_time_is_sent_unchanged() {
        for (const char* text : {"", "state:blocked age>30s", "since:15m", "at:soon", "\"at:09:00\"", "ref:at:09:00",
                                 "at:2026-11-20T09:00Z", "(at:09:00", "state:waiting"}) {
            const std::string sent = view::filter_in_utc(text, berlin, utc("2026-12-20T09:00:00Z"));
            if (std::string(text) != "(at:09:00") QCOMPARE(sent, std::string(text));
        }
        const std::string sent = view::filter_in_utc("state:waiting or -at:09:00 ref:INV", berlin, utc("2026-12-20T09:00:00Z"));
        QCOMPARE(sent, std::string("state:waiting or -at:2026-12-20T08:00:00.000000000Z..2026-12-20T08:00:59.999999999Z ref:INV"));
    }
};

INDOUBT_TEST(WrittenTimeTest);
#include "written_time_test.moc"
