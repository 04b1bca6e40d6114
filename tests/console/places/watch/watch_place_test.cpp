// SPDX-License-Identifier: GPL-3.0-or-later
// Watch as a person meets it in an incident: the counters stay whole, hidden columns are said.
#include <QAbstractButton>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "console/support/barriers.h"
#include "feed/text/cause_words.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "places/watch/causes_pane.h"
#include "places/watch/payments_columns.h"
#include "places/watch/payments_pane.h"
#include "places/watch/watch_place.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::tests {

using namespace console;
using watch::PaymentsModel;

class WatchPlaceTest : public QObject {
    Q_OBJECT

    static void show(Surroundings& all, DeskCase& made) { all.show(Trace{made.takeEvents(), made.xid(), 0}); }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void counters_stay_whole_while_a_cause_is_open_data() {
        QTest::addColumn<QSize>("size");
        QTest::newRow("1440") << QSize(1368, 828);
        QTest::newRow("1280") << QSize(1208, 648);
        QTest::newRow("1024") << QSize(952, 568);
    }
    void counters_stay_whole_while_a_cause_is_open() {
        QFETCH(QSize, size);
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        watch::WatchPlace place(all.context());
        place.resize(size);
        place.show();
        place.activate();
        auto* pane = place.findChild<watch::CausesPane*>();
        QTRY_COMPARE(pane->causes(), 1);
        QTest::qWait(0);
        const auto rows = pane->findChildren<widgets::CountRow*>(QRegularExpression(QStringLiteral("^counter\\.")));
        QCOMPARE(rows.size(), 4);
        for (const auto* row : rows) {
            QCOMPARE(row->isHidden(), row->accessibleName().endsWith(QStringLiteral(": 0")));
            if (row->isHidden()) continue;
            const QRect at(row->mapTo(pane, QPoint(0, 0)), row->size());
            QVERIFY2(pane->rect().contains(at) && row->height() >= 24 && !row->visibleRegion().isEmpty() && row->visibleRegion().boundingRect() == row->rect(),
                     qPrintable(QStringLiteral("%1 at %2,%3 %4x%5").arg(row->text()).arg(at.x()).arg(at.y()).arg(at.width()).arg(at.height())));
            QVERIFY2(row->width() >= row->sizeHint().width(), qPrintable(row->text()));
        }
        // Also the card is whole: nothing scrolls.
        const auto* card = pane->findChild<widgets::CauseCard*>();
        QCOMPARE(card->visibleRegion().boundingRect(), card->rect());
        QCOMPARE(pane->findChild<QScrollArea*>()->verticalScrollBar()->maximum(), 0);
    }

    // An alert comes and goes under the operator's mouse: nothing below it moves.
    void an_alert_that_ends_moves_nothing() {
        auto made = undetermined();
        Surroundings all;
        watch::WatchPlace place(all.context());
        place.resize(1208, 648);
        place.show();
        place.activate();
        tests::drainEvents();
        auto* alert = place.findChild<widgets::AlertBar*>(QStringLiteral("alertBar"));
        const auto top = [&](const char* name) { return place.findChild<QWidget*>(QLatin1String(name))->mapTo(&place, QPoint(0, 0)).y(); };
        const int before = top("watchRows");
        QVERIFY(alert->isCalm());
        show(all, *made);
        place.activate();
        QTRY_VERIFY(!alert->isCalm() && alert->isVisible());
        tests::drainEvents();
        QCOMPARE(top("watchRows"), before);
        emit alert->acknowledged();
        QVERIFY(alert->isCalm());
        QVERIFY2(alert->text().contains(QStringLiteral("1 acknowledged alert")), qPrintable(alert->text()));
        tests::drainEvents();
        QCOMPARE(top("watchRows"), before);
        made->restart("T");
        made->passMs(3000);
        show(all, *made);
        place.activate();
        QTRY_COMPARE(alert->text().trimmed(), QStringLiteral("No alerts."));
        tests::drainEvents();
        QCOMPARE(top("watchRows"), before);
    }

