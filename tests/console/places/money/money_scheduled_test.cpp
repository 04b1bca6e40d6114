// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Scheduled payments: created under New payment, listed by date with sums, and withdrawn with a reason.
#include <QAbstractItemModelTester>
#include <QDateEdit>
#include <QDialog>
#include <QHeaderView>
#include <QLineEdit>

#include "console/support/story_support.h"
#include "places/money/scheduled_rows.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;

class MoneyScheduledTest : public QObject {
    Q_OBJECT

    static QString inDays(int days) { return QDate::currentDate().addDays(days).toString(Qt::ISODate); }
    static bool park(tests::ConsoleUnderTest& console, const char* reference, std::int64_t minor, int days) {
        auto payment = tests::story_payment(reference, minor);
        payment.execution_date = inDays(days).toStdString();
        const auto reply = console.client().submit(payment, std::nullopt, client::Wait::none);
        return reply.ok() && reply->parked_until == payment.execution_date;
    }
    static bool openPage(tests::ConsoleUnderTest& console) {
        console.context().navigator->run(QStringLiteral("money.parked"));
        return QTest::qWaitFor([&] { return console.find<QTableView>(QStringLiteral("parkedTable")) != nullptr; }, tests::wait_limit_ms);
    }

  private slots:
    void an_empty_page_says_what_it_is_for_and_offers_the_first_step() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(openPage(console));
        QWidget* empty = nullptr;
        QTRY_VERIFY((empty = console.find<QWidget>(QStringLiteral("parked.empty"))));
        QTest::mouseClick(empty->findChild<QAbstractButton*>(), Qt::LeftButton);
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("newPayment")));
        // Completes that first step.
        QVERIFY(console.choose(QStringLiteral("newPayment.from"), QStringLiteral("Mara")) &&
                console.choose(QStringLiteral("newPayment.to"), QStringLiteral("Velo")));
        QVERIFY(console.type(QStringLiteral("newPayment.amount"), QStringLiteral("12.00")) &&
                console.type(QStringLiteral("newPayment.reference"), QStringLiteral("RENT-1")));
        console.find<QDateEdit>(QStringLiteral("newPayment.day"))->setDate(QDate::currentDate().addDays(3));
        QVERIFY(console.find<QAbstractButton>(QStringLiteral("newPayment.pay"))->text().startsWith(QStringLiteral("Schedule for")));
        QVERIFY(console.press(QStringLiteral("newPayment.pay")));
        QTRY_VERIFY2(console.said().contains(QStringLiteral("RENT-1 is scheduled")), qPrintable(console.said()));
        QTRY_COMPARE(console.rows(QStringLiteral("parkedTable")).size(), 2);
        QVERIFY(!empty->isVisible());
        QCOMPARE(console.feed().newest().size(), std::size_t{0});
    }

    // A list freezes under the pointer, but must not keep current rows when a past time is shown.
    void an_earlier_time_shows_none_even_under_the_pointer() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        const auto before = console.feed().totalEvents();
        QVERIFY(park(console, "D-1", 1000, 20) && park(console, "D-2", 2000, 20));
        QVERIFY(openPage(console));
        auto* table = console.find<console::widgets::DataTable>(QStringLiteral("parkedTable"));
        table->setHandRest(3'600'000);
        QTRY_COMPARE(table->model()->rowCount(), 3);
        const auto* pages = console.find<console::widgets::SegmentedControl>(QStringLiteral("moneyPages"));
        QTRY_COMPARE(pages->label(2), QStringLiteral("Scheduled 2"));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(1, 1)).center());
        console.feed().scrubTo(before);
        QTRY_COMPARE(pages->label(2), QStringLiteral("Scheduled"));
        QTRY_COMPARE(table->model()->rowCount(), 0);
        QTest::mouseClick(table->viewport(), Qt::LeftButton);
        console.feed().setLive();
        QTRY_COMPARE(table->model()->rowCount(), 3);
    }

    void when_sorted_by_a_column_each_row_shows_its_date() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(park(console, "D-1", 900, 20) && park(console, "D-2", 20000, 10) && park(console, "D-3", 3000, 20));
        QVERIFY(openPage(console));
        auto* table = console.find<console::widgets::DataTable>(QStringLiteral("parkedTable"));
        const auto* model = table->model();
        QTRY_COMPARE(model->rowCount(), 5);
        using Rows = console::money::ScheduledRows;
        QVERIFY(table->isColumnHidden(Rows::Day));
        const auto references = [&] {
            QStringList all;
            for (int row = 0; row < model->rowCount(); ++row) all << model->index(row, Rows::Reference).data().toString();
            return all.join(u' ');
        };
        table->setCurrentIndex(model->index(1, 1));
        QCOMPARE(table->currentIndex().siblingAtColumn(Rows::Reference).data().toString(), QStringLiteral("D-2"));
        const auto clickHead = [&] {
            auto* header = table->horizontalHeader();
            QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {header->sectionViewportPosition(Rows::Amount) + 20, 10});
        };
        clickHead();
        QTRY_COMPARE(references(), QStringLiteral("D-1 D-3 D-2"));
        QVERIFY(!table->isColumnHidden(Rows::Day));
        QCOMPARE(table->currentIndex().siblingAtColumn(Rows::Reference).data().toString(), QStringLiteral("D-2"));
        QVERIFY(park(console, "D-4", 5000, 5));
        QTRY_COMPARE(references(), QStringLiteral("D-1 D-3 D-4 D-2"));
        clickHead();
        QTRY_COMPARE(references(), QStringLiteral("D-2 D-4 D-3 D-1"));
        clickHead();
        QTRY_COMPARE(model->rowCount(), 7);
        QVERIFY(table->isColumnHidden(Rows::Day));
    }

    void payments_are_grouped_by_date_with_sums_and_withdrawn_with_a_reason() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY(park(console, "D-1", 1000, 20) && park(console, "D-2", 2000, 10) && park(console, "D-3", 3000, 20));
        QVERIFY(openPage(console));
        auto* table = console.find<QTableView>(QStringLiteral("parkedTable"));
        QTRY_COMPARE(table->model()->rowCount(), 5);
        QAbstractItemModelTester tester(table->model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
        const auto head = [&](int row) { return table->model()->index(row, 0).data(console::widgets::TailRole).toString(); };
        QVERIFY2(head(0).startsWith(QStringLiteral("1 payment")) && head(0).endsWith(QStringLiteral("20.00 EUR")), qPrintable(head(0)));
        QVERIFY2(head(2).startsWith(QStringLiteral("2 payments")) && head(2).endsWith(QStringLiteral("40.00 EUR")), qPrintable(head(2)));

        auto* field = console.find<console::widgets::FilterField>(QStringLiteral("parkedFilter"));
        field->setFocus();
        QTest::keyClicks(field, QStringLiteral("ref:D-3"));
        QTest::keyClick(field, Qt::Key_Return);
        QTRY_COMPARE(table->model()->rowCount(), 2);
        QVERIFY(!console.find<QAbstractButton>(QStringLiteral("parked.withdraw"))->isEnabled());
        table->setFocus();
        table->setCurrentIndex(table->model()->index(1, 1));
        QVERIFY(console.press(QStringLiteral("parked.withdraw")));
        QDialog* dialog = nullptr;
        QTRY_VERIFY((dialog = console.find<QDialog>(QStringLiteral("withdrawDialog"))));
        auto* act = console.find<QAbstractButton>(QStringLiteral("dialog.act"));
        QVERIFY2(act && !act->isEnabled(), "a reason is asked");
        QTest::keyClicks(dialog->findChildren<QLineEdit*>().first(), QStringLiteral("paid in cash"));
        QVERIFY(console.press(QStringLiteral("dialog.act")));
        QTRY_COMPARE(table->model()->rowCount(), 0);
        console.context().navigator->openFiltered(QStringLiteral("desk"), QStringLiteral("D-3"));
        const auto story = [&] { return console.rows(QStringLiteral("historyTable")).join(u'|').toLower(); };
        QTRY_VERIFY2(story().contains(QStringLiteral("cancelled")) && story().contains(QStringLiteral("paid in cash")),
                     qPrintable(story()));
        const auto left = console.client().scheduled("state:waiting", 10);
        QVERIFY(left.ok());
        QCOMPARE(left->payments.size(), std::size_t{2});
    }
};

INDOUBT_TEST(MoneyScheduledTest);
#include "money_scheduled_test.moc"
