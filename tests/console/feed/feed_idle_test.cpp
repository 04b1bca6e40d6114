// SPDX-License-Identifier: GPL-3.0-or-later
// A console that has nothing to show stops polling, does not count as behind, and wakes for the next event.
#include <QSignalSpy>

#include "feed/stream/feed.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

class FeedIdleTest : public QObject {
    Q_OBJECT

  private slots:
    void only_the_console_of_a_healthy_and_quiet_cluster_idles() {
        tests::LiveCluster quiet, troubled;
        console::feed::Feed feed, watchful;
        for (const auto& [live, one] : {std::pair(&quiet, &feed), std::pair(&troubled, &watchful)}) {
            auto options = live->options();
            options.inquiry_first_ms = options.retry_first_ms = 600'000;  // so that a stuck payment causes no events
            QVERIFY(live->start(options).ok());
            if (live == &troubled) {
                QVERIFY(live->client().add_fault("hold COMMIT from T to A", "Ana").ok());
                QVERIFY(live->client().submit(tests::story_payment("STUCK"), std::nullopt, client::Wait::decided).ok());
            }
            one->attach(client::connect({{live->cluster().address(), live->cluster().token_file().string()}}).value());
        }
        QTRY_VERIFY_WITH_TIMEOUT(feed.idle(), 90'000);
        const QSignalSpy ticks(&feed, &console::feed::Feed::secondPassed), watchful_ticks(&watchful, &console::feed::Feed::secondPassed);
        QTRY_VERIFY_WITH_TIMEOUT(watchful_ticks.size() >= 5, 30'000);
        QVERIFY(!watchful.idle());
        QVERIFY(ticks.size() < 3 && feed.idle());
        QVERIFY(feed.lagNs() < 1'500'000'000);

        const auto paid = quiet.client().submit(tests::story_payment("WAKES"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QTRY_VERIFY(feed.view().find(paid->xid));
        QVERIFY(!feed.idle());
    }
};

INDOUBT_TEST(FeedIdleTest);
#include "feed_idle_test.moc"
