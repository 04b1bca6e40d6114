// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// The window itself: up at once, live soon, keys, palette, a start that fails says why, closing ends the cluster.
#include <QLabel>
#include <QPushButton>

#include "base/reason_code.h"
#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "shell/startup/gui_stats.h"
#include "shell/startup/parts.h"
#include "shell/startup/start_page.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt;

class ShellWindowTest : public QObject {
    Q_OBJECT
  private slots:
    void the_window_is_there_first_and_then_live() {
        QElapsedTimer clock;
        clock.start();
        tests::ConsoleUnderTest console(false);
        QVERIFY(QTest::qWaitForWindowExposed(&console.window()));
        const auto exposed = clock.elapsed();
        QVERIFY(console.untilLive());
        qInfo("exposed after %lld ms, live after %lld ms", exposed, clock.elapsed());
        QVERIFY(console.window().windowTitle().contains(QStringLiteral("SANDBOX")));
        QVERIFY(console.window().windowTitle().contains(QStringLiteral("Local sandbox")));
    }

    void every_place_opens_by_its_key_and_the_palette_finds_a_payment_by_its_reference() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto reply = console.client().submit(tests::story_payment("INV-7001"), std::nullopt, client::Wait::applied);
        QVERIFY(reply.ok());
        QVERIFY(console.until(reply->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        const QStringList order{"watch", "desk", "timeline", "log", "money", "lab", "admin"};
        for (int i = 0; i < order.size(); ++i) {
            QTest::keyClick(&console.window(), static_cast<Qt::Key>(Qt::Key_1 + i), Qt::ControlModifier);
            QTRY_COMPARE(console.window().places()->current(), order[i]);
        }
        QTest::keyClick(&console.window(), Qt::Key_K, Qt::ControlModifier);
        auto* palette = console.window().findChild<console::widgets::CommandPalette*>();
        QTRY_VERIFY(palette->isVisible());
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("7001"));
        QTRY_VERIFY(palette->rows() > 0);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_COMPARE(console.context().selection->xid(), reply->xid);
        QCOMPARE(console.window().places()->current(), QStringLiteral("desk"));
        QTest::keyClick(&console.window(), Qt::Key_F8);
        QVERIFY(console.feed().isPast());
        QTest::keyClick(&console.window(), Qt::Key_End);
        QVERIFY(console.feed().isLive());
    }

