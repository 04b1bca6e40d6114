// SPDX-License-Identifier: GPL-3.0-or-later
// The Desk on a small screen: the list has room beside any causes, does not move under the pointer, and truncates no amounts.
#include <QDateTime>
#include <QLabel>
#include <QPushButton>
#include <QScopeGuard>
#include <QSettings>
#include <QTabBar>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "console/support/painted_text.h"
#include "console/support/protocol_case.h"
#include "feed/text/cause_words.h"
#include "places/desk/desk_place.h"
#include "places/desk/queues_pane.h"
#include "places/timeline/timeline_canvas.h"
#include "support/test_main.h"
#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/theme.h"
#include "ui/widgets/aimed.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;

class DeskRoomTest : public QObject {
    Q_OBJECT

    static constexpr std::int64_t second = 1'000'000'000;
    static constexpr QSize small{1208, 648};  // the size of a view in a window of 1280 x 720

    struct Desk {
        explicit Desk(Surroundings& all) : place(all.context()) {
            place.resize(small);
            place.show();
            place.activate();
            table = place.findChild<widgets::DataTable*>(QStringLiteral("queueTable"));
        }
        int top() const { return table->mapTo(&place, QPoint()).y(); }
        desk::DeskPlace place;
        widgets::DataTable* table;
    };

    static void hear(Surroundings& all, DeskCase& made) {
        all.show(Trace{made.takeEvents(), {}, 0});
        emit all.feed->secondPassed();
        QCoreApplication::processEvents();
    }

    // T is down; payments of every length in four currencies wait for it.
    static Script manyCurrencies() {
        Script s(false);
        s.now = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
        s.start();
        std::uint64_t number = 0;
        for (const auto& [currency, minor] :
             {std::pair{"EUR", 3'091'557}, {"JPY", 88'060}, {"KWD", 1'234'567}, {"CHF", 98'765'432}, {"EUR", 999}, {"KWD", 12'345}}) {
            auto payment = std::make_shared<events::Payment>(*s.payment("INV-204" + std::to_string(++number), minor));
            payment->amount.currency = base::Currency::of(currency);
            for (auto& leg : payment->legs) leg.amount.currency = payment->amount.currency;
            s.all_yes(s.xid(number), payment);
        }
        s.crash(s.T);
        s.wait_ns(3 * second);
        s.ask(s.xid(1), s.A);
        return s;
    }

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void the_list_has_six_rows_beside_causes_with_long_text() {
        Script s = manyCurrencies();
        s.suspend(s.C);
        s.wait_ns(3 * second);
        s.ask(s.xid(1), s.A);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        QVERIFY(all.feed->view().causes(all.feed->nowHlc()).size() >= 2);
        Desk desk(all);
        QTest::qWait(0);
        QVERIFY2(desk.table->viewport()->height() >= 6 * theme::grid::row, qPrintable(QString::number(desk.table->viewport()->height())));
        QTRY_VERIFY2(spoiltTexts(desk.place).isEmpty(), qPrintable(spoiltTexts(desk.place).join(u'\n')));
        shoot(desk.place, QStringLiteral("desk-two-causes"));
    }

    void empty_queues_are_hidden() {
        DeskCase made;
        damageAt(made, "A", "INV-2042");
        Surroundings all;
        hear(all, made);
        Desk desk(all);
        const auto visible = [&](const QString& name) { return desk.place.findChild<QWidget*>(name)->isVisible(); };
        QTRY_VERIFY(visible(QStringLiteral("deskOtherQueues")));
        QVERIFY(visible(QStringLiteral("queue.%1").arg(int(desk::Queue::Damage))));
        for (const auto empty : {desk::Queue::Watched, desk::Queue::Heuristic, desk::Queue::Waiting})
            QVERIFY(!visible(QStringLiteral("queue.%1").arg(int(empty))));
    }

    void four_causes_are_all_named_on_a_small_screen() {
        DeskCase made;
        for (const char* node : {"A", "B", "C"}) damageAt(made, node, std::string("INV-") + node);
        made.fault("T", "crash before force COMMIT at T");
        made.pay("INV-2044");
        made.passMs(3000);
        Surroundings all;
        hear(all, made);
        Desk desk(all);
        QCOMPARE(all.feed->causes().size(), std::size_t(4));
        for (const auto& cause : all.feed->causes()) {
            const QWidget* part = nullptr;
            QTRY_VERIFY((part = desk.place.findChild<QWidget*>(QStringLiteral("deskCause.") + feed::keyOf(cause))));
            QTRY_COMPARE(part->visibleRegion().boundingRect(), part->rect());
        }
        QCOMPARE(feed::countedText(all.feed->causes(), all.feed->view().counters(all.feed->nowHlc()).stuck),
                 QStringLiteral("1 stuck, 3 to review"));
        QTRY_VERIFY2(spoiltTexts(desk.place).isEmpty(), qPrintable(spoiltTexts(desk.place).join(u'\n')));
    }