    // A number that opens another number of payments is no number: each counter and each card, whatever goes wrong beside it.
    void counters_and_cards_open_as_many_payments_as_they_say_data() {
        QTest::addColumn<int>("which");
        QTest::addColumn<QString>("causes");
        QTest::newRow("COMMIT does not reach B") << 0 << QStringLiteral("not_delivered 1");
        QTest::newRow("damage at A and at B, one made good, one forced as decided, T down") << 1 << QStringLiteral("damage 1, damage 1, heuristic 1, node_down 1");
        QTest::newRow("one waits behind the lock of one that is stuck") << 2 << QStringLiteral("not_delivered 1");
        QTest::newRow("more at A than can be named, one at B") << 4 << QStringLiteral("damage 1, damage 13");
        QTest::newRow("T has just gone down") << 3 << QStringLiteral("node_down 1");
    }
    void counters_and_cards_open_as_many_payments_as_they_say() {
        QFETCH(int, which);
        QFETCH(QString, causes);
        using Order = DeskCase::Order;
        auto made = std::make_unique<DeskCase>();
        made->pay("INV-2030");
        if (which == 0) {
            made->fault("T", "drop COMMIT from T to B always");
            made->pay("INV-2031");
            made->passMs(5000);
        } else if (which == 1) {
            damageAt(*made, "A", "INV-2031");
            made->order("A", Order::Compensate);
            damageAt(*made, "A", "INV-2032");
            damageAt(*made, "B", "INV-2033");
            made->fault("T", "crash after force COMMIT at T");
            made->pay("INV-2034");
            made->order("C", Order::ForceCommit);
            made->restart("T");
            made->passMs(3000);
            made->fault("T", "crash before force COMMIT at T");
            made->pay("INV-2035");
            made->passMs(3000);
        } else if (which == 2) {
            made->oneDebitAtATime();
            made->fault("T", "drop COMMIT from T to A always");
            made->pay("INV-2031");
            made->passMs(5000);
            made->pay("INV-2032");
        } else if (which == 3) {
            made->fault("T", "crash before force COMMIT at T");
            made->pay("INV-2031");
        } else {
            for (int i = 0; i < 13; ++i) damageAt(*made, "A", "INV-" + std::to_string(2031 + i));
            damageAt(*made, "B", "INV-2050");
        }
        Surroundings all;
        show(all, *made);
        all.feed->pause();  // else the clock runs on while this looks
        QTRY_VERIFY(all.feed->isPast());
        watch::WatchPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        auto* pane = place.findChild<watch::CausesPane*>();
        auto* model = place.payments()->model();
        pane->refresh();
        // The list is filtered on a worker: from all of them, or an earlier answer would do.
        const auto opens = [&](std::size_t count, const std::vector<base::Xid>& payments, const auto& press) {
            place.payments()->setFilter({});
            if (!QTest::qWaitFor([&] { return model->matching() == all.feed->view().size(); }, tests::wait_limit_ms)) return false;
            press();
            return !place.payments()->filter().isEmpty() && QTest::qWaitFor([&] {
                return model->matching() == count && std::all_of(payments.begin(), payments.end(), [&](const base::Xid& xid) { return model->rowOf(xid) >= 0; });
            }, tests::wait_limit_ms);
        };
        for (auto* row : pane->findChildren<widgets::CountRow*>(QRegularExpression(QStringLiteral("^counter\\.")))) {
            const auto count = row->accessibleName().section(QStringLiteral(": "), -1).toUInt();
            const bool waits = which == 2 && row->text().startsWith(QStringLiteral("waiting"));
            QVERIFY(!waits || count == 1);
            const bool same = opens(count, waits ? std::vector{made->xid()} : std::vector<base::Xid>(), [&] { row->click(); });  // who waits, not who lets wait
            QVERIFY2(same, qPrintable(QStringLiteral("%1 opens %2 with %3").arg(row->accessibleName()).arg(model->matching()).arg(place.payments()->filter())));
        }
        const auto known = all.feed->view().causes(all.feed->nowHlc());
        static constexpr const char* kinds[] = {"node_down", "node_suspended", "no_answer", "held_message", "cut_link", "lock_wait", "not_delivered", "heuristic", "damage"};
        QStringList found;
        for (const auto& cause : known) {
            found << QStringLiteral("%1 %2").arg(QLatin1String(kinds[int(cause.kind)])).arg(cause.payments.size());
            auto* card = pane->findChild<widgets::CauseCard*>(QStringLiteral("cause.") + feed::keyOf(cause));
            QVERIFY(card);
            for (const bool button : {false, true}) {
                const bool same = opens(cause.payments.size(), cause.payments, [&] {
                    if (button) card->findChild<QAbstractButton*>(QStringLiteral("step.filter"))->click();
                    else QTest::keyClick(card, Qt::Key_Space);
                });
                QVERIFY2(same, qPrintable(QStringLiteral("%1 opens %2 with %3").arg(found.last()).arg(model->matching()).arg(place.payments()->filter())));
            }
        }
        if (!known.empty()) {  // and the alert opens those of the cause it tells of
            auto* alert = place.findChild<widgets::AlertBar*>(QStringLiteral("alertBar"));
            QVERIFY2(opens(known.front().payments.size(), known.front().payments, [&] { emit alert->opened(); }), qPrintable(place.payments()->filter()));
        }
        found.sort();
        QCOMPARE(found.join(QStringLiteral(", ")), causes);
    }

