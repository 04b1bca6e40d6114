// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/alerts/subscription_alerts.h"

#include "support/test_main.h"

using namespace indoubt;

class SubscriptionAlertsTest : public QObject {
    Q_OBJECT
    using State = outbox::SubscriptionState;
    static constexpr std::int64_t second = 1'000'000'000;
    operators::SubscriptionAlerts m_alerts;

    static outbox::Subscription lagging(const char* name, std::int64_t seconds, State state = State::disconnected) {
        outbox::Subscription subscription;
        subscription.name = name;
        subscription.lag_ns = seconds * second;
        subscription.state = state;
        return subscription;
    }
    // "+a@61" for an alert that fires at second 61, and "-a@61" when it resolves.
    static QString described(const std::vector<events::Alert>& alerts) {
        QStringList parts;
        for (const auto& alert : alerts)
            parts << (alert.firing ? "+" : "-") + QString::fromStdString(alert.rule).remove("subscription/") + "@" +
                         QString::number(alert.since_ns / second);
        return parts.join(' ');
    }
    QString at(std::int64_t seconds, const std::vector<outbox::Subscription>& list) {
        return described(m_alerts.update(list, seconds * second));
    }

  private slots:
    void init() { m_alerts = {}; }

    void each_subscription_fires_once_and_does_not_flap() {
        QCOMPARE(at(1, {lagging("a", 0), lagging("b", 0)}), "");
        QCOMPARE(at(100, {lagging("a", 61), lagging("b", 60)}), "+a@100");
        QCOMPARE(at(101, {lagging("a", 62), lagging("b", 61, State::connected)}), "+b@101");
        QCOMPARE(at(102, {lagging("a", 31), lagging("b", 30)}), "-b@101");
        QCOMPARE(at(103, {lagging("a", 61), lagging("b", 59)}), "");
        QCOMPARE(at(104, {}), "-a@100");
    }

    void an_alert_names_the_event_that_blocks_now() {
        auto stuck = lagging("a", 900, State::failing);
        const auto texts = [&](std::int64_t seconds) {
            QStringList found;
            for (const auto& alert : m_alerts.update(std::vector{stuck}, seconds * second))
                found << described({alert}) + " " + QString::fromStdString(alert.text.english()).section("waits for ", 1);
            return found.join('\n');
        };
        stuck.blocking_event = {"1/committed", "order-7", 500, 9};
        QCOMPARE(texts(1), "");
        QCOMPARE(texts(61), "+a@61 event 1/committed of payment order-7 (HTTP status 500 at attempt 9)");
        ++stuck.blocking_event.attempts;
        QCOMPARE(texts(62), "");
        stuck.blocking_event = {"2/committed", "order-8", 422, 1};
        QCOMPARE(texts(63), "");
        stuck.blocking_event.attempts = 5;
        QCOMPARE(texts(64), "+a@61 event 2/committed of payment order-8 (HTTP status 422 at attempt 5)");
    }

    void a_new_or_resumed_subscription_has_a_minute() {
        QCOMPARE(at(1, {lagging("a", 900)}), "");
        QCOMPARE(at(60, {lagging("a", 900)}), "");
        QCOMPARE(at(61, {lagging("a", 900)}), "+a@61");
        QCOMPARE(at(62, {lagging("a", 900, State::paused)}), "-a@61");
        QCOMPARE(at(200, {lagging("a", 900)}), "");
        QCOMPARE(at(201, {lagging("a", 0, State::blocked)}), "+a@201");
    }

    void an_alert_continues_after_a_restart_and_while_the_lag_is_unknown() {
        m_alerts.resume({"subscription/a", 5 * second});
        QCOMPARE(at(10, {lagging("a", 900)}), "");
        auto unknown = lagging("a", 0);
        unknown.unread_nodes = {"A"};
        QCOMPARE(at(100, {unknown}), "");
        QCOMPARE(described(m_alerts.update(base::data_loss(base::verbatim("damaged")), 101 * second)), "+*@101");
        QCOMPARE(at(102, {lagging("a", 0)}), "-*@101 -a@5");
    }
};

INDOUBT_TEST(SubscriptionAlertsTest);
#include "subscription_alerts_test.moc"
