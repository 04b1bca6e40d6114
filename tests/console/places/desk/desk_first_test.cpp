// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// An operator is notified when another operator has acted first on a payment, or when the awaited coordinator is back.
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>

#include "console/feed/feed_support.h"
#include "console/support/barriers.h"
#include "places/desk/advice_words.h"
#include "places/desk/desk_place.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskFirstTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { QSettings().clear(); }

    void the_second_operator_with_the_same_action_sees_who_was_first() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = client.submit(tests::story_payment("RACE"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        fed.selection().selectPayment(paid->xid);
        place.activate();
        QPushButton* deliver = nullptr;
        const QString name = QStringLiteral("act.%1").arg(int(desk::Act::Deliver));
        QTRY_VERIFY_WITH_TIMEOUT((place.activate(), deliver = place.findChild<QPushButton*>(name)) && deliver->isEnabled(), 20'000);

        // Her screen does not know yet what Ben has done.
        client::OrderRequest ben;
        ben.xid = paid->xid;
        ben.action = client::Action::deliver;
        ben.actor = "Ben Roth";
        ben.idempotency_key = "ben";
        const auto first = client.order(ben);
        QVERIFY2(first.ok(), first.ok() ? "" : first.error().message.c_str());
        deliver->click();
        QVERIFY(fed.untilKnown(paid->xid));
        const auto* result = place.findChild<QLabel*>(QStringLiteral("adviceResult"));
        QTRY_VERIFY2(result->isVisible() && result->text().contains(QStringLiteral("Ben Roth")), qPrintable(result->text()));
        QVERIFY(tests::passSeconds(fed.context(), 2));
        QVERIFY2(result->isVisible() && result->text().contains(QStringLiteral("Ben Roth")), qPrintable(result->text()));
    }

    void a_waiting_operator_is_notified_that_the_coordinator_is_back() {
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        // B receives nothing even after T restarts, so the restart does not resolve the payment.
        QVERIFY(client.add_fault("crash before force COMMIT at T", "test").ok());
        (void)client.submit(tests::story_payment("WAITS"), std::nullopt, client::Wait::decided);
        const auto xid = client.resolve_reference("WAITS");
        QVERIFY(xid.ok());
        desk::DeskPlace place(fed.context());
        place.show();
        const auto down = [&] {
            const auto* node = fed.feed().newest().node(base::NodeId::of("T"));
            return node && node->state == view::NodeState::down && fed.feed().newest().find(*xid);
        };
        QTRY_VERIFY(down());
        QVERIFY(client.add_fault("cut T and B", "test").ok());
        fed.session().watch(*xid);
        QSignalSpy looked(&fed.feed(), &feed::Feed::secondPassed);
        QTRY_VERIFY(looked.size() >= 2);
        QSignalSpy reported(fed.context().navigator, &feed::Navigator::notificationsRequested);
        QVERIFY(client.node(base::NodeId::of("T"), client::NodeAction::restart, "test").ok());
        QTRY_VERIFY(!reported.isEmpty());
        const QString text = reported[0][0].toString();
        QVERIFY2(text.contains(QStringLiteral("is responding again")) && text.contains(QStringLiteral("WAITS")), qPrintable(text));
        QVERIFY(fed.session().watches(*xid));  // a notification follows when it is resolved
    }
};

INDOUBT_TEST(DeskFirstTest);
#include "desk_first_test.moc"
