// SPDX-License-Identifier: GPL-3.0-or-later
// Lock waits, as a list and a diagram in Money, and in Watch's list of payments.
#include <QAbstractItemModelTester>
#include <QLabel>
#include <QMouseEvent>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>

#include "console/support/past_cluster.h"
#include "console/support/pictures.h"
#include "places/money/lock_picture.h"
#include "places/money/money_place.h"
#include "places/money/waits_model.h"
#include "places/watch/payments_model.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/segmented_control.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;
using money::WaitsModel;

class MoneyWaitsTest : public QObject {
    Q_OBJECT

    // INV-1 is stuck and locks Mara's account, for which INV-2 and INV-3 wait. INV-4 has just locked Tom's, for which INV-5 waits.
    static tests::Script waits() {
        tests::Script s;
        const auto ask = [&](std::uint64_t i, const std::string& from, std::uint64_t behind) {
            const auto pay = s.payment("INV-" + std::to_string(i), 1000, 10, from);
            if (behind == 0) return s.all_yes(s.xid(i), pay);
            s.begin(s.xid(i), pay);
            s.prepare_all(s.xid(i), pay);
            s.waits(s.xid(i), s.A, from, {s.xid(behind)});
        };
        ask(1, tests::mara, 0);
        s.wait_ns(5'000'000'000);
        ask(4, "DE02TOM", 0);
        ask(2, tests::mara, 1);
        ask(3, tests::mara, 1);
        ask(5, "DE02TOM", 4);
        return s;
    }
    // HAS-1 locks an account with one waiter, HAS-2 locks another with two waiters, and so on.
    static tests::Script manyAccounts(std::uint64_t accounts) {
        tests::Script s;
        std::uint64_t next = accounts;
        for (std::uint64_t i = 1; i <= accounts; ++i) {
            const std::string account = "DE" + std::to_string(10 + i) + "MANY";
            s.all_yes(s.xid(i), s.payment("HAS-" + std::to_string(i), 1000, 10, account));
            for (std::uint64_t waiter = 0; waiter < i; ++waiter) {
                const auto xid = s.xid(++next);
                const auto pay = s.payment("WAITS-" + std::to_string(next), 1000, 10, account);
                s.begin(xid, pay);
                s.prepare_all(xid, pay);
                s.waits(xid, s.A, account, {s.xid(i)});
            }
        }
        return s;
    }
    static void letGo(tests::Script& s) {
        const auto first = s.payment("INV-1", 1000, 10), second = s.payment("INV-2", 1000, 10);
        s.decide_abort(s.xid(1), first, events::Refusal::timeout, "votes timed out");
        s.take_abort(s.xid(1), first, s.A, s.send_decision(s.xid(1), s.A, tests::MessageKind::abort));
        s.vote_yes(s.xid(2), second, s.A);
    }
    void show(shell::Parts& parts) {
        m_place = std::make_unique<money::MoneyPlace>(parts.context);
        m_place->resize(1368, 828);
        m_place->show();
        m_place->openPage(money::MoneyPlace::Books);
        m_place->findChild<widgets::SegmentedControl*>(QStringLiteral("moneyLocks"))->setCurrentIndex(money::MoneyPlace::Waits);
        m_place->activate();
        m_table = m_place->findChild<widgets::DataTable*>(QStringLiteral("waitsTable"));
        m_table->setHandRest(3'600'000);
    }
    money::LockPicture* picture() const { return m_place->findChild<money::LockPicture*>(); }
    void click(const QRect& where) const { QTest::mouseClick(picture()->viewport(), Qt::LeftButton, {}, where.center()); }
    QString cell(int row, int column) const { return m_table->model()->index(row, column).data().toString(); }
    QStringList column(int column) const {
        QStringList cells;
        for (int row = 0; row < m_table->model()->rowCount(); ++row) cells << cell(row, column);
        return cells;
    }
    void clickRow(int row) {
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {},
                          m_table->visualRect(m_table->model()->index(row, WaitsModel::Reference)).center());
    }
    void clickHead(int column) {
        auto* head = m_table->horizontalHeader();
        QTest::mouseClick(head->viewport(), Qt::LeftButton, {},
                          QPoint(head->sectionViewportPosition(column) + head->sectionSize(column) / 2, head->height() / 2));
    }
    static QStringList names(const char* letters) {
        QStringList all;
        for (const char* letter = letters; *letter; ++letter) all << QStringLiteral("INV-") + QLatin1Char(*letter);
        return all;
    }

