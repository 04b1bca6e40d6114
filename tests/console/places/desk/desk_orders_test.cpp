// SPDX-License-Identifier: GPL-3.0-or-later
// What the Desk sends: for the payment that was meant, whatever is selected by the time it is confirmed, and with reasons that the log
// keeps in one language.
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTableView>
#include <atomic>
#include <chrono>
#include <mutex>
#include <semaphore>

#include "console/places/desk/desk_cases.h"
#include "console/support/pictures.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/advice_pane.h"
#include "places/desk/payment_page.h"
#include "places/desk/force_dialog.h"
#include "shell/startup/language.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "client/fake_cluster.h"

namespace indoubt::tests {

using namespace console;
using client::Action;
using desk::Act;

namespace {

class Orders : public FakeCluster {
  public:
    base::Result<client::OrderReply> order(const client::OrderRequest& request) override {
        if (request.action == Action::deliver && slow) (void)m_asked.try_acquire_for(std::chrono::seconds(20));
        const std::lock_guard lock(m_mutex);
        m_taken.push_back(request);
        if (const auto fails = std::exchange(m_fails, std::nullopt)) return *fails;
        return client::OrderReply{"done: A has booked what was decided; the damage there is compensated", {}};
    }
    std::atomic<bool> slow = false;  // a delivery takes until `answer()`
    void answer() { m_asked.release(); }
    void fail(base::Error with) {  // once, the next order
        const std::lock_guard lock(m_mutex);
        m_fails = std::move(with);
    }
    std::vector<client::OrderRequest> taken() const {
        const std::lock_guard lock(m_mutex);
        return m_taken;
    }

  private:
    mutable std::mutex m_mutex;
    std::binary_semaphore m_asked{0};
    std::vector<client::OrderRequest> m_taken;
    std::optional<base::Error> m_fails;
};

// A pane beside a cluster that takes every order.
struct AtDesk : Surroundings {
    explicit AtDesk(DeskCase& made) {
        executor->setClient(cluster);
        show({made.takeEvents(), made.xid(), 0});
        pane = std::make_unique<desk::AdvicePane>(context(), nullptr);
        pane->resize(260, 900);
        pane->show();
    }
    ~AtDesk() { executor->setClient(nullptr); }
    bool press(Act act, const QString& tail = {}) {
        auto* button = pane->findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(act)) + tail);
        if (!button || !button->isEnabled()) return false;
        button->click();
        return true;
    }
    template <class Dialog>
    bool confirm(const char* reason) {
        auto* dialog = pane->findChild<Dialog*>();
        if (!dialog) return false;
        QTest::keyClicks(dialog->template findChild<QLineEdit*>(QLatin1String(reason)), QStringLiteral("customer waits"));
        if (!dialog->actButton()->isEnabled()) return false;
        dialog->actButton()->click();
        return true;
    }
    std::shared_ptr<Orders> cluster = std::make_shared<Orders>();
    std::unique_ptr<desk::AdvicePane> pane;
};

std::unique_ptr<DeskCase> damaged() {
    auto made = decidedNotTold();
    made->order("A", DeskCase::Order::ForceRollback);
    made->restart("T");
    made->passMs(3000);
    return made;
}

}  // namespace

class DeskOrdersTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    // What came of it makes the advice too high. Whoever presses again must not press beside the button.
    void buttons_stay_where_they_are_when_a_scroll_bar_appears_data() {
        QTest::addColumn<int>("width");
        QTest::newRow("beside the case") << 260;
        QTest::newRow("below the case") << 620;
    }
    void buttons_stay_where_they_are_when_a_scroll_bar_appears() {
        QFETCH(int, width);
        auto made = decidedNotTold();
        AtDesk at(*made);
        auto* bar = at.pane->findChild<QScrollArea*>()->verticalScrollBar();
        at.pane->resize(width, 200);
        QTRY_VERIFY(bar->maximum() > 0);
        at.pane->resize(width, 200 + bar->maximum());  // just high enough
        QTRY_VERIFY(!bar->isVisible());
        const auto places = [&] {
            QMap<QString, QRect> found;
            for (const auto* button : at.pane->findChildren<QPushButton*>())
                if (button->objectName().startsWith(QStringLiteral("act."))) found[button->objectName()] = {button->mapTo(at.pane.get(), QPoint()), button->size()};
            return found;
        };
        const auto before = places();
        QVERIFY(before.size() > 1);
        QVERIFY(at.press(Act::Deliver));
        at.pane->resize(width, 200);  // below the case its other half may be the higher one
        QTRY_VERIFY(bar->isVisible());
        QCOMPARE(places(), before);
        keepPicture(at.pane->grab().toImage(), QStringLiteral("advice-bar-%1").arg(width));
    }

    void what_is_confirmed_is_carried_out_though_another_payment_is_selected_meanwhile_data() {
        QTest::addColumn<int>("act");
        QTest::newRow("compensate") << int(Act::Compensate);
        QTest::newRow("forget") << int(Act::Forget);
    }
    void what_is_confirmed_is_carried_out_though_another_payment_is_selected_meanwhile() {
        QFETCH(int, act);
        const Act asked = static_cast<Act>(act);
        auto made = damaged();
        AtDesk here(*made);
        const base::Xid meant = made->xid();
        QVERIFY(here.commands->run(QStringLiteral("payment.banks")));
        QVERIFY(here.press(asked, asked == Act::Forget ? QStringLiteral(".A") : QString()));
        made->pay("INV-2043");
        here.show({made->takeEvents(), made->xid(), 0});
        QVERIFY(here.selection->xid() != meant);
        QSignalSpy said(here.navigator.get(), &feed::Navigator::noticeRequested);
        QVERIFY(asked == Act::Compensate ? here.confirm<desk::CompensateDialog>("compensateReason") : here.confirm<desk::ForgetDialog>("forgetReason"));
        QTRY_COMPARE(here.cluster->taken().size(), std::size_t(1));
        const auto order = here.cluster->taken().front();
        QCOMPARE(order.xid, meant);
        QCOMPARE(order.reason, std::string("customer waits"));
        QVERIFY(order.action == (asked == Act::Compensate ? Action::compensate : Action::forget));
        QTRY_COMPARE(said.size(), 1);  // and what came of it is told, with the payment's name
        QVERIFY2(said[0][0].toString().startsWith(QStringLiteral("INV-2042: done")), qPrintable(said[0][0].toString()));
    }

    void compensating_shows_every_booking_before_it_is_ordered_and_asks_for_a_reason() {
        auto made = damaged();
        AtDesk here(*made);
        desk::CompensateDialog dialog(here.context(), made->xid(), base::NodeId::of("A"), nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        const auto* bookings = dialog.findChild<QTableView*>(QStringLiteral("compensateBookings"))->model();
        QCOMPARE(bookings->rowCount(), 1);
        QCOMPARE(bookings->index(0, 2).data().toString(), QStringLiteral("−120.00 EUR"));
        QCOMPARE(bookings->index(0, 3).data().toString(), QStringLiteral("2,360.00 EUR"));
        QVERIFY(!dialog.actButton()->isEnabled());
        QSignalSpy confirmed(&dialog, &desk::CompensateDialog::confirmed);
        QTest::keyClicks(dialog.findChild<QLineEdit*>(QStringLiteral("compensateReason")), QStringLiteral("T had decided COMMIT"));
        QTest::keyClicks(dialog.findChild<QLineEdit*>(QStringLiteral("compensateTicket")), QStringLiteral("OPS-7"));
        QTest::keyClick(&dialog, Qt::Key_Return);
        QCOMPARE(confirmed.size(), 0);  // in a field Enter goes on
        dialog.actButton()->setFocus();
        QTest::keyClick(dialog.actButton(), Qt::Key_Return);
        QCOMPARE(confirmed.size(), 0);  // It moves money, so Enter does not confirm.
        QTest::mouseClick(dialog.actButton(), Qt::LeftButton);
        QCOMPARE(confirmed.size(), 1);
        // Somebody else was quicker: nothing is ordered on what no longer holds.
        made->order("A", DeskCase::Order::Compensate);
        here.show({made->takeEvents(), made->xid(), 0});
        QTRY_VERIFY(!dialog.actButton()->isEnabled());
    }

    // A note is for the payment that was read when it was begun, and what came of an order is told with the payment's name.
    void an_answer_on_its_way_stays_with_the_payment_that_it_is_about() {
        auto made = decidedNotTold();
        AtDesk here(*made);
        desk::PaymentPage pane(here.context(), nullptr);
        pane.resize(1000, 828);
        pane.show();
        emit here.feed->secondPassed();
        const base::Xid meant = made->xid();
        auto* note = pane.findChild<QPushButton*>(QStringLiteral("note"));
        emit note->clicked();
        auto* dialog = pane.findChild<desk::NoteDialog*>();
        QVERIFY(dialog);
        here.cluster->slow = true;
        QVERIFY(here.press(Act::Deliver));
        made->restart("T");
        made->passMs(3000);
        made->pay("INV-2043");
        here.show({made->takeEvents(), made->xid(), 0});
        QVERIFY(here.selection->xid() != meant);
        QSignalSpy said(here.navigator.get(), &feed::Navigator::noticeRequested);
        here.cluster->answer();
        QTRY_COMPARE(said.size(), 1);
        QVERIFY2(said[0][0].toString().startsWith(QStringLiteral("INV-2042: ")), qPrintable(said[0][0].toString()));
        QVERIFY(!here.pane->findChild<QLabel*>(QStringLiteral("adviceResult"))->isVisible());
        QTest::keyClicks(dialog->findChild<QLineEdit*>(QStringLiteral("noteWords")), QStringLiteral("called back"));
        dialog->actButton()->click();
        QTRY_COMPARE(here.cluster->taken().size(), std::size_t(2));
        QCOMPARE(here.cluster->taken().back().action, Action::note);
        QCOMPARE(here.cluster->taken().back().xid, meant);
    }

    // What had no answer may be written down all the same, and is sent again as it was: then it is written once. What was refused is
    // refused for good, by its key.
    void a_note_that_is_not_recorded_stands_there_again_data() {
        QTest::addColumn<QString>("lookAgain");
        QTest::addColumn<base::Error>("error");
        QTest::addColumn<bool>("same");
        const base::Error late{base::ErrorCode::deadline_exceeded, "T has not written it down yet"};
        QTest::newRow("late") << QString() << late << true;
        QTest::newRow("late, with a time") << QStringLiteral("10 min") << late << true;
        QTest::newRow("away") << QStringLiteral("10 min") << base::unavailable("T is down") << true;
        QTest::newRow("refused") << QStringLiteral("10 min") << base::invalid_argument("reason: no card numbers") << false;
    }
    void a_note_that_is_not_recorded_stands_there_again() {
        QFETCH(QString, lookAgain);
        QFETCH(base::Error, error);
        QFETCH(bool, same);
        auto made = decidedNotTold();
        AtDesk here(*made);
        desk::PaymentPage pane(here.context(), nullptr);
        pane.resize(1000, 828);
        pane.show();
        emit here.feed->secondPassed();
        emit pane.findChild<QPushButton*>(QStringLiteral("note"))->clicked();
        const QPointer<desk::NoteDialog> dialog = pane.findChild<desk::NoteDialog*>();
        QVERIFY(dialog);
        auto* words = dialog->findChild<QLineEdit*>(QStringLiteral("noteWords"));
        QTest::keyClicks(words, QStringLiteral("she calls back at six"));
        QTest::keyClicks(dialog->findChild<QLineEdit*>(QStringLiteral("lookAgain")), lookAgain);
        const auto press = [&](const char* says) {
            QSignalSpy said(here.navigator.get(), &feed::Navigator::noticeRequested);
            dialog->actButton()->click();
            return QTest::qWaitFor([&] { return !said.isEmpty(); }, tests::wait_limit_ms) && said[0][0].toString().contains(QLatin1String(says));
        };
        here.cluster->fail(error);
        QVERIFY(press("Not recorded"));
        QVERIFY(dialog && dialog->isVisible());
        QCOMPARE(words->text(), QStringLiteral("she calls back at six"));
        QTest::qWait(5);  // "10 min" from now is another time
        QVERIFY(press("Note added"));
        QTRY_VERIFY(!dialog);
        const auto taken = here.cluster->taken();
        QCOMPARE(taken.size(), std::size_t{2});
        QCOMPARE(taken[0].idempotency_key == taken[1].idempotency_key, same);
        QCOMPARE(taken[0].look_again_ns == taken[1].look_again_ns, same);
    }

    // Whoever pressed it would wait for nothing.
    void what_cannot_work_while_the_coordinator_is_away_is_not_offered() {
        for (const auto make : {undetermined, oneNeverAsked}) {
            auto made = make();
            AtDesk here(*made);
            for (const Act act : {Act::AskCoordinator, Act::ReadLog})
                QVERIFY(!here.pane->findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(act))));
        }
        auto made = undetermined();
        AtDesk here(*made);
        QVERIFY(here.press(Act::TellMe));
    }

    // Two branches to compensate: whoever has done the one has the pointer where the other would come.
    void buttons_hold_still_while_somebody_aims_at_them() {
        DeskCase made;
        made.fault("T", "crash after force COMMIT at T");
        made.pay("INV-2042");
        made.passMs(3000);
        for (const char* node : {"A", "B"}) made.order(node, DeskCase::Order::ForceRollback);
        made.restart("T");
        made.passMs(3000);
        AtDesk here(made);
        auto* around = here.pane->findChild<QWidget*>(QStringLiteral("adviceSteps"));
        const auto compensate = [&](const QString& at) -> QPushButton* {
            here.pane->refresh();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCoreApplication::processEvents();
            for (auto* button : around->findChildren<QPushButton*>())
                if (button->text().contains(QStringLiteral("Compensate at ") + at)) return button;
            return nullptr;
        };
        QVERIFY(compensate(QStringLiteral("A")) && compensate(QStringLiteral("B")));
        const QRect before = compensate(QStringLiteral("B"))->geometry();
        around->setAttribute(Qt::WA_UnderMouse);
        made.order("A", DeskCase::Order::Compensate);
        here.show({made.takeEvents(), made.xid(), 0});
        QVERIFY(compensate(QStringLiteral("A")) && !compensate(QStringLiteral("A"))->isEnabled());
        QCOMPARE(compensate(QStringLiteral("B"))->geometry(), before);
        QVERIFY(compensate(QStringLiteral("B"))->isEnabled());
        around->setAttribute(Qt::WA_UnderMouse, false);
        QVERIFY(!compensate(QStringLiteral("A")) && compensate(QStringLiteral("B")));
    }

    void a_reason_that_the_console_gives_is_logged_in_english_whatever_it_speaks() {
        auto made = oneNeverAsked();
        shell::speak(shell::Language::Chinese);
        const auto english = qScopeGuard([] { shell::speak(shell::Language::English); });
        AtDesk here(*made);
        QVERIFY(here.press(Act::AskToRefuse));
        QTRY_VERIFY(QApplication::activeModalWidget());
        QVERIFY(here.cluster->taken().empty());
        QApplication::activeModalWidget()->findChild<QComboBox*>()->setCurrentIndex(1);
        QTest::mouseClick(QApplication::activeModalWidget()->findChild<QAbstractButton*>("refuseConfirm"), Qt::LeftButton);
        QTRY_COMPARE(here.cluster->taken().size(), std::size_t(1));
        QCOMPARE(here.cluster->taken().front().reason, std::string("asked to refuse before voting"));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskOrdersTest;
INDOUBT_TEST(DeskOrdersTest);
#include "desk_orders_test.moc"
