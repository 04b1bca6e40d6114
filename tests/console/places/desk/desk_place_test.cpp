// SPDX-License-Identifier: GPL-3.0-or-later
#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/advice_pane.h"
#include "places/desk/payment_page.h"
#include "places/desk/payment_tabs.h"
#include "places/desk/desk_place.h"
#include "places/desk/force_dialog.h"
#include "places/desk/queue_model.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "places/watch/causes_pane.h"
#include "places/watch/watch_place.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "places/timeline/layout.h"
#include "places/timeline/timeline_canvas.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::tests {

using namespace console;
using desk::Queue;
using events::Outcome;

namespace {

// A console's surroundings fed by a hand-driven cluster.
struct Fed : Surroundings {
    explicit Fed(DeskCase& from) : made(from) { catchUp(); }
    void catchUp() {
        Trace trace{made.takeEvents(), made.xid(), 0};
        show(trace);
        QTRY_VERIFY(feed->view().find(made.xid()) != nullptr);
    }
    view::TransactionPtr payment() const { return feed->view().find(made.xid()); }
    DeskCase& made;
};

template <class T>
T* part(QWidget& of, const char* name) {
    return of.findChild<T*>(QLatin1String(name));
}

QString words(QWidget& of, const char* name) {
    if (auto* elided = part<widgets::ElidedLabel>(of, name)) return elided->text();
    auto* label = part<QLabel>(of, name);
    return label ? label->text() : QStringLiteral("no label %1").arg(QLatin1String(name));
}

QString wordsIn(QWidget& of) {
    QString all;
    for (const auto* label : of.findChildren<QLabel*>()) all += label->text() + u'\n';
    return all;
}

void fill(desk::ForceDialog& dialog, const QString& amount) {
    QTest::keyClicks(part<QLineEdit>(dialog, "forceReason"), QStringLiteral("customer waits"));
    QTest::keyClicks(part<QLineEdit>(dialog, "forceAmount"), amount);
}

}  // namespace

class DeskPlaceTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void a_stuck_payment_is_in_its_queue_with_what_it_holds() {
        auto made = undetermined();
        Fed fed(*made);
        desk::QueueModel model(fed.context(), nullptr);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        QTRY_VERIFY((model.refresh(), model.rowCount() == 1));
        QCOMPARE(model.xidAt(0), made->xid());
        QCOMPARE(model.count(Queue::Stuck), 1);
        QCOMPARE(model.count(Queue::Heuristic), 0);
        QCOMPARE(model.index(0, desk::QueueModel::Reference).data().toString(), QStringLiteral("INV-2042"));
        QCOMPARE(model.index(0, desk::QueueModel::OnHold).data().toString(), QStringLiteral("120.00 EUR"));
        model.setQueue(Queue::Damage);
        QCOMPARE(model.rowCount(), 0);
        model.setFilter(QStringLiteral("is:open"));
        QTRY_COMPARE(model.rowCount(), 1);
    }

    void the_list_stands_still_under_the_hand_and_says_what_is_new() {
        auto made = undetermined();
        Fed fed(*made);
        desk::QueueModel model(fed.context(), nullptr);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        QTRY_VERIFY((model.refresh(), model.rowCount() == 1));
        model.setHeld(true);
        made->restart("T");
        made->passMs(3000);
        const base::Xid settled = made->xid();
        fed.catchUp();
        model.refresh();
        QCOMPARE(model.rowCount(), 1);  // it is settled, and still where it was
        QCOMPARE(model.xidAt(0), settled);
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2043");
        made->passMs(3000);
        fed.catchUp();
        QTRY_COMPARE((model.refresh(), model.pending()), 1);
        QCOMPARE(model.rowCount(), 1);
        model.setHeld(false);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.xidAt(0), made->xid());
        QCOMPARE(model.pending(), 0);
    }

    void forced_outcomes_and_damage_have_their_own_queues_until_forgotten() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        Fed fed(*made);
        desk::QueueModel model(fed.context(), nullptr);
        model.setQueue(Queue::Damage);
        QCOMPARE(model.rowCount(), 1);
        QCOMPARE(model.count(Queue::Damage), 1);
        QCOMPARE(model.count(Queue::Heuristic), 0);  // each payment once, as on Watch
        made->order("A", DeskCase::Order::Forget);
        fed.catchUp();
        model.refresh();
        QCOMPARE(model.rowCount(), 0);
    }

    void a_decision_not_delivered_is_counted_as_watch_counts_it() {
        auto decided = decidedNotTold();
        Fed one(*decided);
        desk::QueueModel model(one.context(), nullptr);
        QTRY_COMPARE((model.refresh(), model.count(Queue::Undelivered)), 1);
        QCOMPARE(one.feed->view().counters(one.feed->nowHlc()).not_delivered, 1u);
        auto forced = undetermined();
        for (const char* node : {"A", "B", "C"}) forced->order(node, DeskCase::Order::ForceRollback);
        Fed other(*forced);
        desk::QueueModel none(other.context(), nullptr);
        none.refresh();
        QCOMPARE(none.count(Queue::Heuristic), 1);
        QCOMPARE(none.count(Queue::Undelivered), 0);  // nobody has decided
        QCOMPARE(other.feed->view().counters(other.feed->nowHlc()).not_delivered, 0u);
    }

    // The diagram's head, the tab and the list count the same events, those of a node that befell the payment included.
    void head_and_tab_say_one_number_of_events() {
        auto made = undetermined();
        Fed fed(*made);
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto number = [](const QString& text) { return text.section(QRegularExpression(QStringLiteral("\\D+")), 0, 0, QString::SectionSkipEmpty); };
        const auto* box = part<QCheckBox>(place, "historyEvents");
        const auto drawn = [&] { return QString::number(place.findChild<timeline::TimelineCanvas*>()->scene().events.size()); };
        const QString head = drawn();
        QVERIFY(head.toInt() > 20);
        QCOMPARE(number(box->text()), head);
        made->passMs(3000);  // it asks and asks
        fed.catchUp();
        QTRY_VERIFY(drawn() != head);
        QTRY_COMPARE(number(box->text()), drawn());
    }

    // Where the eye expects things: head 72 and toolbar 32 with their lines, lane heads 184 at pitch 54.
    void the_desk_stands_on_the_grid() {
        auto made = undetermined();
        Fed fed(*made);
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        QTest::qWait(0);
        auto* canvas = place.findChild<timeline::TimelineCanvas*>();
        const QRect at(canvas->mapTo(&place, QPoint(0, 0)), canvas->size());
        QCOMPARE(at.topLeft(), QPoint(296, 104));
        QCOMPARE(at.bottom() + 1, 356);
        QCOMPARE(part<QWidget>(place, "advicePane")->mapTo(&place, QPoint(0, 0)).x(), 1089);
        const auto geometry = timeline::Geometry::fitting(canvas->size(), 4, true);
        QCOMPARE(geometry.head, 184.0);
        QCOMPARE(geometry.pitch, 54.0);
        for (auto* table : place.findChildren<widgets::DataTable*>())
            if (table->isVisible()) QVERIFY2(!table->horizontalScrollBar()->isVisible(), qPrintable(table->objectName()));
        QVERIFY(!part<widgets::DataTable>(place, "evidenceTable")->verticalScrollBar()->isVisible());
    }

    void a_cause_of_later_is_hidden_in_the_past() {
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2040");
        Fed fed(*made);
        const auto before = fed.feed->totalEvents();
        made->fault("T", "crash before force COMMIT at T");
        made->pay("INV-2041");
        made->passMs(3000);
        fed.catchUp();
        watch::CausesPane watching(fed.context(), nullptr);
        desk::DeskPlace place(fed.context());
        place.show();
        place.activate();
        watching.refresh();
        const auto cards = [&] { return watching.causes() + static_cast<int>(place.findChildren<QWidget*>(QRegularExpression(QStringLiteral("^deskCause\\."))).size()); };
        QCOMPARE(watching.causes(), 1);
        QVERIFY(cards() >= 2);
        fed.feed->scrubTo(before);
        QTRY_VERIFY(fed.feed->isPast() && fed.feed->shownEvents() == before);
        watching.refresh();
        QCOMPARE(watching.causes(), 0);
        QTRY_COMPARE(cards(), 0);
        for (auto* pane : {static_cast<QWidget*>(&watching), static_cast<QWidget*>(&place)})
            for (const auto* label : pane->findChildren<QLabel*>())
                QVERIFY2(!label->text().contains(QStringLiteral("down since")), qPrintable(label->text()));
        fed.feed->setLive();
        QTRY_VERIFY(fed.feed->isLive() && fed.payment());
        watching.refresh();
        QCOMPARE(watching.causes(), 1);
    }

    // Behind now nothing may read as if it were: no age that runs, no "now", no button, nothing to tell the customer.
    void in_the_past_no_pane_speaks_of_now() {
        auto made = undetermined();
        Fed fed(*made);
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        QSettings().setValue("watch/charts", true);
        watch::WatchPlace watch(fed.context(), nullptr);
        watch.resize(1368, 828);
        watch.show();
        watch.activate();
        const auto remarks = [](QWidget& of) {
            QStringList all;
            for (const auto* head : of.findChildren<widgets::PaneHead*>()) all << head->remark();
            return all.join(u'|');
        };
        const auto* evidence = part<widgets::DataTable>(place, "evidenceTable")->model();
        const auto* what = part<widgets::DataTable>(place, "whatIfTable")->model();
        QVERIFY(!remarks(watch).contains(QStringLiteral("as of ")));
        QCOMPARE(evidence->index(1, 5).data().toString(), QStringLiteral("now"));
        QCOMPARE(what->headerData(1, Qt::Horizontal).toString(), QStringLiteral("now"));
        fed.feed->pause();
        QTRY_VERIFY(fed.feed->isPast());
        QTRY_COMPARE(part<widgets::PaneHead>(place, "customerHead")->title(), QStringLiteral("Message at the time"));
        QVERIFY(!part<QPushButton>(place, "copyCustomer")->isEnabled());
        QVERIFY(!part<QPushButton>(place, "readAgain")->isEnabled());
        QVERIFY2(evidence->index(1, 5).data().toString() != QStringLiteral("now"), "nothing of then is read now");
        QCOMPARE(what->headerData(1, Qt::Horizontal).toString(), QStringLiteral("then"));
        QVERIFY2(!remarks(watch).contains(QStringLiteral("live")) && remarks(watch).count(QStringLiteral("as of ")) >= 2, qPrintable(remarks(watch)));
        QTRY_VERIFY2(remarks(watch).contains(QStringLiteral("up to ")), qPrintable(remarks(watch)));  // counted on a worker
        QVERIFY(part<widgets::ElidedLabel>(place, "deskCount")->text().contains(QStringLiteral("as of ")));
        for (auto* pane : {static_cast<QWidget*>(&place), static_cast<QWidget*>(&watch)})
            for (auto* button : pane->findChildren<QPushButton*>()) {
                const bool step = button->objectName().startsWith(QLatin1String("step.")) && button->objectName() != QLatin1String("step.filter");
                QVERIFY2(!step || !button->isEnabled(), qPrintable(button->objectName()));
            }
        fed.feed->setLive();
        QTRY_COMPARE(part<widgets::PaneHead>(place, "customerHead")->title(), QStringLiteral("Tell the customer"));
        QVERIFY(part<QPushButton>(place, "copyCustomer")->isEnabled());
    }

    // Ten quiet minutes make no evidence old: whatever a node had to tell has come.
    void what_a_node_within_reach_says_is_read_now() {
        auto made = undetermined();
        Fed fed(*made);
        fed.feed->setWallClock([later = fed.feed->newest().last_hlc() + 600'000'000'000] { return later; });
        desk::DeskPlace place(fed.context());
        place.show();
        place.activate();
        QCOMPARE(part<widgets::DataTable>(place, "evidenceTable")->model()->index(1, 5).data().toString(), QStringLiteral("now"));
    }

    void the_desk_shows_verdict_evidence_and_customer_words_of_the_selected_payment() {
        auto made = undetermined();
        Fed fed(*made);
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        QCOMPARE(words(place, "adviceTitle"), QStringLiteral("Restart the coordinator"));
        QVERIFY(words(place, "customerWords").contains(QStringLiteral("do not pay again")));
        QCOMPARE(part<widgets::DataTable>(place, "evidenceTable")->model()->rowCount(), 4);
        QCOMPARE(part<widgets::DataTable>(place, "whatIfTable")->model()->rowCount(), 4);
        auto* choice = part<widgets::SegmentedControl>(place, "whatIfChoice");
        QVERIFY(choice);
        choice->setCurrentIndex(1);  // ROLLBACK at A
        const auto* what = part<widgets::DataTable>(place, "whatIfTable")->model();
        QCOMPARE(what->index(3, 2).data().toString(), QStringLiteral("120.00 EUR too much"));
        QCOMPARE(what->index(3, 3).data().toString(), QStringLiteral("balanced, 0.00"));
        QTest::mouseClick(part<QPushButton>(place, "copyCustomer"), Qt::LeftButton);
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("Your payment is pending. The amount is reserved. Please do not pay again until we confirm."));
        QTest::mouseClick(part<QPushButton>(place, "copyTicket"), Qt::LeftButton);
        QVERIFY(QApplication::clipboard()->text().contains(QStringLiteral("INV-2042")));
        shoot(place, QStringLiteral("desk-hand-made"));
    }

    void the_preview_follows_the_chosen_branch() {
        auto made = undetermined();
        Fed fed(*made);
        desk::PaymentPage pane(fed.context(), nullptr);
        pane.resize(1000, 828);
        pane.show();
        pane.tabs()->previewForce({base::NodeId::of("B"), Outcome::commit});
        const auto* choice = part<widgets::SegmentedControl>(pane, "whatIfChoice");
        QCOMPARE(choice->label(choice->currentIndex()), QStringLiteral("Commit"));
        QCOMPARE(part<QComboBox>(pane, "whatIfBank")->currentText(), QStringLiteral("at B"));
        QCOMPARE(part<widgets::DataTable>(pane, "whatIfTable")->model()->index(3, 3).data().toString(), QStringLiteral("119.40 EUR too much"));
    }

    void what_was_asked_of_a_branch_is_no_choice_once_it_is_forced() {
        auto made = undetermined();
        Fed fed(*made);
        desk::PaymentPage pane(fed.context(), nullptr);
        pane.tabs()->previewForce({base::NodeId::of("B"), Outcome::commit});
        made->order("B", DeskCase::Order::ForceCommit);
        fed.catchUp();
        const auto chosen = [&] { return part<widgets::SegmentedControl>(pane, "whatIfChoice"); };
        QTRY_COMPARE((pane.refresh(), chosen()->label(chosen()->currentIndex())), QStringLiteral("Wait"));
    }

    void without_a_cluster_and_in_the_past_nothing_can_be_acted_on() {
        auto made = undetermined();
        Fed fed(*made);
        desk::AdvicePane pane(fed.context(), nullptr);
        pane.resize(260, 800);
        pane.show();
        auto* tell = part<QPushButton>(pane, "act.3");
        QVERIFY(tell && !tell->isEnabled());
        QVERIFY(words(pane, "adviceOff").contains(QStringLiteral("Read-only")));
        fed.feed->pause();
        QTRY_VERIFY(fed.feed->isPast());
        pane.refresh();
        QVERIFY2(words(pane, "adviceOff").contains(QStringLiteral("Past states are read-only")), qPrintable(words(pane, "adviceOff")));
        QVERIFY(!part<QPushButton>(pane, "forceLink")->isEnabled());
    }

    void a_proved_outcome_is_delivered_and_never_forced() {
        auto made = decidedNotTold();
        Fed fed(*made);
        desk::AdvicePane pane(fed.context(), nullptr);
        pane.resize(260, 800);
        pane.show();
        QCOMPARE(words(pane, "adviceTitle"), QStringLiteral("Deliver COMMIT"));
        QVERIFY(!part<QPushButton>(pane, "forceLink")->isEnabled());
    }

    void forgetting_damage_asks_for_a_reason_and_names_the_amount() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        Fed fed(*made);
        QVERIFY(fed.payment()->damage);
        desk::ForgetDialog dialog(fed.context(), made->xid(), base::NodeId::of("A"), nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        QStringList said;
        for (const auto* label : dialog.findChildren<QLabel*>()) said << label->text();
        QVERIFY2(said.join(u'|').contains(QStringLiteral("120.00 EUR at risk")), qPrintable(said.join(u'|')));
        QVERIFY2(said.join(u'|').contains(QStringLiteral("can no longer be compensated here")), qPrintable(said.join(u'|')));
        QVERIFY(!dialog.actButton()->isEnabled());
        QTest::keyClicks(part<QLineEdit>(dialog, "forgetReason"), QStringLiteral("   "));
        QVERIFY(!dialog.actButton()->isEnabled());
        QSignalSpy confirmed(&dialog, &desk::ForgetDialog::confirmed);
        QTest::keyClicks(part<QLineEdit>(dialog, "forgetReason"), QStringLiteral("compensated by INV-9"));
        QVERIFY(dialog.actButton()->isEnabled());
        QTest::mouseClick(dialog.actButton(), Qt::LeftButton);
        QCOMPARE(confirmed.size(), 1);
        QCOMPARE(confirmed[0][0].toString(), QStringLiteral("compensated by INV-9"));
    }

    void no_key_completes_a_forced_outcome() {
        auto made = undetermined();
        Fed fed(*made);
        desk::ForceDialog dialog(fed.context(), made->xid(), {base::NodeId::of("A"), Outcome::abort}, nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        QVERIFY(dialog.findChild<QLineEdit*>(QStringLiteral("forceReason"))->hasFocus() || !dialog.isActiveWindow());
        QSignalSpy acted(&dialog, &widgets::DialogFrame::acted);
        fill(dialog, QStringLiteral("12.00"));
        QVERIFY(!dialog.actButton()->isEnabled());
        part<QLineEdit>(dialog, "forceAmount")->clear();
        QTest::keyClicks(part<QLineEdit>(dialog, "forceAmount"), QStringLiteral("120.00"));
        QVERIFY(!dialog.actButton()->isEnabled());
        dialog.findChild<QComboBox*>()->setCurrentIndex(1);
        QVERIFY(dialog.actButton()->isEnabled());
        dialog.actButton()->setFocus();
        for (const auto key : {Qt::Key_Return, Qt::Key_Enter, Qt::Key_Space}) {
            QTest::keyClick(dialog.actButton(), key);
            QTest::keyClick(part<QLineEdit>(dialog, "forceAmount"), key == Qt::Key_Space ? Qt::Key_Return : key);
        }
        QCOMPARE(acted.count(), 0);
        QVERIFY(wordsIn(dialog).contains(QStringLiteral("press Ctrl+Enter or click the button")));  // and it says why, and what does
        QTest::mouseClick(dialog.actButton(), Qt::LeftButton);
        QCOMPARE(acted.count(), 1);
    }

    void the_dialog_shows_evidence_and_both_endings() {
        auto made = undetermined();
        Fed fed(*made);
        desk::ForceDialog dialog(fed.context(), made->xid(), {base::NodeId::of("A"), Outcome::abort}, nullptr);
        const QString all = wordsIn(dialog);
        QVERIFY2(all.contains(QStringLiteral("T not responding; A in doubt; B in doubt")), qPrintable(all));
        QVERIFY(all.contains(QStringLiteral("120.00 EUR too much")));
        QVERIFY(all.contains(QStringLiteral("consistent, difference 0.00 EUR")));
        // Whose payment, at which branch, what happens there and at the others, what it may cost and whose it is then.
        QVERIFY2(all.contains(QStringLiteral("INV-2042</b>, 120.00 EUR, Mara Lindholm → Velo Atelier, XID ")), qPrintable(all));
        QVERIFY2(all.contains(QStringLiteral("A: the hold of 120.00 EUR on DE1 is released; nothing is debited.")), qPrintable(all));
        QVERIFY2(all.contains(QStringLiteral("B and C stay in doubt and wait for T's decision.")), qPrintable(all));
        QVERIFY2(all.contains(QStringLiteral("heuristic damage is recorded under your name")), qPrintable(all));
        const auto* books = part<widgets::DataTable>(dialog, "forceBooks")->model();
        QCOMPARE(books->rowCount(), 4);
        QCOMPARE(books->index(3, 2).data().toString(), QStringLiteral("120.00 EUR too much"));
        QCOMPARE(books->index(3, 3).data().toString(), QStringLiteral("balanced, 0.00"));
    }

    void evidence_that_changes_under_an_open_dialog_blocks_it() {
        auto made = undetermined();
        Fed fed(*made);
        desk::ForceDialog dialog(fed.context(), made->xid(), {base::NodeId::of("A"), Outcome::commit}, nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        fill(dialog, QStringLiteral("120.00"));
        QVERIFY(dialog.actButton()->isEnabled());
        made->restart("T");  // it presumes abort, and every branch learns so
        made->passMs(3000);
        fed.catchUp();
        QTRY_VERIFY(!dialog.actButton()->isEnabled());
        const QString all = wordsIn(dialog);
        QVERIFY2(all.contains(QStringLiteral("no longer in doubt")) || all.contains(QStringLiteral("The evidence has changed")), qPrintable(all));
    }

    void nothing_stuck_says_so_and_an_empty_queue_says_why() {
        DeskCase made;
        made.pay("INV-2041");
        Fed fed(made);
        fed.selection->clear();
        desk::DeskPlace place(fed.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        QCOMPARE(part<widgets::CountRow>(place, "queue.0")->accessibleName(), QStringLiteral("Stuck: 0"));
        QCOMPARE(words(place, "deskQueueEmpty"), QStringLiteral("No payment is stuck."));
        place.setFilter(QStringLiteral("amount:9999EUR"));
        QTRY_VERIFY2(words(place, "deskQueueEmpty").startsWith(QStringLiteral("No results.")), qPrintable(words(place, "deskQueueEmpty")));
        place.setFilter(QStringLiteral("ref:INV-2041"));
        QTRY_COMPARE(part<widgets::DataTable>(place, "queueTable")->model()->rowCount(), 1);
    }

    void the_advice_stays_beside_the_case_in_a_narrow_window() {
        auto made = undetermined();
        Fed fed(*made);
        desk::DeskPlace place(fed.context());
        place.show();
        place.activate();
        QCoreApplication::processEvents();
        auto* pane = part<QWidget>(place, "casePane");
        auto* advice = part<QWidget>(place, "advicePane");
        const auto at = [&](QWidget* widget) { return widget->mapTo(&place, QPoint(0, 0)); };
        place.resize(1368, 828);
        QVERIFY(at(advice).x() > at(pane).x());  // at once: nothing jumps
        QCOMPARE(at(advice).y(), at(pane).y());
        place.resize(952, 828);
        QVERIFY(at(advice).x() > at(pane).x());
        QCOMPARE(at(advice).y(), at(pane).y());
        QVERIFY(advice->width() + at(advice).x() <= place.width());
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskPlaceTest;
INDOUBT_TEST(DeskPlaceTest);
#include "desk_place_test.moc"