  private slots:
    void init() { m_parts = std::make_unique<shell::Parts>(); }
    void cleanup() {
        m_place.reset();
        m_parts.reset();
    }

    void each_queue_is_listed_in_order_behind_its_lock_holder() {
        shell::Parts& parts = *m_parts;
        auto s = waits();
        parts.feed.inject(std::exchange(s.log, {}));
        show(parts);
        const QAbstractItemModelTester tester(m_table->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        QTRY_COMPARE(column(WaitsModel::Reference), names("12345"));
        QCOMPARE(column(WaitsModel::Place), (QStringList{"holder", "1", "2", "holder", "1"}));
        QVERIFY2(cell(0, WaitsModel::Remark) == QStringLiteral("stuck; 2 waiting"), qPrintable(cell(0, WaitsModel::Remark)));
        QCOMPARE(cell(2, WaitsModel::Remark), QStringLiteral("behind INV-1"));
        QCOMPARE(m_place->findChild<widgets::SegmentedControl*>(QStringLiteral("moneyLocks"))->label(money::MoneyPlace::Waits),
                 QStringLiteral("Waits 3"));
        letGo(s);
        parts.feed.inject(std::exchange(s.log, {}));
        QTRY_COMPARE(cell(1, WaitsModel::Remark), QStringLiteral("behind INV-2"));  // it had named INV-1
    }

    void a_header_click_sorts_and_a_third_restores_the_queues() {
        shell::Parts& parts = *m_parts;
        parts.feed.inject(waits().log);
        show(parts);
        QTRY_COMPARE(column(WaitsModel::Reference), names("12345"));
        clickHead(WaitsModel::Place);
        QCOMPARE(column(WaitsModel::Reference), names("14253"));
        clickHead(WaitsModel::Place);
        QCOMPARE(column(WaitsModel::Reference), names("32514"));
        clickHead(WaitsModel::Place);
        QCOMPARE(column(WaitsModel::Reference), names("12345"));
    }

    void the_diagram_shows_every_account_with_waiters() {
        shell::Parts& parts = *m_parts;
        parts.feed.inject(waits().log);
        show(parts);
        const auto* picture = this->picture();
        QTRY_COMPARE(picture->count(), 2);
        QVERIFY(picture->isVisible());
        QVERIFY2(picture->asText(0).contains(QStringLiteral("Hafenbank: INV-1 stuck")) &&
                     picture->asText(0).contains(QRegularExpression(QStringLiteral("← INV-2 waiting for .* ← INV-3 waiting for "))),
                 qPrintable(picture->asText(0)));
        QVERIFY2(picture->asText(1).contains(QRegularExpression(QStringLiteral(": INV-4 .* ← INV-5 waiting for "))),
                 qPrintable(picture->asText(1)));
    }

    void the_account_where_most_wait_comes_first_and_the_rest_by_scrolling() {
        shell::Parts& parts = *m_parts;
        parts.feed.inject(manyAccounts(12).log);
        show(parts);
        auto* picture = this->picture();
        QTRY_COMPARE(picture->count(), 12);
        QVERIFY2(picture->asText(0).contains(QStringLiteral(": HAS-12 ")), qPrintable(picture->asText(0)));
        QVERIFY2(picture->asText(11).contains(QStringLiteral(": HAS-1 ")), qPrintable(picture->asText(11)));
        tests::keepPicture(m_place->grab().toImage(), QStringLiteral("locks"));
        const auto seen = [&](int chain) { return picture->viewport()->rect().contains(picture->linkRect(chain, 0)); };
        QTRY_VERIFY(seen(0) && !seen(11));  // once it has its size
        picture->verticalScrollBar()->setValue(picture->verticalScrollBar()->maximum());
        QVERIFY(!seen(0) && seen(11));
        // Waiters that do not fit in a long queue are counted, and the count links to them.
        picture->verticalScrollBar()->setValue(0);
        QVERIFY(picture->linkRect(0, 12).isNull() && !picture->moreRect(0).isNull());
        for (int i = 0; i < 12 && picture->linkRect(0, 12).isNull(); ++i) click(picture->moreRect(0));
        QVERIFY(!picture->linkRect(0, 12).isNull());
        QCOMPARE(cell(m_table->currentIndex().row(), WaitsModel::Place), QStringLiteral("12"));
    }

    void a_click_on_a_payment_in_the_picture_leads_to_it() {
        shell::Parts& parts = *m_parts;
        const auto s = waits();
        parts.feed.inject(s.log);
        show(parts);
        QTRY_COMPARE(picture()->count(), 2);
        const QSignalSpy opened(&parts.navigator, &feed::Navigator::paymentRequested);
        click(picture()->linkRect(1, 1));
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened[0][0].toString(), QStringLiteral("desk"));
        QCOMPARE(opened[0][1].value<base::Xid>(), s.xid(5));
        QCOMPARE(parts.selection.xid(), s.xid(5));
        QCOMPARE(m_table->currentIndex().row(), 4);
    }