    void the_newest_stay_in_sight_when_a_payment_was_chosen_elsewhere() {
        DeskCase made;
        for (int i = 0; i < 40; ++i) made.pay("INV-" + std::to_string(2031 + i));
        Surroundings all;
        show(all, made);
        watch::WatchPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto* model = place.payments()->model();
        QTRY_COMPARE(model->rowCount(), 40);
        const auto* bar = place.findChild<widgets::DataTable*>(QStringLiteral("paymentsTable"))->verticalScrollBar();
        QTRY_VERIFY(bar->maximum() > 0);
        place.hide();
        all.context().selection->selectPayment(model->xidAt(39));
        place.show();
        QVERIFY(tests::drain(*all.executor));
        QCOMPARE(bar->value(), 0);
        all.context().selection->selectPayment(model->xidAt(38));  // beside the list: it shows where the payment is
        QTRY_VERIFY(bar->value() > 0);
    }

    // What does not fit is named in the menu, and the person chooses; the choice is there again in the next window.
    void hidden_columns_are_said_and_can_be_shown() {
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        const auto opened = [&] {
            auto place = std::make_unique<watch::WatchPlace>(all.context());
            place->resize(1768, 828);
            place->show();
            place->activate();
            return place;
        };
        auto place = opened();
        const auto shown = [&] { return place->payments()->table()->shownColumns(); };
        const int usual = shown();
        QVERIFY(!place->payments()->table()->isColumnHidden(PaymentsModel::XidColumn));
        const auto choose = [&](const QString& name) {
            const std::unique_ptr<QMenu> menu(place->payments()->table()->columnsMenu(nullptr));
            for (auto* entry : menu->actions())
                if (entry->text() == name) return entry->trigger(), true;
            return false;
        };
        auto* table = place->payments()->table();
        QVERIFY(choose(QStringLiteral("end-to-end id")));
        QVERIFY(!table->isColumnHidden(PaymentsModel::EndToEnd));
        QCOMPARE(shown(), usual + 1);
        QTRY_COMPARE(table->model()->rowCount(), 1);
        QVERIFY(!table->model()->index(0, PaymentsModel::DebtorAccount).data().toString().isEmpty());
        QVERIFY(choose(QStringLiteral("waiting")));
        place->resize(1528, 648);
        QTest::qWait(0);
        QVERIFY(table->isColumnHidden(PaymentsModel::XidColumn));  // no room for it there
        QVERIFY(choose(QStringLiteral("XID (does not fit)")));            // asked for all the same: it scrolls
        QVERIFY(!table->isColumnHidden(PaymentsModel::XidColumn));
        place = opened();
        table = place->payments()->table();
        QVERIFY(!table->isColumnHidden(PaymentsModel::EndToEnd) && table->isColumnHidden(PaymentsModel::Waiting));
        QVERIFY(choose(QStringLiteral("Default columns")));
        QCOMPARE(shown(), usual);
    }

