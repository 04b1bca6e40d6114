// SPDX-License-Identifier: GPL-3.0-or-later
// An account's history goes back to the first booking, page by page.
#include "cli/accounts/account_bookings.h"

#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// Booking n has the timestamp n and an amount of n cents.
class PagedCluster : public tests::FakeCluster {
  public:
    std::int64_t of_a_page = 500, first = 1;
    std::int64_t fails_at = 0;
    bool delivered_late = false;  // the start of the history is reported only on the next page, which is empty

    base::Result<client::AccountHistory> older_bookings(base::NodeId, const std::string&, std::int64_t before) override {
        if (before <= fails_at) return base::unavailable("node A is down");
        client::AccountHistory page;
        const std::int64_t end = before, begin = std::max(first, before - of_a_page);
        for (std::int64_t n = begin; n < end; ++n)
            page.postings.push_back({n, {base::NodeId::of("T"), 1, static_cast<std::uint64_t>(n)}, n, 0});
        const bool last = delivered_late ? end <= begin : begin <= first;
        page.older_hlc = last ? 0 : begin;
        page.complete = last;
        return page;
    }
};

constexpr std::int64_t before = 12'346, sum = before * (before - 1) / 2, opening = 100;

}  // namespace

class AccountBookingsTest : public QObject {
    Q_OBJECT
  private slots:
    void all_come_oldest_first_with_the_balance_after_each() {
        PagedCluster cluster;
        cli::AccountBookings bookings;
        bookings.read(cluster, {}, before, opening + sum);
        QVERIFY(bookings.whole() && bookings.trouble().empty());
        QCOMPARE(bookings.size(), std::size_t{before - 1});
        QCOMPARE(bookings.before_minor(), opening);
        std::int64_t last = 0, balance = opening;
        bool right = true;
        QVERIFY(bookings.each([&](const view::Posting& posting) {
            balance += posting.amount_minor;
            right = right && posting.hlc == ++last && posting.balance_minor == balance;
        }));
        QVERIFY(right);
        QCOMPARE(balance, opening + sum);
    }

    void reading_the_newest_bookings_fetches_no_older_pages() {
        PagedCluster cluster;
        cluster.fails_at = before - 1'000;  // reading further would fail
        cli::AccountBookings bookings;
        bookings.read(cluster, {}, before, opening + sum, 700);
        QVERIFY(bookings.trouble().empty() && !bookings.whole() && bookings.more());
        QCOMPARE(bookings.size(), std::size_t{700});
        QCOMPARE(bookings.first_hlc(), before - 700);
    }

    // The last requested booking may also be the account's first. Then the output must not suggest that older ones exist.
    void older_bookings_are_mentioned_only_if_they_exist_data() {
        QTest::addColumn<std::int64_t>("first");
        QTest::addColumn<std::size_t>("most");
        QTest::addColumn<bool>("more");
        QTest::newRow("none is wanted or there") << before << std::size_t{0} << false;
        QTest::newRow("none is wanted and one is there") << before - 1 << std::size_t{0} << true;
        QTest::newRow("one page and the account ends") << before - 500 << std::size_t{500} << false;
        QTest::newRow("one page and another booking") << before - 501 << std::size_t{500} << true;
        QTest::newRow("two pages and the account ends") << before - 1000 << std::size_t{1000} << false;
    }
    void older_bookings_are_mentioned_only_if_they_exist() {
        QFETCH(std::int64_t, first);
        QFETCH(std::size_t, most);
        QFETCH(bool, more);
        for (const bool delivered_late : {false, true}) {
            PagedCluster cluster;
            cluster.first = first;
            cluster.delivered_late = delivered_late;
            cli::AccountBookings bookings;
            bookings.read(cluster, {}, before, opening + sum, most);
            QCOMPARE(bookings.more(), more);
            QCOMPARE(bookings.whole(), !more);
            QCOMPARE(bookings.size(), most);
        }
    }

    void a_very_long_history_is_announced_once() {
        for (const std::int64_t first : {1, 12'000}) {
            PagedCluster cluster;
            cluster.first = first;
            int said = 0;
            cli::AccountBookings().read(cluster, {}, before, opening, cli::AccountBookings::everything, [&] { ++said; });
            QCOMPARE(said, first == 1 ? 1 : 0);
        }
    }

    void a_partial_read_is_not_reported_as_complete() {
        PagedCluster cluster;
        cluster.fails_at = 5'000;
        cli::AccountBookings bookings;
        bookings.read(cluster, {}, before, opening + sum);
        QVERIFY(!bookings.whole());
        QCOMPARE(bookings.trouble(), std::string("node A is down"));
        QVERIFY(bookings.size() > 0 && bookings.size() < before);
    }
};

INDOUBT_TEST(AccountBookingsTest);
#include "account_bookings_test.moc"
