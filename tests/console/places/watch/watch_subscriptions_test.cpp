// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/feed_calls.h"
#include "console/support/story_support.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;

class WatchSubscriptionsTest : public QObject {
    Q_OBJECT
    static constexpr int patience_ms = 60'000;

  private slots:
    void the_alert_opens_the_page_which_follows_the_subscription() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        cluster.stop();
        const subscriptions::Table ahead{{"books", {.position = outbox::parse_position("A:1:999999").value()}}};
        QVERIFY(security::write_private_file(cluster.path() + "/subscriptions.json", subscriptions::file_text(ahead)).ok());
        QVERIFY(cluster.start().ok());
        console::shell::Options options;
        options.connectTarget = QString::fromStdString(cluster.cluster().address());
        options.tokenFile = QString::fromStdString(cluster.cluster().token_file().string());
        tests::ConsoleUnderTest console(options);
        QVERIFY(console.untilLive());
        console.go(1);
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QAbstractButton>("firingAlert.0"), patience_ms);
        auto* pages = console.find<console::widgets::SegmentedControl>("watchPages");
        QTRY_COMPARE_WITH_TIMEOUT(pages->label(5), "Subscriptions", patience_ms);
        auto* alert = console.find<console::widgets::AlertBar>("alertBar");
        QTRY_VERIFY_WITH_TIMEOUT(alert->text().contains("check the subscription"), patience_ms);
        QVERIFY(console.press("firingAlert.0"));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QWidget>("subscriptionsPage"), patience_ms);
        const auto row = [&] { return console.row("subscriptionsTable", "books"); };
        QTRY_VERIFY2_WITH_TIMEOUT(row().contains("blocked | unknown"), qPrintable(row()), patience_ms);

        client::FeedCalls& calls = cluster.client().feed();
        QVERIFY(calls.change({.action = outbox::SubscriptionAction::rewind, .name = "books", .position = "now"}, {"Mara"}).ok());
        QVERIFY(calls.acknowledge({.subscription = "books", .error = "<b>full</b>"}).ok());
        QTRY_VERIFY2_WITH_TIMEOUT(row().contains("failing | 0 s") && row().contains("<b>full</b>"), qPrintable(row()), patience_ms);

        QVERIFY(calls.change({outbox::SubscriptionAction::remove, "books"}, {"Mara"}).ok());
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QWidget>("subscriptions.empty"), patience_ms);
        pages->setCurrentIndex(0);
        QCOMPARE(pages->label(5), QString());
    }
};

INDOUBT_TEST(WatchSubscriptionsTest);
#include "watch_subscriptions_test.moc"