    void a_filter_is_pinned_under_a_name() {
        Surroundings all;
        watch::WatchPlace place(all.context());
        place.resize(1208, 648);
        place.show();
        place.setFilter(QStringLiteral("party:Mara"));
        QTimer::singleShot(0, &place, [] {
            QWidget* menu = QApplication::activePopupWidget();
            for (QAction* entry : menu->actions())
                if (entry->text() == QLatin1String("Pin this filter...")) entry->trigger();
            menu->close();
        });
        place.findChild<QAbstractButton*>(QStringLiteral("paymentsMore"))->click();
        auto* dialog = place.findChild<widgets::DialogFrame*>(QStringLiteral("pinFilter"));
        QVERIFY(dialog);
        dialog->findChild<QLineEdit*>()->setText(QStringLiteral("Mara"));
        dialog->actButton()->click();
        QTRY_COMPARE(QSettings().value(QStringLiteral("watch/pinned")).toStringList(), QStringList{QStringLiteral("Mara\tparty:Mara")});
        QVERIFY(place.findChild<QWidget*>(QStringLiteral("pinned.Mara")));
    }

    void the_columns_stand_in_the_order_of_their_numbers() {
        const auto columns = PaymentsModel::describe();
        QCOMPARE(columns.size(), qsizetype{PaymentsModel::ColumnCount});
        using M = PaymentsModel;
        for (const auto& [column, id] : {std::pair{M::Started, "started"}, {M::Votes, "votes"}, {M::LastEvent, "last_event"}, {M::EndToEnd, "end_to_end_id"},
                                         {M::DebtorAccount, "debtor_account"}, {M::Claimed, "claimed_by"}})
            QCOMPARE(QByteArray(columns[column].id), QByteArray(id));
    }

    // Earlier versions kept a choice by number: 3 was the reference, 10 how many wait, 12 the end-to-end id, 22 who has claimed it.
    void columns_that_were_chosen_by_number_are_those_that_were_meant() {
        QSettings().setValue(QStringLiteral("columns/paymentsTable"), QStringList{QStringLiteral("10")});
        QSettings().setValue(QStringLiteral("columnsShown/paymentsTable"), QStringList{QStringLiteral("12"), QStringLiteral("22")});
        QSettings().setValue(QStringLiteral("columnWidths/paymentsTable"), QStringList{QStringLiteral("3:222")});
        auto made = undetermined();
        Surroundings all;
        show(all, *made);
        watch::WatchPlace place(all.context());
        place.resize(1768, 828);
        place.show();
        place.activate();
        auto* table = place.payments()->table();
        QStringList otherwise;
        const auto columns = PaymentsModel::describe();
        for (int i = 0; i < columns.size(); ++i)
            if (table->isColumnHidden(i) != columns[i].optional) otherwise << QLatin1String(columns[i].id);
        QCOMPARE(otherwise, (QStringList{QStringLiteral("waiting"), QStringLiteral("end_to_end_id"), QStringLiteral("claimed_by")}));
        QCOMPARE(table->columnWidth(PaymentsModel::Reference), 222);
        const std::unique_ptr<QMenu> menu(table->columnsMenu(nullptr));
        for (auto* entry : menu->actions())
            if (entry->text() == QLatin1String("remark")) entry->trigger();
        QCOMPARE(QSettings().value(QStringLiteral("columnsShown/paymentsTable")).toStringList(),
                 (QStringList{QStringLiteral("claimed_by"), QStringLiteral("end_to_end_id"), QStringLiteral("remark")}));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::WatchPlaceTest;
INDOUBT_TEST(WatchPlaceTest);
#include "watch_place_test.moc"