    // The payment's own next step is the only one.
    void causes_are_plain_rows_between_their_queue_and_the_list() {
        Script s = manyCurrencies();
        for (const auto node : {s.A, s.B, s.C}) s.crash(node);
        s.wait_ns(3 * second);
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        QCOMPARE(all.feed->causes().size(), std::size_t(4));
        for (const int width : {264, 240}) {
            desk::QueuesPane pane(all.context(), nullptr);
            const auto hide = qScopeGuard([&pane] { pane.hide(); });
            pane.setFixedSize(width, small.height());
            pane.show();
            pane.refresh();
            QCoreApplication::processEvents();
            const auto box = [&pane](const QString& name) {
                const auto* part = pane.findChild<QWidget*>(name);
                return part && part->isVisible() ? QRect(part->mapTo(&pane, QPoint()), part->size()) : QRect();
            };
            QRect above = box("queue.0");
            for (const auto& cause : all.feed->causes()) {
                const QRect row = box("deskCause." + feed::keyOf(cause));
                QVERIFY(row.left() > 0 && row.top() == above.bottom() + 1);
                above = row;
            }
            QVERIFY(pane.findChild<QWidget*>("deskCauses")->findChildren<QPushButton*>().isEmpty());
            QCOMPARE(box("queueTable").top(), box("deskOtherQueues").bottom() + 2 + theme::grid::paneHead);
            QVERIFY(box("deskWhose").right() < box("deskAll").left() && box("deskAll").right() < width);
            QVERIFY(box("payments.export").top() > box("queueTable").bottom());
            QCOMPARE(pane.findChild<widgets::ElidedLabel*>("deskCount")->text(), QString("6 payments"));
            QTRY_VERIFY2(spoiltTexts(pane).isEmpty(), qPrintable(spoiltTexts(pane).join(u'\n')));
            shoot(pane, QString("desk-column-%1").arg(width));
        }
    }

    void the_diagram_shows_three_acceptors_and_three_banks_without_scrolling() {
        const auto made = protocol_case(R"(protocol: "paxos-commit" faults: 1
            participants { node: "A" accounts { account: "mara" currency: "EUR" balance: "2480.00" } }
            participants { node: "B" accounts { account: "shop" currency: "EUR" balance: "310.75" } }
            participants { node: "C" accounts { account: "fees" currency: "EUR" balance: "0.00" } }
            steps { at_ms: 5 fault: "crash after receive YES at T" }
            steps { at_ms: 400 pay { reference: "INV-2042" currency: "EUR"
                legs { kind: "debit" node: "A" account: "mara" amount: "120.00" }
                legs { kind: "credit" node: "B" account: "shop" amount: "119.40" }
                legs { kind: "fee" node: "C" account: "fees" amount: "0.60" } } })",
                                        60'000);
        Surroundings all;
        all.show(Trace{made.until, made.xid, 0});
        Desk desk(all);
        auto* canvas = desk.place.findChild<timeline::TimelineCanvas*>();
        QTRY_COMPARE(canvas->scene().lanes.size(), std::size_t(6));
        QTRY_VERIFY(canvas->exportSize().height() <= canvas->height() + 4);  // The export is as high as all lanes.
    }