    void a_payment_that_is_refused_is_told_of_with_its_reason_and_can_be_opened() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        console.go(6);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("lab"));
        console.keys(Qt::Key_N, Qt::ControlModifier);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("newPayment")));
        QVERIFY(console.choose(QStringLiteral("newPayment.from"), QStringLiteral("Mara")) && console.choose(QStringLiteral("newPayment.to"), QStringLiteral("Velo")));
        QVERIFY(console.type(QStringLiteral("newPayment.amount"), QStringLiteral("999999")) && console.type(QStringLiteral("newPayment.reference"), QStringLiteral("BIG-1")));
        QVERIFY(console.press(QStringLiteral("newPayment.pay")));
        QTRY_VERIFY_WITH_TIMEOUT(!console.said().isEmpty(), 8000);
        QVERIFY2(console.said().startsWith(QStringLiteral("BIG-1 failed: ")) && console.said().contains(QStringLiteral("2480.00 EUR available, 999999.00 EUR requested")), qPrintable(console.said()));
        QVERIFY(!console.find<QWidget>(QStringLiteral("newPayment")));
        const auto refused = console.context().selection->xid();
        QTRY_COMPARE(console.feed().newest().find(refused)->state, view::PaymentState::aborted);  // the cluster answers before its events come
        console.shoot(QStringLiteral("payment-refused"));
        console.context().selection->selectPayment({});
        auto* notice = console.window().findChild<console::widgets::Notice*>(QStringLiteral("notice"));
        QTest::mouseClick(notice->findChild<QAbstractButton*>(), Qt::LeftButton);
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("desk"));
        QCOMPARE(console.context().selection->xid(), refused);
    }

    void abort_from_the_palette_asks_before_it_acts() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(console.client().add_fault("hold YES from C to T", "test").ok());
        const auto reply = console.client().submit(tests::story_payment("INV-7002"), std::nullopt, client::Wait::none);
        QVERIFY(reply.ok());
        QVERIFY(console.until(reply->xid, [](const view::Transaction& t) { return t.in_doubt_hlc != 0; }));
        console.context().selection->selectPayment(reply->xid);
        QTest::keyClick(&console.window(), Qt::Key_K, Qt::ControlModifier);
        auto* palette = console.window().findChild<console::widgets::CommandPalette*>();
        QTRY_VERIFY(palette->isVisible());
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("roll back"));
        QTRY_VERIFY(palette->rows() > 0);
        const QSignalSpy sent(console.context().executor, &console::feed::Executor::started);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QWidget* dialog = nullptr;
        QTRY_VERIFY((dialog = console.find<QWidget>(QStringLiteral("wholeDialog"))));
        auto* confirm = dialog->findChild<QPushButton*>(QStringLiteral("wholeConfirm"));
        QVERIFY2(confirm && !confirm->isEnabled(), "it wants a reason");
        QVERIFY(tests::drain(*console.context().executor));
        QCOMPARE(sent.size(), 0);
        QVERIFY2(console.feed().newest().find(reply->xid)->open() && !console.feed().newest().find(reply->xid)->order, "nothing was ordered yet");
        QVERIFY(console.type(QStringLiteral("wholeReason"), QStringLiteral("customer asked")));
        QVERIFY(console.choose("rollbackChoice", "only the attempt") && console.press(QStringLiteral("wholeConfirm")));
        QVERIFY(console.until(reply->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::aborted && t.order && t.order->reason == "customer asked"; }));
    }

    void a_directory_in_use_is_said_in_the_window_and_retry_is_offered() {
        tests::LiveCluster other;
        QVERIFY(other.start());
        console::shell::Options options;
        options.dataDirectory = QString::fromStdString(other.path());
        console::shell::MainWindow window(options);
        window.show();
        auto* title = window.findChild<QLabel*>(QStringLiteral("startPage.title"));
        QTRY_COMPARE_WITH_TIMEOUT(title->text(), QStringLiteral("The cluster failed to start"), 10000);
        QVERIFY(!window.findChild<QLabel*>(QStringLiteral("startPage.words"))->text().isEmpty());
        QVERIFY(window.findChild<QPushButton*>(QStringLiteral("startPage.retry"))->isVisible());
        QCOMPARE(window.findChild<QPushButton*>(QStringLiteral("startPage.elsewhere"))->text(), QStringLiteral("Open another directory..."));
        QVERIFY2(!window.findChild<console::widgets::TimeBar*>()->isVisible(), "nothing is live, and there is no time to move in");
    }

    void a_cluster_that_cannot_be_reached_is_named_and_nothing_is_claimed_of_it() {
        QTemporaryDir directory;
        console::shell::Options options;
        options.connectTarget = QStringLiteral("127.0.0.1:9");
        options.tokenFile = directory.filePath(QStringLiteral("token"));
        console::shell::MainWindow window(options);
        window.show();
        auto* title = window.findChild<QLabel*>(QStringLiteral("startPage.title"));
        auto* band = window.findChild<console::widgets::EnvironmentBand*>();
        const auto claimsNothing = [&] {
            QCOMPARE(band->accessibleName(), QStringLiteral("Environment unknown: 127.0.0.1:9"));
            QVERIFY2(!window.windowTitle().contains(QStringLiteral("SANDBOX")), qPrintable(window.windowTitle()));
            QVERIFY(!window.findChild<QPushButton*>(QStringLiteral("band.person"))->isVisible());
            QVERIFY(!window.findChild<console::widgets::TimeBar*>()->isVisible());
        };
        claimsNothing();
        QTRY_COMPARE_WITH_TIMEOUT(title->text(), QStringLiteral("Not connected to 127.0.0.1:9"), 10000);
        claimsNothing();
        const QString advice = window.findChild<QLabel*>(QStringLiteral("startPage.advice"))->text();
        QVERIFY2(!advice.contains(QStringLiteral("directory")) && advice.contains(QStringLiteral("--token-file")), qPrintable(advice));
        QCOMPARE(window.findChild<QPushButton*>(QStringLiteral("startPage.elsewhere"))->text(), QStringLiteral("Start a local cluster"));
    }

    void only_ways_out_that_exist_are_offered() {
        using console::shell::startFailure;
        const QString remote = QStringLiteral("bank:7300"), data = QStringLiteral("/data");
        for (const auto& error : {base::unavailable("no route"), base::Error{base::ErrorCode::internal, "odd"}, base::Error{base::ErrorCode::unauthenticated, "no"}}) {
            const auto failure = startFailure(error, remote, data);
            QVERIFY2(!failure.advice.contains(QStringLiteral("directory")), qPrintable(failure.advice));
            QVERIFY(failure.retry && failure.title.contains(remote));
        }
        QVERIFY(startFailure(base::unavailable("no route"), remote, data).title.contains(QStringLiteral("is not responding")));
        const auto newer = startFailure(base::failed_precondition("schema 9 of a newer version", base::ReasonCode::data_too_new), {}, data);
        QVERIFY2(!newer.retry && !newer.elsewhere.isEmpty(), "a second try ends as the first");
        const auto port = startFailure(base::failed_precondition("port 7300 is in use by another program", base::ReasonCode::port_in_use), {}, data);
        QVERIFY2(port.retry && port.elsewhere.isEmpty(), "another directory frees no port");
    }
};

INDOUBT_TEST(ShellWindowTest);
#include "shell_window_test.moc"
