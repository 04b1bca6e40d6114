// SPDX-License-Identifier: GPL-3.0-or-later
// Watch under the pointer: the list and a card's buttons do not move, ended causes are marked, and "Open" finds the intended payment.
#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QSplitter>
#include <QtTest>

#include "console/places/timeline/timeline_scenes.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_model.h"
#include "places/watch/payments_pane.h"
#include "places/watch/watch_place.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class WatchHandTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;

    struct Open {
        explicit Open(Script& script) : s(script), place((hear(), all.context())) {
            place.resize(1368, 828);
            place.show();
            place.activate();
            pane = place.findChild<watch::CausesPane*>();
        }
        void hear() {  // delivers the events since the last call
            all.show(Trace{{s.log.begin() + heard, s.log.end()}, {}, 0});
            heard = static_cast<std::ptrdiff_t>(s.log.size());
        }
        void look() {
            pane->refresh();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QCoreApplication::processEvents();
        }
        QWidget* card() const { return pane->findChild<widgets::CauseCard*>(); }
        QString said() const {
            QString words;
            for (const auto* label : place.findChildren<QLabel*>())
                if (label->isVisible()) words += label->text() + u'\n';
            return words;
        }
        Script& s;
        std::ptrdiff_t heard = 0;
        Surroundings all;
        watch::WatchPlace place;
        watch::CausesPane* pane;
    };

    static Script today() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        return s;
    }

    static void crashUndecided(Script& s, const base::Xid& xid, const events::PaymentPtr& payment) {
        s.all_yes(xid, payment);
        s.crash(s.T);
        s.wait_ns(3 * second);
        s.ask(xid, s.A);
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void the_list_freezes_under_the_pointer_and_counts_new_payments() {
        Script s = today();
        s.commit(s.xid(1), s.payment("INV-1"));
        Open watch(s);
        auto* table = watch.place.payments()->table();
        auto* model = watch.place.payments()->model();
        QTRY_COMPARE(model->rowCount(), 1);
        table->setHandRest(600'000);
        QTest::mousePress(table->viewport(), Qt::LeftButton, {}, QPoint(40, 8));
        QVERIFY(table->holds());
        s.commit(s.xid(2), s.payment("INV-2"));
        s.commit(s.xid(3), s.payment("INV-3"));
        watch.hear();
        auto* more = [&]() -> QPushButton* {
            QPushButton* button = nullptr;
            return QTest::qWaitFor(
                       [&] {
                           return (button = table->findChild<QPushButton*>(QStringLiteral("newRows"))) &&
                                  button->text() == QStringLiteral("2 new");
                       },
                       tests::wait_limit_ms)
                       ? button
                       : nullptr;
        }();
        QVERIFY(more && more->isVisible());
        QCOMPARE(model->rowCount(), 1);
        QCOMPARE(model->xidAt(0), s.xid(1));
        QTest::mouseClick(more, Qt::LeftButton);
        QTRY_COMPARE(model->rowCount(), 3);
        QCOMPARE(model->xidAt(0), s.xid(3));
        QVERIFY(!more->isVisible());
    }

    // A slow node has recovered, so no action is needed.
    void an_ended_cause_is_marked_and_suggests_no_action() {
        Script s = today();
        for (std::uint64_t i = 1; i <= 4; ++i) {
            const auto pay = s.payment("INV-" + std::to_string(i));
            s.begin(s.xid(i), pay);
            s.prepare_all(s.xid(i), pay);
            for (const auto node : {s.A, s.C}) s.vote_yes(s.xid(i), pay, node);
            s.wait_ns(3 * second);
            s.vote_yes(s.xid(i), pay, s.B);
            s.decide_commit(s.xid(i));
            s.all_committed(s.xid(i), pay, false);
        }
        s.commit(s.xid(5), s.payment("INV-5"));
        Open watch(s);
        QTRY_COMPARE(watch.pane->causes(), 1);
        const QString said = watch.said();
        QVERIFY2(said.contains(QStringLiteral("B responsive again since")), qPrintable(said));
        QVERIFY2(said.contains(QStringLiteral("No action needed.")), qPrintable(said));
        QVERIFY(static_cast<widgets::CauseCard*>(watch.card())->actions().isEmpty());
        const auto* alert = watch.place.findChild<widgets::AlertBar*>(QStringLiteral("alertBar"));
        QVERIFY2(alert->isCalm() && alert->text().contains(QStringLiteral("is responding normally again, since")),
                 qPrintable(alert->text()));
    }

    void a_cause_that_became_damage_is_not_shown_as_ended() {
        Script s = today();
        const auto pay = s.payment("INV-1");
        s.all_yes(s.xid(1), pay);
        s.force(s.xid(1), pay, s.A, events::Outcome::abort);
        Open watch(s);
        QTRY_COMPARE(watch.pane->causes(), 1);
        watch.place.findChild<QSplitter*>(QStringLiteral("watchRows"))->setSizes({280, 500});  // room for two cards
        watch.look();
        watch.card()->parentWidget()->setAttribute(Qt::WA_UnderMouse);  // freezes all cards
        s.decide_commit(s.xid(1));
        s.damage(s.xid(1), s.A, events::Outcome::commit);
        watch.hear();
        watch.look();
        const QString said = watch.said();
        QVERIFY2(said.contains(QStringLiteral("at risk")), qPrintable(said));
        QVERIFY2(said.contains(QStringLiteral("No longer a cause")), qPrintable(said));
        QVERIFY2(!said.contains(QStringLiteral("No action needed")), qPrintable(said));
    }

    void buttons_do_not_move_while_the_pointer_is_on_the_card() {
        Script s = today();
        const auto pay = s.payment("INV-1");
        crashUndecided(s, s.xid(1), pay);
        Open watch(s);
        QTRY_COMPARE(watch.pane->causes(), 1);
        watch.look();
        const auto buttons = [&] {
            QStringList all;
            for (const auto* button : static_cast<widgets::CauseCard*>(watch.card())->actions())
                all << QStringLiteral("%1 at %2,%3").arg(button->objectName()).arg(button->x()).arg(button->y());
            return all;
        };
        const QStringList before = buttons();
        QCOMPARE(before.size(), 2);
        watch.card()->setAttribute(Qt::WA_UnderMouse);
        s.restart(s.T);
        s.wait_ns(second / 10);
        s.ask(s.xid(1), s.A);
        watch.hear();
        watch.look();
        QCOMPARE(watch.pane->causes(), 1);
        QCOMPARE(buttons(), before);
        QVERIFY(!static_cast<widgets::CauseCard*>(watch.card())->actions().front()->isEnabled());
        watch.card()->setAttribute(Qt::WA_UnderMouse, false);
        watch.look();
        QVERIFY2(buttons().front().startsWith(QStringLiteral("step.cause.retry")), qPrintable(buttons().join(u'\n')));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::WatchHandTest;
INDOUBT_TEST(WatchHandTest);
#include "watch_hand_test.moc"
