// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// An operator whose claim a colleague takes over is notified immediately, in any view, and the notification stays until it is read.
#include <QListWidget>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>
#include <QTimer>
#include <algorithm>
#include <mutex>
#include <set>

#include "client/fake_cluster.h"
#include "console/feed/feed_support.h"
#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "events/order.h"
#include "places/desk/many_pane.h"
#include "shell/notifications/handed_to.h"
#include "shell/notifications/notifications.h"
#include "shell/notifications/taken_over.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "support/typed_note.h"

using namespace indoubt;
using console::widgets::Notice;

namespace {

// One log is unreadable. Releases in the other logs are still returned.
class LogAway : public tests::FakeCluster {
  public:
    base::Result<client::OrderList> orders(const client::OrderQuestion& question) override {
        const std::lock_guard lock(m_mutex);
        m_from.push_back(question.from_hlc);
        client::OrderList list;
        if (m_released && m_released->hlc >= question.from_hlc) list.orders.push_back(*m_released);
        list.complete_until = {0, view::CompleteUntil::Reason::unreadable_log, 0, "the log of B cannot be read"};
        return list;
    }
    void release(view::GivenOrder order) {
        const std::lock_guard lock(m_mutex);
        m_released = std::move(order);
    }
    std::vector<std::int64_t> from() const {  // the start time of each query
        const std::lock_guard lock(m_mutex);
        return m_from;
    }

  private:
    mutable std::mutex m_mutex;
    std::vector<std::int64_t> m_from;
    std::optional<view::GivenOrder> m_released;
};

}  // namespace

class ShellNotificationsTest : public QObject {
    Q_OBJECT

    static bool claim(client::OperatorClient& client, const base::Xid& xid, const std::string& actor, const std::string& remark) {
        client::OrderRequest request;
        request.xid = xid;
        request.action = client::Action::claim;
        request.actor = actor;
        request.reason = remark;
        request.idempotency_key = console::feed::newKey();
        return client.order(request).ok();
    }
    // A colleague takes over the claim as soon as the cluster allows it. Only one of two simultaneous claims succeeds.
    static bool take_over(tests::ConsoleUnderTest& console, const base::Xid& xid, const std::string& remark) {
        return QTest::qWaitFor(
            [&] {
                const auto payment = console.feed().newest().find(xid);
                if (payment && payment->claimed_by == "Ben Roth") return true;
                (void)claim(console.client(), xid, "Ben Roth", remark);
                return false;
            },
            tests::wait_limit_ms);
    }

    static QString textOf(const QSignalSpy& notified) { return notified.last()[0].value<console::shell::Notifications::Line>().text; }

  private slots:
    void cleanupTestCase() { QSettings().clear(); }

