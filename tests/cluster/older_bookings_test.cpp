// SPDX-License-Identifier: GPL-3.0-or-later
// An account's history reaches back to its first booking, page by page, however many there are and after a restart.
#include <algorithm>
#include <functional>
#include <limits>
#include <semaphore>
#include <set>

#include "cluster/left_log.h"
#include "storage/stored_records.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class OlderBookingsTest : public QObject {
    Q_OBJECT
    static constexpr const char* mara = "DE37900000010000471108";
    static std::uint64_t last_prepared(const std::string& file) {
        const auto prepares = [](const events::Event& event) { return event.record()->kind == events::RecordKind::prepared; };
        return tests::find_records(file, prepares).back();
    }
    static constexpr int payments = 560;  // more than a page

    static bool pay_many(tests::LiveCluster& live) {
        std::counting_semaphore<payments> applied(0);
        const auto session = live.client().submit_session();
        for (int i = 0; i < payments; ++i)
            session->submit(tests::story_payment("INV-" + std::to_string(i), 100 + i % 7, 10), client::Wait::applied,
                            [&](const base::Result<client::SubmitReply>& reply) {
                                if (!reply.ok() || reply->applied) applied.release();
                            });
        for (int i = 0; i < payments; ++i)
            if (!applied.try_acquire_for(std::chrono::seconds(60))) return false;
        return true;
    }

    // Newest first. Empty if a page cannot be read or holds bookings that belong on another page.
    static std::vector<view::Posting> all_pages(tests::LiveCluster& live) {
        std::vector<view::Posting> booked;
        for (std::int64_t before = std::numeric_limits<std::int64_t>::max(); before != 0;) {
            const auto page = live.client().older_bookings(base::NodeId::of("A"), mara, before);
            if (!page.ok()) return {};
            for (const auto& posting : page->postings)
                if (posting.hlc >= before || posting.hlc < page->older_hlc) return {};
            booked.insert(booked.end(), page->postings.rbegin(), page->postings.rend());
            before = page->older_hlc;
        }
        return booked;
    }

  private slots:
    void pages_lead_to_the_first_booking_and_miss_none() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(pay_many(live));
        live.stop();
        auto options = live.options();
        options.retold_events_max = 0;  // as after the start of a large log
        QVERIFY(live.start(options).ok());

        std::set<base::Xid> booked;
        std::int64_t before = std::numeric_limits<std::int64_t>::max(), sum = 0, posted = 0;
        int pages = 0;
        for (; before != 0 && pages < 10; ++pages) {
            const auto page = live.client().older_bookings(base::NodeId::of("A"), mara, before);
            QVERIFY2(page.ok(), page.ok() ? "" : page.error().message.c_str());
            QVERIFY(page->older_hlc < before);
            for (const auto& posting : page->postings) {
                QVERIFY(booked.insert(posting.xid).second);  // on one page only
                sum += posting.amount_minor;
            }
            QCOMPARE(page->payments.size(), page->postings.size());
            for (const auto& listed : page->payments) QVERIFY(listed->payment && listed->payment->refs.reference.starts_with("INV-"));
            posted = page->account.posted_minor;
            before = page->older_hlc;
        }
        QVERIFY(pages > 1);  // the page size depends on how many payments were concurrent
        QCOMPARE(booked.size(), std::size_t{payments});
        QCOMPARE(posted, 248000 + sum);
    }

    void a_delayed_payment_is_listed_at_its_booking_time() {
        tests::LiveCluster live;
        auto options = live.options();
        options.inquiry_first_ms = options.retry_first_ms = 600'000;  // disables inquiries and retries
        QVERIFY(live.start(options).ok());
        QVERIFY(live.client().add_fault("hold COMMIT from T to A", "Ana").ok());
        const auto late = live.client().submit(tests::story_payment("LATE-1", 5000, 10), std::nullopt, client::Wait::decided);
        QVERIFY(late.ok() && late->outcome == events::Outcome::commit);
        QVERIFY(pay_many(live));
        QVERIFY(live.client().clear_faults(std::nullopt, "Ana").ok());
        QVERIFY(live.until(late->xid, [](const view::Transaction& payment) { return payment.ended; }));

        const auto is_in_order = [&](const std::vector<view::Posting>& booked) {
            return booked.size() == std::size_t{payments + 1} && booked.front().xid == late->xid &&
                   std::ranges::is_sorted(booked, std::ranges::greater(), &view::Posting::hlc);
        };
        QVERIFY(is_in_order(all_pages(live)));
        live.stop();
        QVERIFY(tests::remove_index(live.path() + "/A.db"));
        QVERIFY(live.start(options).ok());
        QVERIFY(is_in_order(all_pages(live)));
    }

    void bookings_after_a_record_that_cannot_be_indexed_are_not_skipped() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        const auto pay = [&](const char* reference) {
            return live.client().submit(tests::story_payment(reference, 1000, 10), std::nullopt, client::Wait::applied).ok();
        };
        QVERIFY(pay("INDEXED"));
        QCOMPARE(all_pages(live).size(), std::size_t{1});  // the query brings the index up to date
        QVERIFY(pay("BEHIND"));
        const auto shape = live.cluster().shape();
        live.stop();
        const std::string file = live.path() + "/A.db";
        tests::take_snapshot(file, "A", shape);
        // The index ends before the PREPARED record of the second payment.
        QVERIFY(tests::remove_index(file) && tests::damage_record(file, last_prepared(file)));
        auto options = live.options();
        options.retold_events_max = 0;  // as after the start of a large log
        QVERIFY(live.start(options).ok());
        QVERIFY(pay("NEW"));
        const auto history = live.client().history(mara);
        QVERIFY(history.ok() && !history->complete && !history->account.opened);
        QCOMPARE(history->postings.size(), std::size_t{1});
        QCOMPARE(history->postings.front().balance_minor, history->account.posted_minor);
        QVERIFY(history->account.known_hlc != 0 && history->account.known_hlc <= history->postings.front().hlc);
    }

    void a_log_that_cannot_be_read_is_not_reported_as_the_whole_history() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().submit(tests::story_payment("INV-1", 100, 10), std::nullopt, client::Wait::applied).ok());
        const auto page = live.client().older_bookings(base::NodeId::of("A"), mara, std::numeric_limits<std::int64_t>::max());
        QVERIFY(page.ok() && page->postings.size() == 1);
        const auto shape = live.cluster().shape();
        live.stop();
        const std::string file = live.path() + "/A.db";
        tests::take_snapshot(file, "A", shape);
        QVERIFY(tests::damage_record(file, last_prepared(file)));
        auto options = live.options();
        options.retold_events_max = 0;
        QVERIFY(live.start(options).ok());
        QVERIFY(!live.client().older_bookings(base::NodeId::of("A"), mara, std::numeric_limits<std::int64_t>::max()).ok());
    }
};

INDOUBT_TEST(OlderBookingsTest);
#include "older_bookings_test.moc"