    void the_diagram_freezes_under_the_pointer() {
        shell::Parts& parts = *m_parts;
        auto s = waits();
        parts.feed.inject(std::exchange(s.log, {}));
        show(parts);
        QTRY_COMPARE(picture()->count(), 2);
        // Sent directly, because a tooltip from the previous test may still cover that position.
        const QPointF at = picture()->linkRect(0, 0).center();
        QMouseEvent move(QEvent::MouseMove, at, picture()->viewport()->mapToGlobal(at), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
        QCoreApplication::sendEvent(picture()->viewport(), &move);
        QVERIFY(picture()->holds());
        letGo(s);
        parts.feed.inject(std::exchange(s.log, {}));
        QTRY_COMPARE(cell(1, WaitsModel::Remark), QStringLiteral("behind INV-2"));
        QVERIFY2(picture()->asText(0).contains(QStringLiteral(": INV-1 ")), qPrintable(picture()->asText(0)));
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(picture()->viewport(), &leave);
        QVERIFY2(picture()->asText(0).contains(QStringLiteral(": INV-2 ")), qPrintable(picture()->asText(0)));
    }

    void a_lock_holder_that_also_waits_names_its_blocker() {
        shell::Parts& parts = *m_parts;
        tests::Script s;
        s.all_yes(s.xid(1), s.payment("INV-1", 1000, 10, "DE02TOM"));
        for (const std::uint64_t i : {2, 3}) {
            const auto pay = s.payment("INV-" + std::to_string(i), 1000);
            s.begin(s.xid(i), pay);
            s.prepare_all(s.xid(i), pay);
            if (i == 2) s.vote_yes(s.xid(i), pay, s.A);
            s.waits(s.xid(i), i == 2 ? s.B : s.A, i == 2 ? "VELO" : tests::mara, {s.xid(i - 1)});
        }
        parts.feed.inject(s.log);
        show(parts);
        QTRY_COMPARE(picture()->count(), 2);
        const QString chains = picture()->asText(0) + u'\n' + picture()->asText(1);
        QVERIFY2(chains.contains(QStringLiteral(": INV-2 behind INV-1 ")) && chains.contains(QStringLiteral(" ← INV-3 waiting for ")),
                 qPrintable(chains));
    }

    void a_row_selects_its_payment_and_opens_it() {
        shell::Parts& parts = *m_parts;
        const auto s = waits();
        parts.feed.inject(s.log);
        show(parts);
        QTRY_COMPARE(m_table->model()->rowCount(), 5);
        clickRow(4);
        QCOMPARE(parts.selection.xid(), s.xid(5));
        QCOMPARE(parts.selection.account(), QStringLiteral("DE02TOM"));
        const QSignalSpy opened(&parts.navigator, &feed::Navigator::paymentRequested);
        QTest::keyClick(m_table, Qt::Key_Return);
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened[0][0].toString(), QStringLiteral("desk"));
    }