    void payments_handed_over_together_open_together_and_other_notifications_stay() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        auto& client = console.client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "test").ok());
        std::set<base::Xid> handed;
        for (int i = 0; i < 3; ++i) {
            const auto paid = client.submit(tests::story_payment("HAND-" + std::to_string(i)), std::nullopt, client::Wait::decided);
            QVERIFY(paid.ok() && claim(client, paid->xid, "Ben Roth", ""));
            handed.insert(paid->xid);
        }
        const auto other = client.submit(tests::story_payment("OTHER"), std::nullopt, client::Wait::decided);
        QVERIFY(other.ok());
        const std::int64_t before = console.feed().liveHlc();
        for (const auto& xid : handed) {
            client::OrderRequest release;
            release.xid = xid;
            release.action = events::OrderKind::release_claim;
            release.actor = "Ben Roth";
            release.reason = "Cara takes these";
            release.idempotency_key = console::feed::newKey();
            QVERIFY(client.order(release).ok());
        }
        console.go(5);
        // A user who arrives later is notified of all of them at once.
        console.context().session->setPerson(QStringLiteral("Cara Lind"), console::feed::Role::Owner);
        console.context().navigator->tell(QStringLiteral("The other one"), other->xid, before);
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) && news->text().contains(QStringLiteral("3 payments")));
        console.shoot(QStringLiteral("news-together"));
        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        const auto* many = console.window().findChild<console::desk::ManyPane*>();
        QTRY_VERIFY(many->isVisible());
        QVERIFY(tests::passSeconds(console.context(), 2));
        QVERIFY(many->isVisible());
        QCOMPARE(std::set<base::Xid>(many->payments().begin(), many->payments().end()), handed);
        QVERIFY2(news->isVisible() && news->text().contains(QStringLiteral("The other one")), qPrintable(news->text()));
        console.shoot(QStringLiteral("news-opened-together"));
        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(!many->isVisible());
        QCOMPARE(console.context().selection->xid(), other->xid);
    }

    void the_notification_of_a_takeover_stays_until_it_is_read() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("drop COMMIT from T to B always", "test").ok());
        base::Xid xids[2];
        for (int i = 0; i < 2; ++i) {
            const auto paid =
                console.client().submit(tests::story_payment("NEWS-" + std::to_string(i)), std::nullopt, client::Wait::decided);
            QVERIFY(paid.ok());
            xids[i] = paid->xid;
            const std::string me = console.context().session->actor();
            QVERIFY(claim(console.client(), paid->xid, me, ""));
            QVERIFY(console.until(paid->xid, [&](const view::Transaction& t) { return t.claimed_by == me; }));
        }
        console.go(5);
        QTRY_VERIFY(!QSettings().allKeys().filter(QStringLiteral("claimed/")).isEmpty());
        const QPointer<QWidget> focus = QApplication::focusWidget();
        QVERIFY(take_over(console, xids[0], "Ana is at lunch"));
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))));
        QVERIFY2(news->text().contains(QStringLiteral("Ben Roth took over NEWS-0 from you: Ana is at lunch")), qPrintable(news->text()));
        QCOMPARE(QApplication::focusWidget(), focus.data());
        for (const auto* timer : news->findChildren<QTimer*>()) QVERIFY(!timer->isActive());  // it does not time out

        // Other messages appear above it, and the next notification is merged into it.
        console.context().navigator->say(QStringLiteral("The note is in the log."));
        const auto all = console.window().findChildren<Notice*>();
        for (const auto* other : all) QVERIFY(other == news || !other->isVisible() || !other->geometry().intersects(news->geometry()));
        QVERIFY(take_over(console, xids[1], ""));
        QTRY_VERIFY(news->text().contains(QStringLiteral("NEWS-1 from you, without a note")) &&
                    news->text().contains(QStringLiteral("NEWS-0")));
        console.shoot(QStringLiteral("news"));

        // All parts of the window are rebuilt, as after a restart.
        console.window().speak(console::shell::Language::Chinese);
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))) && news->text().contains(QStringLiteral("NEWS-0")));
        console.window().speak(console::shell::Language::English);
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))));

        QVERIFY(console.context().commands->run(QStringLiteral("news.open")));
        QCOMPARE(console.context().selection->xid(), xids[1]);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("casePane")));
        QVERIFY(news->isVisible() && !news->text().contains(QStringLiteral("NEWS-1")));
        for (auto* button : news->findChildren<QPushButton*>())
            if (button->accessibleName() == QStringLiteral("Dismiss")) QTest::mouseClick(button, Qt::LeftButton);
        QVERIFY(!news->isVisible());
        QVERIFY(!console.context().commands->run(QStringLiteral("news.open")));
    }

    void a_closed_notification_is_found_again_by_the_notifier_and_by_name() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(!console.find<QAbstractButton>(QStringLiteral("band.news")));  // no notification yet
        const auto paid = console.client().submit(tests::story_payment("NEWS-5"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        const QString text = QStringLiteral("Ben Roth released NEWS-5 and mentioned you: <b>Ana</b> calls her");
        console.context().navigator->tell(text, paid->xid);
        QTRY_VERIFY(console.find<Notice>(QStringLiteral("news")));
        console.keys(Qt::Key_Escape, {});
        QVERIFY(!console.find<Notice>(QStringLiteral("news")));

        // All parts of the window are rebuilt, as after a restart.
        console.window().speak(console::shell::Language::Chinese);
        console.window().speak(console::shell::Language::English);
        QVERIFY(console.untilLive());
        console.go(5);
        console.context().selection->clear();
        const auto list = [&] { return console.find<QListWidget>(QStringLiteral("newsList")); };
        QVERIFY(console.press(QStringLiteral("band.news")));
        QTRY_VERIFY(list() && list()->count() == 1);
        QVERIFY2(list()->item(0)->text().endsWith(text), qPrintable(list()->item(0)->text()));
        QTest::keyClick(list(), Qt::Key_Return);
        QTRY_VERIFY(!list() && console.find<QWidget>(QStringLiteral("casePane")));
        QCOMPARE(console.context().selection->xid(), paid->xid);

        console.keys(Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);  // nothing is unread
        QTRY_VERIFY(list());
        QTest::keyClick(list(), Qt::Key_Escape);
        QTRY_VERIFY(!list());
        console.keys(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("hand-over"));
        const auto* found = console.find<QListView>(QStringLiteral("palette.list"));
        const auto reached = [&] {
            if (found->currentIndex().data().toString().startsWith(QStringLiteral("Show all notifications"))) return true;
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
            return false;
        };
        QTRY_VERIFY(found && reached());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(list());
        QTest::keyClick(list(), Qt::Key_Escape);

        // Other users do not see her notifications.
        console.context().session->setPerson(QStringLiteral("Cara Lind"), console::feed::Role::Owner);
        QTRY_VERIFY(!console.find<QAbstractButton>(QStringLiteral("band.news")));
    }

    // An operator with a customer on the phone needs the suggested wording, which is on the Desk.
    void a_search_for_a_finished_payment_opens_the_desk() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("OVER-7"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        for (const int from : {2, 5}) {
            console.go(from);
            console.context().selection->clear();
            console.keys(Qt::Key_K, Qt::ControlModifier);
            QTRY_VERIFY(qobject_cast<QLineEdit*>(QApplication::focusWidget()));
            QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("OVER-7"));
            QTest::qWait(500);
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
            QTRY_COMPARE(console.context().selection->xid(), paid->xid);
            QCOMPARE(console.window().findChild<console::shell::PlaceStack*>()->current(), QLatin1String("desk"));
        }
    }

    void many_notifications_take_two_lines_cover_nothing_and_close_with_escape() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(2);
        const auto paid = console.client().submit(tests::story_payment("NEWS-9"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        for (int i = 0; i < 5; ++i) console.context().navigator->tell(QStringLiteral("This is %1 ").arg(i) + QString(200, u'x'), paid->xid);
        Notice* news = nullptr;
        QTRY_VERIFY((news = console.find<Notice>(QStringLiteral("news"))));
        QVERIFY2(news->text().contains(QStringLiteral("This is 4")) && news->text().endsWith(QStringLiteral("And 4 more.")),
                 qPrintable(news->text()));
        const auto* places = console.find<QWidget>(QStringLiteral("placesRoom"));
        const auto at = [&](const QWidget* widget) { return QRect(widget->mapTo(&console.window(), QPoint()), widget->size()); };
        QTRY_VERIFY(!at(places).intersects(at(news)));
        const int height = places->height();
        console.keys(Qt::Key_Escape, {});
        QVERIFY(!news->isVisible());
        QTRY_VERIFY(places->height() > height);
        // Unread notifications are kept.
        QVERIFY(console.context().commands->run(QStringLiteral("news.open")));
        QTRY_VERIFY(news->isVisible() && news->text().contains(QStringLiteral("This is 2")));
    }

    void the_user_named_in_a_release_is_notified_once() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& client = fed.cluster().client();
        const QString me = QString::fromStdString(fed.session().actor()), first = me.section(u' ', 0, 0);
        QVERIFY(console::shell::namesPerson(first + QStringLiteral(" takes these"), me));
        QVERIFY(console::shell::namesPerson(QStringLiteral("for ") + me.toLower() + u'.', me));
        QVERIFY(!console::shell::namesPerson(first + QStringLiteral("bel takes these"), me));
        for (const char* person : {"Will Stone", "will"}) {
            QVERIFY(!console::shell::namesPerson(QStringLiteral("it will be late"), QLatin1String(person)));
            QVERIFY(console::shell::namesPerson(QStringLiteral("for Will: call them"), QLatin1String(person)));
        }
        QVERIFY(console::shell::namesPerson(QStringLiteral("@will, please"), QStringLiteral("will")));
        QVERIFY(!console::shell::namesPerson(QStringLiteral("@william, please"), QStringLiteral("will")));
        QVERIFY(!console::shell::namesPerson(QStringLiteral("plan B"), QStringLiteral("b")));
        QVERIFY(console::shell::namesPerson(QStringLiteral("Ben takes these"), QStringLiteral("ben roth")));
        QVERIFY(console::shell::namesPerson(QStringLiteral("J Smith takes these"), QStringLiteral("J Smith")));
        QVERIFY(console::shell::namesPerson(QStringLiteral("请王伟处理"), QStringLiteral("王伟")));
        QVERIFY(console::shell::namesPerson(QStringLiteral("由Ben接手"), QStringLiteral("Ben Roth")));
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = client.submit(tests::story_payment("HAND-1"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok() && claim(client, paid->xid, "Ben Roth", ""));
        client::OrderRequest release;
        release.xid = paid->xid;
        release.action = events::OrderKind::release_claim;
        release.actor = "Ben Roth";
        release.reason = (first + QStringLiteral(" takes these")).toStdString();
        release.idempotency_key = console::feed::newKey();
        {
            const console::shell::HandedTo here(fed.context(), nullptr);
            const QSignalSpy notified(&here, &console::shell::HandedTo::notified);
            QVERIFY(client.order(release).ok());
            QTRY_COMPARE(notified.size(), 1);
            const QString text = textOf(notified);
            QVERIFY2(text.contains(QStringLiteral("Ben Roth released HAND-1 and mentioned you")), qPrintable(text));
        }
        // While no console is watching, a finished payment is released and a note is added to it.
        QVERIFY(client.clear_faults(std::nullopt, "test").ok());
        const auto over = client.submit(tests::story_payment("HAND-2"), std::nullopt, client::Wait::applied);
        QVERIFY(over.ok() && claim(client, over->xid, "Ben Roth", ""));
        release.xid = over->xid;
        release.reason = "Tell the customer, " + first.toStdString();
        release.idempotency_key = console::feed::newKey();
        QVERIFY(client.order(release).ok());
        client::OrderRequest note;
        note.xid = over->xid;
        note.action = events::OrderKind::note;
        note.actor = "Cara Lind";
        note.reason = "They called again";
        note.idempotency_key = console::feed::newKey();
        QVERIFY(client.order(note).ok());
        const console::shell::HandedTo again(fed.context(), nullptr);
        const QSignalSpy notified(&again, &console::shell::HandedTo::notified);
        QTRY_COMPARE(notified.size(), 1);
        QVERIFY2(textOf(notified).contains(QStringLiteral("Ben Roth released HAND-2 and mentioned you")), qPrintable(textOf(notified)));
        QVERIFY(tests::passSeconds(fed.context(), 5));
        QCOMPARE(notified.size(), 1);
    }

    // The releases of the whole week are then queried once a minute, and the newest ones every few seconds.
    void an_unreadable_log_does_not_delay_notifications() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        const auto cluster = std::make_shared<LogAway>();
        fed.context().executor->setClient(cluster);
        const console::shell::HandedTo here(fed.context(), nullptr);
        const QSignalSpy notified(&here, &console::shell::HandedTo::notified);
        const auto whole = [&] {
            const auto from = cluster->from();
            return from.empty() ? 0 : std::count(from.begin(), from.end(), from.front());
        };
        QVERIFY(tests::passSeconds(fed.context(), 10));
        view::GivenOrder release;
        release.xid = base::Xid(base::NodeId::of("T"), 1, 77);
        release.node = base::NodeId::of("T");
        release.lsn = 9;
        release.hlc = fed.feed().liveHlc();
        release.actor = "Ben Roth";
        release.action = base::term(events::word(events::OrderKind::release_claim));
        release.reason = fed.session().actor() + " takes this";
        tests::add_facts(release);
        cluster->release(release);
        QVERIFY(tests::passSeconds(fed.context(), 10));
        QTRY_COMPARE(notified.size(), 1);
        QCOMPARE(whole(), 1);
        QVERIFY(tests::passSeconds(fed.context(), 60));
        QTRY_COMPARE(whole(), 2);
        QCOMPARE(notified.size(), 1);
    }

    void claims_on_one_cluster_are_remembered_while_another_is_open() {
        QSettings().clear();
        tests::FedCluster rhein, elbe;
        QVERIFY(rhein.start() && elbe.start());
        const std::string me = rhein.session().actor();
        QCOMPARE(elbe.session().actor(), me);
        auto& client = rhein.cluster().client();
        QVERIFY(client.add_fault("drop COMMIT from T to B always", "test").ok());
        const auto paid = client.submit(tests::story_payment("NEWS-1"), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok() && claim(client, paid->xid, me, ""));
        const auto isOf = [&](const std::string& who) {
            const auto payment = rhein.feed().newest().find(paid->xid);
            return payment && payment->claimed_by == who;
        };
        {
            const console::shell::TakenOver here(rhein.context(), nullptr);
            QTRY_VERIFY(isOf(me) && !QSettings().allKeys().filter(QStringLiteral("claimed/")).isEmpty());
        }
        {
            const console::shell::TakenOver there(elbe.context(), nullptr);
            QSignalSpy looked(elbe.context().feed, &console::feed::Feed::secondPassed);
            QTRY_VERIFY(looked.size() >= 2);
        }
        QTRY_VERIFY_WITH_TIMEOUT(isOf("Ben Roth") || (claim(client, paid->xid, "Ben Roth", "Ana is away"), false), 15'000);
        const console::shell::TakenOver again(rhein.context(), nullptr);
        const QSignalSpy notified(&again, &console::shell::TakenOver::notified);
        QTRY_COMPARE(notified.size(), 1);
        QVERIFY(textOf(notified).contains(QStringLiteral("Ben Roth took over NEWS-1 from you")));
    }

    void notifications_are_kept_per_cluster_even_for_evicted_payments() {
        QSettings().clear();
        tests::FedCluster rhein, elbe;
        QVERIFY(rhein.start() && elbe.start());
        const auto gone = [](tests::FedCluster& fed) {
            return base::Xid(base::NodeId::of("T"), 1, 77, fed.feed().newest().shape()->tag());
        };
        QWidget window;
        window.show();
        const auto tellAndLeave = [&](tests::FedCluster& fed, const QString& text) {
            const console::shell::Notifications news(fed.context(), &window);
            fed.context().navigator->tell(text, gone(fed));
            delete news.notice();
        };
        tellAndLeave(rhein, QStringLiteral("first of the Rhein"));
        tellAndLeave(elbe, QStringLiteral("of the Elbe"));
        tellAndLeave(rhein, QStringLiteral("second of the Rhein"));  // before the first was shown again
        const console::shell::Notifications news(rhein.context(), &window);
        QTRY_VERIFY(news.notice()->isVisible());
        const QString all = news.notice()->text();
        QVERIFY2(all.contains(QStringLiteral("first of the Rhein")) && all.contains(QStringLiteral("second of the Rhein")),
                 qPrintable(all));
        QVERIFY2(!all.contains(QStringLiteral("Elbe")), qPrintable(all));
        QSignalSpy opened(rhein.context().navigator, &console::feed::Navigator::paymentRequested);
        QVERIFY(rhein.context().commands->run(QStringLiteral("news.open")));
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened[0][0].toString(), QStringLiteral("desk"));  // this view fetches the payment from the cluster
        QCOMPARE(opened[0][1].value<base::Xid>(), gone(rhein));
    }

    void requests_that_are_only_counted_open_one_after_the_other_also_when_the_line_was_closed() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        QWidget window;
        window.show();
        console::shell::Notifications news(fed.context(), &window);
        const auto payment = [&](std::uint64_t seq) {
            return base::Xid(base::NodeId::of("T"), 1, seq, fed.feed().newest().shape()->tag());
        };
        std::vector<console::shell::Notifications::Line> requests;
        for (int i = 1; i <= 4; ++i) requests.push_back({i, {payment(i)}, QStringLiteral("request %1").arg(i)});
        news.setAwaited(requests);
        QVERIFY2(news.notice()->text().endsWith(QStringLiteral("And 3 more.")), qPrintable(news.notice()->text()));
        emit news.notice()->dismissed();  // the newest has been read
        QVERIFY(!news.notice()->isVisible());
        const QSignalSpy opened(fed.context().navigator, &console::feed::Navigator::paymentRequested);
        for (int i = 3; i >= 1; --i) {
            QVERIFY(fed.context().commands->run(QStringLiteral("news.open")));
            QCOMPARE(opened.last()[1].value<base::Xid>(), payment(i));
            QCOMPARE(news.notice()->isVisible(), i > 1);
        }
    }

    // Two colleagues share a computer. Each has their own notifications, and one that is repeated before it is read appears once.
    void a_notification_waits_for_its_recipient() {
        QSettings().clear();
        tests::FedCluster fed;
        QVERIFY(fed.start());
        auto& session = fed.session();
        const QString ana = session.person();
        const console::feed::Role role = session.role();
        QWidget window;
        window.show();
        const console::shell::Notifications news(fed.context(), &window);
        const base::Xid xid(base::NodeId::of("T"), 1, 77, fed.feed().newest().shape()->tag());
        for (int i = 0; i < 2; ++i) fed.context().navigator->tell(QStringLiteral("for Ana"), xid, 5);
        QVERIFY(news.notice()->isVisible());
        QCOMPARE(news.notice()->text().count(QStringLiteral("for Ana")), 1);
        session.setPerson(QStringLiteral("Ben Roth"), role);
        QVERIFY(!news.notice()->isVisible());
        fed.context().navigator->tell(QStringLiteral("for Ben"), xid);
        QVERIFY2(!news.notice()->text().contains(QStringLiteral("for Ana")), qPrintable(news.notice()->text()));
        session.setPerson(ana, role);
        QVERIFY(news.notice()->isVisible() && news.notice()->text().contains(QStringLiteral("for Ana")));
        QVERIFY2(!news.notice()->text().contains(QStringLiteral("for Ben")), qPrintable(news.notice()->text()));
        // This also works while the cluster is disconnected.
        fed.feed().detach();
        session.setPerson(QStringLiteral("Ben Roth"), role);
        QVERIFY2(news.notice()->text().contains(QStringLiteral("for Ben")) && !news.notice()->text().contains(QStringLiteral("for Ana")),
                 qPrintable(news.notice()->text()));
    }
};

INDOUBT_TEST(ShellNotificationsTest);
#include "shell_notifications_test.moc"
