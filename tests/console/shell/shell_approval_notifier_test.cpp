// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Approvers are notified of a request, and the requester of the answer, in every view of the console.
#include <QPushButton>
#include <QSignalSpy>

#include "console/feed/feed_support.h"
#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "events/order.h"
#include "shell/notifications/approval_notifier.h"
#include "shell/notifications/notifications.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using console::widgets::Notice;

namespace {

client::OrderRequest orderOf(const base::Xid& xid, events::OrderKind action, const char* actor, const char* reason) {
    client::OrderRequest order;
    order.xid = xid;
    order.action = action;
    if (action == events::OrderKind::force_rollback) order.branch = NodeId::of("A");
    order.actor = actor;
    order.reason = reason;
    order.idempotency_key = console::feed::newKey();
    return order;
}

// T crashed before deciding, and a forced outcome above 100 EUR needs approval.
base::Xid inDoubt(client::OperatorClient& client, const std::string& reference) {
    const view::UserChange second{view::UserChange::Change::second, {}, {10000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"};
    if (!client.change_users(second).ok() || !client.add_fault("crash before force COMMIT at T", "test").ok()) return {};
    (void)client.submit(tests::story_payment(reference), std::nullopt, client::Wait::decided);
    const auto found = client.resolve_reference(reference);
    return found.ok() ? *found : base::Xid();
}

bool allInDoubt(const view::Transaction& t) {
    return t.branches.size() == 3 && std::ranges::all_of(t.branches, [](const auto& branch) { return branch.in_doubt(); });
}

}  // namespace

class ShellApprovalNotifierTest : public QObject {
    Q_OBJECT
  private slots:
    void cleanupTestCase() { QSettings().clear(); }

    void approvers_are_notified_in_every_view_and_the_requester_gets_the_answer() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& client = console.client();
        const base::Xid xid = inDoubt(client, "TWO-1");
        QVERIFY(!xid.empty() && console.until(xid, allInDoubt));
        QCOMPARE(console.context().session->actor(), std::string("Ana Ruiz"));
        console.go(5);
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, "Ben Roth", "the customer waits")).ok());
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))));
        for (const char* part : {"Ben Roth", "force ROLLBACK", "TWO-1", "the customer waits"})
            QVERIFY2(news->text().contains(QLatin1String(part)), qPrintable(news->text()));
        console.shoot(QStringLiteral("request-news"));

        // A dismissed notification counts as read. A restart shows the requests that are still open.
        for (auto* button : news->findChildren<QPushButton*>())
            if (button->accessibleName() == QStringLiteral("Dismiss")) QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(tests::passSeconds(console.context(), 2));
        QVERIFY(!news->isVisible());
        console.window().speak(console::shell::Language::Chinese);  // rebuilds all widgets
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) && news->text().contains(QStringLiteral("TWO-1")));
        console.window().speak(console::shell::Language::English);
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) &&
                    news->text().contains(QStringLiteral("requests your approval")));
        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("requestBox")));
        QCOMPARE(console.context().selection->xid(), xid);
        QVERIFY(!news->isVisible());

        // Ben is now the user. He is not notified of his own request, but of its answer.
        console.context().session->setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Owner);
        QTRY_VERIFY(!QSettings().allKeys().filter(QStringLiteral("asked/")).isEmpty());
        console.go(6);
        QVERIFY(client.order(orderOf(xid, events::OrderKind::decline_request, "Ana Ruiz", "T is back in ten minutes")).ok());
        QTRY_VERIFY(news->isVisible());
        QVERIFY2(news->text().contains(QStringLiteral("Ana Ruiz declined")) && news->text().contains(QStringLiteral("TWO-1")) &&
                     news->text().contains(QStringLiteral("T is back in ten minutes")),
                 qPrintable(news->text()));
    }

    void opening_the_payment_dismisses_its_notification() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& client = console.client();
        const base::Xid xid = inDoubt(client, "TWO-3");
        QVERIFY(!xid.empty() && console.until(xid, allInDoubt));
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, "Ben Roth", "the customer waits")).ok());
        console.go(5);
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) && news->isVisible());
        console.context().navigator->openPayment(QStringLiteral("desk"), xid);  // not through the notification
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("requestBox")));
        QTRY_VERIFY(!news->isVisible());
    }

    // The user may be looking elsewhere, so the request is announced, and the shortcut opens it for as long as it is pending.
    void a_user_who_has_the_payment_open_is_notified_of_a_new_request() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& client = console.client();
        const base::Xid xid = inDoubt(client, "TWO-4");
        QVERIFY(!xid.empty() && console.until(xid, allInDoubt));
        console.context().navigator->openPayment(QStringLiteral("desk"), xid);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("adviceTitle")));
        QSignalSpy looked(console.context().feed, &console::feed::Feed::secondPassed);
        QTRY_VERIFY(looked.size() >= 2);
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, "Ben Roth", "the customer waits")).ok());
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) && news->text().contains(QStringLiteral("TWO-4")));
        QVERIFY(tests::passSeconds(console.context(), 2));
        QVERIFY(news->isVisible());  // until they have read it
        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(!news->isVisible());
        console.go(5);
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("requestBox")));
        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);  // read, and not answered
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("requestBox")));
    }

    void an_answer_given_while_the_console_was_closed_is_reported_at_its_next_start() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const base::Xid xid = inDoubt(client, "TWO-2");
        QVERIFY(!xid.empty());
        const auto is = [&](const std::function<bool(const view::Transaction&)>& wanted) {
            const auto payment = fed.feed().newest().find(xid);
            return payment && wanted(*payment);
        };
        QTRY_VERIFY(is(allInDoubt));
        const std::string me = fed.session().actor();
        QWidget window;
        const auto kept = [] { return !QSettings().allKeys().filter(QStringLiteral("asked/")).isEmpty(); };
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, me.c_str(), "the customer waits")).ok());
        {
            console::shell::Notifications news(fed.context(), &window);
            const console::shell::ApprovalNotifier here(fed.context(), &news);
            QTRY_VERIFY(kept());
            QVERIFY(!news.notice()->isVisibleTo(&window));  // nobody approves their own request
            delete news.notice();
        }
        QVERIFY(client.order(orderOf(xid, events::OrderKind::approve_request, "Ben Roth", "I have called her")).ok());
        QTRY_VERIFY(is([](const view::Transaction& t) { return t.request->end == view::ForceRequest::End::approved; }));
        QSignalSpy notified(fed.context().navigator, &console::feed::Navigator::notificationsRequested);
        console::shell::Notifications news(fed.context(), &window);
        const console::shell::ApprovalNotifier again(fed.context(), &news);
        QTRY_COMPARE(notified.size(), 1);
        const QString text = notified[0][0].toString();
        QVERIFY2(text.contains(QStringLiteral("Ben Roth approved")) && text.contains(QStringLiteral("I have called her")),
                 qPrintable(text));
        QTRY_VERIFY(news.notice()->isVisibleTo(&window));
    }

    void an_earlier_answer_to_a_command_line_request_is_reported_once() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const base::Xid xid = inDoubt(client, "TWO-4");
        QVERIFY(!xid.empty());
        const std::string me = fed.session().actor();
        const auto payment = [&] { return fed.feed().newest().find(xid); };
        QTRY_VERIFY(payment() && allInDoubt(*payment()));
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, me.c_str(), "the customer waits")).ok());
        QVERIFY(client.order(orderOf(xid, events::OrderKind::decline_request, "Ben Roth", "T is back in ten minutes")).ok());
        QTRY_VERIFY(payment()->request && payment()->request->end == view::ForceRequest::End::declined);
        QSignalSpy notified(fed.context().navigator, &console::feed::Navigator::notificationsRequested);
        QWidget window;
        for (int start = 0; start < 2; ++start) {
            console::shell::Notifications news(fed.context(), &window);
            const console::shell::ApprovalNotifier here(fed.context(), &news);
            QTRY_COMPARE(notified.size(), 1);
            QVERIFY(tests::passSeconds(fed.context(), 4));
            delete news.notice();
        }
        QCOMPARE(notified.size(), 1);
        const QString text = notified[0][0].toString();
        QVERIFY2(text.contains(QStringLiteral("Ben Roth declined")) && text.contains(QStringLiteral("T is back in ten minutes")),
                 qPrintable(text));
    }

    // T is down, so the cluster is queried for older requests at each start.
    void an_older_answer_is_reported_once_while_a_newer_request_for_the_same_payment_stands() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const base::Xid xid = inDoubt(client, "TWO-5");
        QVERIFY(!xid.empty());
        const std::string me = fed.session().actor();
        const auto payment = [&] { return fed.feed().newest().find(xid); };
        QTRY_VERIFY(payment() && allInDoubt(*payment()));
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, me.c_str(), "the customer waits")).ok());
        QVERIFY(client.order(orderOf(xid, events::OrderKind::decline_request, "Ben Roth", "T is back in ten minutes")).ok());
        QVERIFY(!client.order(orderOf(xid, events::OrderKind::force_rollback, me.c_str(), "it is not back")).ok());
        QTRY_VERIFY(payment()->to_approve() && payment()->request->reason == "it is not back");
        const QSignalSpy notified(fed.context().navigator, &console::feed::Navigator::notificationsRequested);
        QWidget window;
        for (int start = 0; start < 2; ++start) {
            console::shell::Notifications news(fed.context(), &window);
            const console::shell::ApprovalNotifier here(fed.context(), &news);
            QTRY_COMPARE(notified.size(), 1);
            QVERIFY(tests::passSeconds(fed.context(), 4));
            delete news.notice();
        }
        QCOMPARE(notified.size(), 1);
    }
};

INDOUBT_TEST(ShellApprovalNotifierTest);
#include "shell_approval_notifier_test.moc"
