// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Admin's subscriptions and notification channels on a live cluster. The webhook is tested against the test's own server.
#include "alerts/channels/alert_server.h"
#include "client/api/feed_calls.h"
#include "client/api/rule_calls.h"
#include "console/support/desktop.h"
#include "console/support/pictures.h"
#include "messaging/subscriptions/file.h"
#include "net/security/files.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/alert_bar.h"

using namespace indoubt;

class AdminIntegrationsTest : public QObject {
    Q_OBJECT
    static constexpr int patience_ms = 60'000;

    static bool openIntegrations(tests::ConsoleUnderTest& console) {
        return console.context().commands->run("watch.subscriptions") && tests::appears(console, "channelsPane");
    }
    static QAbstractButton* button(tests::ConsoleUnderTest& console, const char* name) { return console.find<QAbstractButton>(name); }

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
        console.find<QWidget>("subscriptions.empty")->findChild<QAbstractButton*>()->click();
        QVERIFY(tests::appears(console, "subscription.name"));
        console.find<QAbstractButton>("subscription.webhook")->click();
        QTest::qWait(100);
        tests::keepPicture(console.find<QWidget>("subscription")->grab().toImage(), "subscription");
    }

    void the_page_names_and_skips_the_event_that_a_receiver_rejects() {
        using Action = outbox::SubscriptionAction;
        tests::AlertServer receiver;
        receiver.refuse();
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive() && openIntegrations(console));
        const auto begin = [&](Action action) {
            return console.press(QString("subscriptions.action.%1").arg(static_cast<int>(action)), patience_ms) &&
                   tests::appears(console, "subscription");
        };
        const auto listed = [&] { return console.client().feed().subscriptions().value(); };
        QVERIFY(begin(Action::add) && console.type("subscription.name", "orders") &&
                console.type("subscription.types", "payment.committed"));
        button(console, "subscription.webhook")->click();
        button(console, "subscription.cloudEvents")->click();
        QVERIFY(console.type("subscription.url", QString::fromStdString(receiver.address())) && console.type("subscription.parallel", "4"));
        tests::keepPicture(console.find<QWidget>("subscription")->grab().toImage(), "subscription-webhook");
        QVERIFY(console.type("subscription.application", "nobody") && tests::confirm(console, "subscription"));
        QVERIFY(tests::resultOf(console).contains("nobody does not exist"));
        console.find<QLineEdit>("subscription.application")->clear();
        QVERIFY(tests::confirm(console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(!console.find<QWidget>("subscription") && console.click("subscriptionsTable", "orders"), patience_ms);
        QVERIFY(listed().at(0).parallel == 4 && listed().at(0).content_type == outbox::content_type);

        QVERIFY(console.client().submit(tests::story_payment("order-7"), std::nullopt, client::Wait::applied).ok());
        QTRY_VERIFY_WITH_TIMEOUT(console.text("subscriptions.blocking").contains("order-7 (HTTP status 503 at attempt"), patience_ms);
        QVERIFY(console.text("subscriptions.blocking").contains(QString::fromStdString(listed().at(0).blocking_event.id)));
        console.shoot("subscription-blocking");
        QVERIFY(begin(Action::skip) && tests::confirm(console, "subscription") && tests::resultOf(console).contains("Enter a reason"));
        tests::keepPicture(console.find<QWidget>("subscription")->grab().toImage(), "subscription-skip");
        QVERIFY(console.type("subscription.reason", "entered by hand") && tests::confirm(console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(console.row("subscriptionsTable", "orders").contains("connected | 0 s"), patience_ms);
    }

    void a_button_enables_the_notifications_of_a_restored_copy() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().rules().set(rules::ChannelsChange{{}, std::vector<std::string>{"ops@example.org"}, true}, {"Mara"}).ok());
        QVERIFY(openIntegrations(console));
        QTRY_VERIFY(console.text(QStringLiteral("ways.off")).contains(QStringLiteral("restored from a backup")));
        QVERIFY(!button(console, "ways.test.mail")->isEnabled());
        console.shoot(QStringLiteral("rules-off"));
        QVERIFY(console.press(QStringLiteral("ways.on")));
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("ways.off")));
        const auto channels = console.client().rules().list()->channels;
        QVERIFY(!channels.off && channels.mail.size() == 1);
    }

    void each_channel_has_a_test_button_and_shows_the_result() {
        tests::AlertServer server;
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openIntegrations(console));
        QVERIFY(button(console, "ways.test.webhook"));
        QTRY_VERIFY(!button(console, "ways.test.webhook")->isEnabled());
        QVERIFY2(!button(console, "ways.test.webhook")->toolTip().isEmpty(), "it says why");
        const auto outcome = [&] { return console.text(QStringLiteral("ways.outcome.webhook")); };
        QVERIFY(console.type(QStringLiteral("ways.address.webhook"), QStringLiteral("not an address")));
        QVERIFY(console.press(QStringLiteral("ways.keep.webhook")));
        QTRY_VERIFY2(outcome().contains(QStringLiteral("http://")), qPrintable(outcome()));
        QVERIFY(console.type(QStringLiteral("ways.address.webhook"), QString::fromStdString(server.address())));
        QTest::keyClick(console.find<QLineEdit>(QStringLiteral("ways.address.webhook")), Qt::Key_Return);
        QVERIFY(console.press(QStringLiteral("ways.test.webhook")));
        QTRY_VERIFY2(outcome().contains(QStringLiteral("accepted the notification")), qPrintable(outcome()));
        QCOMPARE(server.bodies().size(), std::size_t{1});
        QVERIFY2(server.bodies().front().find("\"test\":true") != std::string::npos, server.bodies().front().c_str());
        console.find<QComboBox>(QStringLiteral("channels.format"))->setCurrentText(QStringLiteral("Slack"));
        QVERIFY(console.press(QStringLiteral("ways.keep.webhook")));
        QVERIFY(console.press(QStringLiteral("ways.test.webhook")));
        QTRY_VERIFY(server.bodies().back().find("\"mrkdwn\":false") != std::string::npos);
        QVERIFY(console.type(QStringLiteral("channels.smtp"), QStringLiteral("smtp://ana:secret@mail.example.org")));
        QVERIFY(console.press(QStringLiteral("ways.keep.mail")));
        QTRY_COMPARE(console.find<QLineEdit>(QStringLiteral("channels.smtp"))->text(), QStringLiteral("smtp://***@mail.example.org"));
        server.refuse();
        QVERIFY(console.press(QStringLiteral("ways.test.webhook")));
        QTRY_VERIFY2(outcome().contains(QStringLiteral("delivery failed")), qPrintable(outcome()));
        QVERIFY2(outcome().contains(QStringLiteral("503")), qPrintable(outcome()));

        QVERIFY(console.press(QStringLiteral("ways.test.window")));
        console.go(1);
        auto* alert = console.find<console::widgets::AlertBar>(QStringLiteral("alertBar"));
        QTRY_VERIFY2_WITH_TIMEOUT(alert->text().startsWith(QStringLiteral("Test alert")), qPrintable(alert->text()), 10000);
        console.shoot(QStringLiteral("rules-ways"));

        QVERIFY(openIntegrations(console));
        console.feed().pause();
        for (const char* name : {"ways.test.window", "ways.test.webhook"}) {
            QTRY_VERIFY2(!button(console, name)->isEnabled(), name);
            QVERIFY2(button(console, name)->toolTip().contains(QStringLiteral("History is read-only")), name);
        }
    }
};

INDOUBT_TEST(AdminIntegrationsTest);
#include "admin_integrations_test.moc"
