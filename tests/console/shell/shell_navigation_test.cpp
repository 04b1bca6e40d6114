// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Navigation across the window: a record is selected in the Log, lists follow a step through time, and a payment's next step takes three
// keys.
#include <QTableView>
#include <algorithm>
#include <limits>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "places/log/log_model.h"
#include "places/log/log_pane.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/time_bar.h"

using namespace indoubt;

class ShellNavigationTest : public QObject {
    Q_OBJECT

    // T has logged COMMIT and crashes before any participant receives it.
    static base::Xid unreported(tests::ConsoleUnderTest& console, const char* reference) {
        if (!console.client().add_fault("crash after force COMMIT at T", "test").ok()) return {};
        (void)console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::none);
        base::Xid xid;
        const bool there = QTest::qWaitFor(
            [&] {
                for (const auto& one : console.feed().view().open_transactions())
                    if (const auto t = console.feed().view().find(one); t && t->state == view::PaymentState::blocked && t->decision_durable)
                        xid = one;
                return !xid.empty();
            },
            tests::wait_limit_ms);
        return there ? xid : base::Xid{};
    }

  private slots:
    void show_the_record_opens_the_log_with_that_record_chosen() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = unreported(console, "INV-7101");
        QVERIFY(!xid.empty());
        auto* log = console.window().findChild<console::log::LogPane*>();
        log->setFilter(QStringLiteral("kind:crash"));  // an earlier filter, which would hide the record
        console.context().navigator->openPayment(QStringLiteral("desk"), xid);
        QVERIFY(console.press(QStringLiteral("act.7")));
        QTRY_VERIFY(log->isVisible());
        QTRY_VERIFY(log->table()->currentIndex().isValid());
        const auto shown = log->model()->eventAt(log->table()->currentIndex().row());
        QVERIFY(shown.kind == events::EventKind::append && shown.record() && shown.record()->kind == events::RecordKind::decision);
        QCOMPARE(shown.xid, xid);
        QCOMPARE(shown.lsn, console.feed().view().find(xid)->decision_lsn);
        QVERIFY(log->table()->viewport()->rect().intersects(log->table()->visualRect(log->table()->currentIndex())));
        QVERIFY(tests::passSeconds(console.context(), 1));  // a refresh keeps the selection
        QCOMPARE(console.context().selection->event(), shown.ref());
        QCOMPARE(log->model()->eventAt(log->table()->currentIndex().row()).ref(), shown.ref());
    }

    void alt_left_returns_to_the_results_data() {
        QTest::addColumn<QString>("place");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("list");
        QTest::newRow("Desk") << "desk"
                              << "deskFilter"
                              << "queueTable";
        QTest::newRow("Watch") << "watch"
                               << "paymentsFilter"
                               << "paymentsTable";
    }
    void alt_left_returns_to_the_results() {
        QFETCH(QString, place);
        QFETCH(QString, field);
        QFETCH(QString, list);
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        for (const char* reference : {"BACK-1", "BACK-2", "BACK-3", "OTHER-1"})
            QVERIFY(console.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::applied).ok());
        console.context().navigator->openFiltered(place, QStringLiteral("ref:BACK"));
        auto* table = console.find<QTableView>(list);
        QTRY_COMPARE(table->model()->rowCount(), 3);
        table->setFocus();
        table->setCurrentIndex(table->model()->index(1, 0));
        QCoreApplication::processEvents();
        const base::Xid opened = console.context().selection->xid();
        QTest::keyClick(table, Qt::Key_Return);
        const auto* places = console.window().places();
        QCOMPARE(places->current(), QStringLiteral("desk"));
        if (place == QLatin1String("desk")) console.go(3);
        const QString opens = places->current();
        QVERIFY(opens != place);

        console.keys(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(places->current(), place);
        QCOMPARE(console.find<QLineEdit>(field)->text().trimmed(), QStringLiteral("ref:BACK"));
        QTRY_VERIFY(table->model()->rowCount() == 3 && table->currentIndex().row() == 1);
        QCoreApplication::processEvents();
        console.keys(Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(places->current(), opens);
        QCOMPARE(console.context().selection->xid(), opened);
    }

    void three_keys_deliver_the_decision_of_a_payment() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = unreported(console, "INV-7102");
        QVERIFY(!xid.empty());
        console.go(2);
        auto* queue = console.find<QTableView>(QStringLiteral("queueTable"));
        QTRY_VERIFY(queue && queue->model()->rowCount() == 1);
        queue->setFocus(Qt::TabFocusReason);  // immediately, without waiting for a redraw
        QAbstractButton* next = nullptr;
        QStringList passed;
        for (int keys = 0; keys < 1 && !next; ++keys) {
            console.keys(Qt::Key_F6, {});
            const auto* focus = QApplication::focusWidget();
            passed << (focus ? focus->objectName() : QStringLiteral("nothing"));
            if (passed.last() == QStringLiteral("act.4")) next = console.find<QAbstractButton>(passed.last());
        }
        QVERIFY2(next, qPrintable(passed.join(QStringLiteral(", "))));
        QVERIFY2(next->text().startsWith(QStringLiteral("Deliver COMMIT")), qPrintable(next->text()));
        QTest::keyClick(next, Qt::Key_Return);
        QVERIFY(console.until(xid, [](const view::Transaction& t) {
            return std::all_of(t.branches.begin(), t.branches.end(),
                               [](const view::Branch& b) { return b.phase == view::BranchPhase::committed; });
        }));
        // The focus must not move to another action button.
        QTRY_VERIFY(!console.find<QAbstractButton>(QStringLiteral("act.4")));
        QVERIFY(QApplication::focusWidget() && !QApplication::focusWidget()->objectName().startsWith(QStringLiteral("act.")));
    }

    // As the list of shortcuts says: from the list, F6 and Enter take the next step, and F6 alone cycles the focus regardless of earlier
    // clicks.
    void the_next_step_is_two_keys_away_from_the_list() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto xid = unreported(console, "INV-7104");
        QVERIFY(!xid.empty());
        console.context().navigator->openPayment(QStringLiteral("desk"), xid);
        const auto focus = [] { return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString(); };
        const auto next = QStringLiteral("act.4"), history = QStringLiteral("historyTable"), queue = QStringLiteral("queueTable");
        for (const auto& clicked : {QStringLiteral("act.3"), QStringLiteral("copyCustomer")}) {
            QVERIFY(console.press(clicked));
            for (const QString& pane : {QStringLiteral("caseTab"), history}) {
                console.keys(Qt::Key_F6, {});
                QCOMPARE(focus(), pane);
            }
        }
        QVERIFY(console.click(history, console.rows(history).value(1)));
        for (const QString& pane : {queue, next}) {
            console.keys(Qt::Key_F6, {});
            QCOMPARE(focus(), pane);
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(console.until(xid, [](const view::Transaction& t) {
            return std::ranges::all_of(t.branches, [](const view::Branch& b) { return b.phase == view::BranchPhase::committed; });
        }));
    }

    void event_lists_follow_steps_through_time() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto paid = console.client().submit(tests::story_payment("INV-7103"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok() && console.until(paid->xid, [](const view::Transaction& t) { return t.state == view::PaymentState::committed; }));
        auto& selection = *console.context().selection;
        auto* bar = console.window().findChild<console::widgets::TimeBar*>();
        console.context().navigator->openPayment(QStringLiteral("timeline"), paid->xid);
        auto* events = console.find<QTableView>(QStringLiteral("timelineEvents"));
        QVERIFY(events);
        for (int step = 0; step < 8; ++step) {
            // The first step starts from the newest event, and more events may have arrived in the meantime.
            const auto before = step == 0 ? std::numeric_limits<quint64>::max() : console.feed().shownEvents();
            emit bar->stepBackRequested();
            QTRY_VERIFY(console.feed().steps() && console.feed().shownEvents() < before);
            QCOMPARE(selection.event(), console.feed().lastShown());
            QCOMPARE(selection.xid(), paid->xid);
        }
        QTRY_COMPARE(events->currentIndex().row(), events->model()->rowCount() - 1);  // the last event at that time
        console.go(4);
        auto* log = console.window().findChild<console::log::LogPane*>();
        for (int step = 0; step < 3; ++step) {
            emit bar->stepBackRequested();
            QTRY_VERIFY(console.feed().steps() && selection.event() == console.feed().lastShown());
            QTRY_VERIFY(log->table()->currentIndex().isValid());
            QCOMPARE(log->model()->eventAt(log->table()->currentIndex().row()).ref(), selection.event());
        }
        console.feed().setLive();
        QVERIFY(selection.event().empty());
        QVERIFY(log->table()->atEnd());
    }
};

INDOUBT_TEST(ShellNavigationTest);
#include "shell_navigation_test.moc"
