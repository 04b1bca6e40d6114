// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/feed/subscription_store.h"
#include "service/standby/gateway_pair.h"
#include "support/test_main.h"

using namespace indoubt;

class SharedSubscriptionsTest : public QObject {
    Q_OBJECT
    using Stub = tests::FakeGateway::Stub;

    static grpc::StatusCode add(const tests::FakeGateway& gateway) {
        v1::SetSubscriptionRequest request;
        request.set_action(v1::SUBSCRIPTION_ACTION_ADD);
        request.set_name("books");
        request.set_position("start");
        request.set_actor("Mara");
        return gateway.call(&Stub::SetSubscription, request).first.error_code();
    }
    static int count(const tests::FakeGateway& gateway) { return gateway.call(&Stub::ListSubscriptions).second.subscriptions_size(); }

  private slots:
    void a_new_primary_has_the_subscriptions() {
        tests::GatewayPair pair;
        QCOMPARE(add(pair.second), grpc::OK);
        pair.first.stop();
        pair.second.promote();
        QCOMPARE(count(pair.second), 1);
    }

    void without_the_store_nothing_is_changed_logged_or_read() {
        tests::GatewayPair pair;
        pair.shared.down = true;
        QCOMPARE(add(pair.first), grpc::UNAVAILABLE);
        QCOMPARE(pair.first.acts, 0);
        pair.shared.down = false;
        QCOMPARE(add(pair.first), grpc::OK);
        operators::SubscriptionStore store(pair.first, {});
        QVERIFY(store.open("books", "Mara").ok());
        pair.shared.down = true;
        QVERIFY(!store.open("books", "Mara").ok());
    }

    void an_unconfirmed_write_is_adopted_without_ending_payment_streams() {
        tests::GatewayPair pair;
        tests::TokenContext context;
        const auto payments = Stub(pair.first.channel()).Pay(&context);
        pair.shared.loses_responses = true;
        QCOMPARE(add(pair.first), grpc::UNAVAILABLE);
        QTRY_COMPARE_WITH_TIMEOUT(count(pair.first), 1, 60'000);
        payments->WritesDone();
        QCOMPARE(payments->Finish().error_code(), grpc::OK);
    }
};

INDOUBT_TEST(SharedSubscriptionsTest);
#include "shared_subscriptions_test.moc"
