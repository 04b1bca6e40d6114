// SPDX-License-Identifier: GPL-3.0-or-later
// What the Desk lists of a stuck payment is never cut off: when it is due, its reference, what it holds, what proves it.
#include <QScrollBar>
#include <QTabBar>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/desk_place.h"
#include "places/desk/queue_model.h"
#include "feed/text/wording.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "ui/theme/theme.h"
#include "view/script.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"

namespace indoubt::tests {

using namespace console;

class DeskDueTest : public QObject {
    Q_OBJECT
    static QStringList cutCells(const widgets::DataTable& table) {
        if (!table.isVisible() || table.horizontalScrollBar()->isVisible()) return {QStringLiteral("%1 has no room").arg(table.objectName())};
        QStringList cut;
        for (int row = 0; row < table.model()->rowCount(); ++row)
            for (int column = 0; column < std::min(5, table.model()->columnCount()); ++column)  // when it was read is a clock time, but in the cluster's 1970
                if (const auto index = table.model()->index(row, column); widgets::RowDelegate::wholeWidth(index) > table.columnWidth(column))
                    cut << QStringLiteral("'%1' has %2 px").arg(index.data().toString()).arg(table.columnWidth(column));
        return cut;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    // Half an hour before midnight a payment that is due soon is due "tomorrow": its clock time is what counts.
    void the_due_time_is_read_whole() {
        constexpr std::int64_t hour = 3'600'000'000'000;
        const auto night = QDateTime(QDate(2026, 12, 17), QTime(23, 30), Qt::UTC).toMSecsSinceEpoch() * 1'000'000;
        const auto due = [&](std::int64_t hours) { return feed::dueShort(night + hours * hour, night, feed::Zone::Utc); };
        QCOMPARE(due(1), QStringLiteral("00:30"));
        QCOMPARE(due(-2), QStringLiteral("21:30"));
        QCOMPARE(due(24 * 11), QStringLiteral("2026-12-28"));
        QCOMPARE(feed::dueText(night + 2 * hour, night, feed::Zone::Utc), QStringLiteral("01:30"));
        QCOMPARE(feed::dueText(night + hour / 120, night, feed::Zone::Utc), QStringLiteral("23:30, in 1 min"));
        QCOMPARE(feed::hourText(night + 24 * 5 * hour, night, feed::Zone::Utc), QStringLiteral("2026-12-22 23:30"));
    }

    // "Call her back once it is settled": the Desk still says so when the time has come.
    void what_is_to_be_looked_at_again_stands_there_after_its_end() {
        constexpr std::int64_t minute = 60'000'000'000;
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-2050");
        const auto note = [&](std::int64_t reminderNs) {
            events::Record record;
            record.kind = RecordKind::order;
            record.forced = true;
            record.xid = xid;
            events::OperatorNote order{"ana", "call her back once it is settled", "", "note", "", 0};
            order.look_again_ns = reminderNs;
            record.order = std::make_shared<events::OperatorNote>(tests::typed(order));
            s.append(s.T, std::move(record));
            s.sync(s.T);
        };
        s.all_yes(xid, payment);
        note(s.now + minute);
        s.decide_commit(xid);
        for (const auto node : {s.A, s.B, s.C}) {
            s.take_commit(xid, payment, node, s.send_decision(xid, node, MessageKind::commit));
            s.ack(xid, node);
        }
        s.end(xid);
        Surroundings all;
        std::int64_t now = s.now;
        all.feed->setWallClock([&now] { return now; });
        const auto hear = [&] {
            now = s.now;
            all.show(Trace{std::exchange(s.log, {}), {}, 0});
        };
        hear();
        QVERIFY(!all.feed->view().find(xid)->open());
        all.selection->selectPayment(xid);
        desk::DeskPlace place(all.context());
        place.resize(1368, 828);
        place.show();
        place.activate();
        const auto* queue = place.findChild<widgets::CountRow*>(QStringLiteral("queue.%1").arg(int(desk::Queue::Reminders)));
        const auto* due = place.findChild<QWidget*>(QStringLiteral("caseDue"));
        QVERIFY(queue->isHidden() && due->isVisible());
        s.wait_ns(2 * minute);
        s.sync(s.T);
        hear();
        place.activate();
        QTRY_VERIFY(queue->isVisible());
        QVERIFY2(queue->accessibleName().endsWith(QStringLiteral(": 1")), qPrintable(queue->accessibleName()));
        QTest::mouseClick(const_cast<widgets::CountRow*>(queue), Qt::LeftButton);
        const auto* list = qobject_cast<desk::QueueModel*>(place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model());
        QTRY_COMPARE(list->belonging(), 1);
        QCOMPARE(list->xidAt(0), xid);
        note(0);  // she was called
        hear();
        place.activate();
        QTRY_COMPARE(list->belonging(), 0);
        QVERIFY(!due->isVisible());
    }

    // What somebody was promised has an hour, also on another day; and the payment's own time is no reminder.
    void the_hour_of_a_reminder_stands_in_the_list_too() {
        constexpr std::int64_t day = 24 * 3'600'000'000'000;
        for (const std::int64_t dueIn : {std::int64_t{0}, 2 * day}) {
            Script s;
            auto payment = std::make_shared<events::Payment>(*s.payment("INV-2051"));
            if (dueIn != 0) payment->due_at_ns = s.now + dueIn;
            s.all_yes(s.xid(1), payment);
            events::Record record;
            record.kind = RecordKind::order;
            record.forced = true;
            record.xid = s.xid(1);
            events::OperatorNote order{"ana", "she calls back", "", "note", "", 0};
            const std::int64_t again = order.look_again_ns = s.now + 5 * day;
            record.order = std::make_shared<events::OperatorNote>(tests::typed(order));
            s.append(s.T, std::move(record));
            s.sync(s.T);
            s.crash(s.T);
            s.wait_ns(5'000'000'000);
            s.ask(s.xid(1), s.A);
            Surroundings all;
            all.show(Trace{s.log, s.xid(1), 0});
            desk::DeskPlace place(all.context());
            place.resize(1368, 828);
            place.show();
            place.activate();
            const auto* list = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"))->model();
            QTRY_COMPARE(list->rowCount(), 1);
            const auto now = all.feed->nowHlc();
            const auto zone = all.context().session->zone();
            QCOMPARE(list->index(0, desk::QueueModel::Due).data(Qt::ToolTipRole).toString(),
                     dueIn != 0 ? feed::dueText(payment->due_at_ns, now, zone)
                                : QStringLiteral("reminder: %1").arg(feed::hourText(again, now, zone)));
        }
    }

    // In the room that the design gives the queue, and beside it the evidence.
    void what_the_desk_lists_is_read_whole() {
        for (const auto& [reference, hours] : {std::pair{"POS-0961-HE0", 1}, std::pair{"INV-2042", 24 * 11}}) {
            DeskCase made;
            made.fault("T", "crash after force COMMIT at T");
            made.pay(reference, hours);
            made.passMs(3000);
            Surroundings all;
            all.show(Trace{made.takeEvents(), made.xid(), 0});
            desk::DeskPlace place(all.context());
            place.resize(1368, 828);
            place.show();
            place.activate();
            auto* queue = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
            QTRY_COMPARE(queue->model()->rowCount(), 1);
            QVERIFY(queue->model()->index(0, desk::QueueModel::Due).data().toString() != QStringLiteral("–"));
            place.findChild<QTabBar*>(QStringLiteral("caseTab"))->setCurrentIndex(1);
            QStringList cut;
            const auto whole = [&] {
                cut.clear();
                for (auto* table : {queue, place.findChild<widgets::DataTable*>(QStringLiteral("evidenceTable"))}) cut << cutCells(*table);
                cut.removeAll(QStringLiteral("'stuck' has 0 px"));  // The queue's name says the status, so that column gives way.
                return cut.isEmpty();
            };
            QVERIFY2(QTest::qWaitFor(whole, tests::wait_limit_ms), qPrintable(cut.join(QStringLiteral("; "))));
        }
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskDueTest;
INDOUBT_TEST(DeskDueTest);
#include "desk_due_test.moc"