    void rows_do_not_move_under_the_pointer() {
        shell::Parts& parts = *m_parts;
        auto s = waits();
        parts.feed.inject(std::exchange(s.log, {}));
        show(parts);
        QTRY_COMPARE(m_table->model()->rowCount(), 5);
        clickRow(1);
        letGo(s);
        const auto sixth = s.payment("INV-6", 1000, 10);
        s.begin(s.xid(6), sixth);
        s.prepare_all(s.xid(6), sixth);
        s.waits(s.xid(6), s.A, tests::mara, {s.xid(2)});
        parts.feed.inject(std::exchange(s.log, {}));
        QTRY_COMPARE(m_table->waiting(), 1);
        QCOMPARE(column(WaitsModel::Reference), names("12345"));
        m_table->letGo();
        QTRY_COMPARE(column(WaitsModel::Reference), names("23645"));
    }

    void an_empty_list_says_what_it_is_for_and_what_is_not_known() {
        tests::Script s;
        for (std::uint64_t i = 1; i <= 40; ++i) s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 1000));
        const std::size_t from = s.log.size();
        s.commit(s.xid(99), s.payment("INV-99", 1000));
        shell::Parts& parts = *m_parts;
        parts.feed.setWallClock([now = s.now] { return now; });
        const auto cluster = std::make_shared<tests::PastCluster>(s.log, from);
        parts.executor.setClient(cluster);
        parts.feed.attach(cluster);
        QTRY_VERIFY(parts.feed.newest().last_hlc() == s.log.back().hlc && parts.feed.span().first_hlc != 0);
        show(parts);
        auto* empty = m_place->findChild<widgets::EmptyState*>(QStringLiteral("noWaits"));
        const auto says = [&](const char* words) {
            for (const auto* label : empty->findChildren<QLabel*>())
                if (label->text() == QLatin1String(words)) return empty->isVisible();
            return false;
        };
        QTRY_VERIFY(says("No payment is waiting for a lock."));
        parts.feed.scrubToTime(s.log[from / 2].hlc);
        QTRY_VERIFY(parts.feed.isFar() && !parts.feed.loading());
        QTRY_VERIFY(says("Lock waits at that time are unknown."));
        parts.feed.setLive();
        QTRY_VERIFY(says("No payment is waiting for a lock."));
        parts.feed.detach();
    }

    void the_list_of_payments_names_each_blocker() {
        shell::Parts& parts = *m_parts;
        auto s = waits();
        parts.feed.inject(std::exchange(s.log, {}));
        watch::PaymentsModel list(parts.context);
        QTRY_COMPARE(list.rowCount(), 5);
        const auto behind = [&](std::uint64_t i) {
            return list.index(list.rowOf(s.xid(i)), watch::PaymentsModel::Behind).data().toString();
        };
        QTRY_COMPARE(behind(3), QStringLiteral("INV-1"));
        QCOMPARE(behind(1), QString());
        letGo(s);
        parts.feed.inject(std::exchange(s.log, {}));
        QTRY_COMPARE(behind(3), QStringLiteral("INV-2"));
        QCOMPARE(behind(2), QString());
    }

  private:
    std::unique_ptr<shell::Parts> m_parts;
    std::unique_ptr<money::MoneyPlace> m_place;
    widgets::DataTable* m_table = nullptr;
};

INDOUBT_TEST(MoneyWaitsTest);
#include "money_waits_test.moc"