    // Rows must not move while ages grow and causes appear, change and disappear.
    void the_list_stays_under_the_pointer_whatever_is_stuck() {
        DeskCase made;
        made.pay("INV-2040");
        Surroundings all;
        hear(all, made);
        Desk desk(all);
        QCoreApplication::processEvents();
        const int quiet = desk.top();
        const int rest = std::exchange(widgets::handRestMs(), 600'000);
        const auto restore = qScopeGuard([rest] { widgets::handRestMs() = rest; });
        desk.table->setAttribute(Qt::WA_UnderMouse);
        QStringList moved;
        const auto look = [&](const char* when) {
            hear(all, made);
            if (desk.top() != quiet) moved << QStringLiteral("%1: %2 px").arg(QLatin1String(when)).arg(desk.top() - quiet);
        };
        made.fault("T", "crash before force COMMIT at T");
        made.pay("INV-2041");
        made.passMs(3000);
        look("one cause");
        for (const int later : {59, 61, 599, 4000}) {
            all.feed->setWallClock([at = all.feed->newest().last_hlc() + later * second] { return at; });
            look("it grows old");
        }
        made.restart("T");
        made.passMs(3000);
        look("all is settled");
        damageAt(made, "A", "INV-2042");
        look("damage");
        damageAt(made, "B", "INV-2043");
        look("two causes");
        made.fault("T", "crash before force COMMIT at T");
        made.pay("INV-2044");
        made.passMs(3000);
        look("three");
        QVERIFY2(moved.isEmpty(), qPrintable(moved.join(u'\n')));
        QCOMPARE(desk.place.findChild<QWidget*>("deskOtherQueues")->accessibleName(), QString("Other queues: 2"));
        desk.table->setAttribute(Qt::WA_UnderMouse, false);
        QTRY_VERIFY((hear(all, made), desk.top() > quiet));
    }

    void a_cause_keeps_its_row_in_place_while_it_grows_old() {
        DeskCase made;
        made.fault("T", "crash before force COMMIT at T");
        made.pay("INV-2041");
        made.passMs(3000);
        Surroundings all;
        hear(all, made);
        Desk desk(all);
        const auto at = [&] {
            const auto* row = desk.place.findChild<QWidget*>(QStringLiteral("deskCause.") + feed::keyOf(all.feed->causes().front()));
            return row ? row->mapTo(&desk.place, QPoint()) : QPoint();
        };
        hear(all, made);
        const QPoint before = at();
        QVERIFY(!before.isNull());
        for (const int later : {4, 61, 599}) {
            all.feed->setWallClock([hlc = all.feed->newest().last_hlc() + later * second] { return hlc; });
            emit all.feed->secondPassed();
            QCOMPARE(at(), before);  // at once: a click may be the next event
            QCoreApplication::processEvents();
            QCOMPARE(at(), before);
        }
    }

    void decimal_points_are_aligned_in_every_currency() {
        const Script s = manyCurrencies();
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        Desk desk(all);
        auto* model = desk.table->model();
        QTRY_COMPARE(model->rowCount(), 6);
        const QFont font = theme::font(theme::TextRole::Body);
        const auto points = [&] {
            QSet<int> found;
            (void)desk.place.grab();
            for (int row = 0; row < model->rowCount(); ++row) {
                const auto index = model->index(row, desk::QueueModel::OnHold);
                const QRect cell = desk.table->visualRect(index).adjusted(theme::grid::cellPad, 0, -theme::grid::cellPad, -1);
                found << qRound(widgets::amountPoint(cell, font, index.data(widgets::AmountRole).value<widgets::Amount>()));
            }
            return found;
        };
        QTRY_COMPARE(points().size(), 1);
        QVERIFY(!desk.table->isColumnHidden(desk::QueueModel::Reference));
    }

    void sums_are_not_truncated_in_any_currency() {
        const Script s = manyCurrencies();
        Surroundings all;
        all.show(Trace{s.log, {}, 0});
        Desk desk(all);
        QTRY_COMPARE(desk.table->model()->rowCount(), 6);
        QTest::mouseClick(desk.place.findChild<QPushButton*>(QStringLiteral("deskAll")), Qt::LeftButton);
        const auto* verdicts = desk.place.findChild<widgets::DataTable*>(QStringLiteral("manyVerdicts"));
        QTRY_VERIFY(verdicts->isVisible() && verdicts->model()->rowCount() > 0);
        const auto* money = desk.place.findChild<QLabel*>(QStringLiteral("manyMoney"));
        QVERIFY2(money, "the sums are in a part that shortens them");
        for (const char* sum : {"30,925.56", "88,060", "1,246.912", "987,654.32"})
            QVERIFY2(money->text().contains(QLatin1String(sum)), qPrintable(money->text()));
        QTRY_VERIFY2(money->height() >= money->heightForWidth(money->width()), qPrintable(money->text()));
        QStringList amounts;
        for (int row = 0; row < verdicts->model()->rowCount(); ++row) {
            const auto index = verdicts->model()->index(row, 2);
            amounts << index.data().toString();
            QVERIFY2(widgets::RowDelegate::wholeWidth(index) <= verdicts->columnWidth(2), qPrintable(amounts.last()));
        }
        QVERIFY2(amounts.contains(QStringLiteral("1,246.912 KWD")), qPrintable(amounts.join(u'\n')));
        QVERIFY(verdicts->viewport()->height() >= verdicts->model()->rowCount() * theme::grid::row);
        shoot(desk.place, QStringLiteral("desk-many-currencies"));
    }

    // The layout must be immediate. A deferred layout jumps visibly, and text overlaps a row until then.
    void the_preview_has_its_height_before_it_is_first_seen() {
        auto made = undetermined();
        Surroundings all;
        all.show(Trace{made->takeEvents(), {}, 0});
        for (const QSize size : {small, QSize(1368, 828)}) {
            all.selection->clear();
            desk::DeskPlace place(all.context());
            place.resize(size);
            place.show();
            place.findChild<QTabBar*>(QStringLiteral("caseTab"))->setCurrentIndex(2);
            QCoreApplication::processEvents();
            all.selection->selectPayment(made->xid());
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            const auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("whatIfTable"));
            const auto* words = place.findChild<QLabel*>(QStringLiteral("whatIfWords"));
            QVERIFY(words && table->model()->rowCount() > 2);
            const QRect last = table->visualRect(table->model()->index(table->model()->rowCount() - 1, 0));
            const int end = table->viewport()->mapTo(&place, last.bottomLeft()).y(), begin = words->mapTo(&place, QPoint()).y();
            QVERIFY2(table->viewport()->rect().contains(last.center()), "the last row is below the table's end");
            QVERIFY2(begin > end, qPrintable(QStringLiteral("words begin at %1, the last row ends at %2").arg(begin).arg(end)));
            const int high = words->height(), wanted = words->heightForWidth(words->width());
            QVERIFY2(high >= wanted, qPrintable(QStringLiteral("%1 of %2 px").arg(high).arg(wanted)));
        }
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskRoomTest;
INDOUBT_TEST(DeskRoomTest);
#include "desk_room_test.moc"
