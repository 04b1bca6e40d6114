// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// A payment file in the console, from drag and drop to the status report. It is previewed first and paid once.
#include <QDir>
#include <QHeaderView>

#include "console/places/imports/pay_files.h"
#include "console/support/barriers.h"
#include "places/imports/file_run.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using console::imports::FileRows;

class PayFileTest : public QObject {
    Q_OBJECT

    static QAbstractButton* payButton(tests::ConsoleUnderTest& console) {
        return console.find<QAbstractButton>(QStringLiteral("file.pay"));
    }
    static bool untilReady(tests::ConsoleUnderTest& console) {
        return QTest::qWaitFor([&] { return payButton(console) != nullptr; }, 60000);
    }
    static bool untilDone(tests::ConsoleUnderTest& console) {
        return QTest::qWaitFor([&] { return console.find<QAbstractButton>(QStringLiteral("file.report")) != nullptr; }, 60000);
    }

  private slots:
    void with_real_money_and_from_the_palette_paying_needs_a_confirmation() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QString path = files.csv(QStringLiteral("wages.csv"), {{"W-1", tests::velo, "10.00"}});
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}) && untilReady(console));
        console.context().navigator->run(QStringLiteral("file.pay"));
        QVERIFY(console.press(QStringLiteral("dialog.safe")));
        console.context().session->setCluster(console::theme::Environment::Production, QStringLiteral("Rhein"), false);
        QVERIFY(console.press(QStringLiteral("file.pay")));
        auto* confirm = console.find<QAbstractButton>(QStringLiteral("dialog.act"));
        QVERIFY(confirm);
        QCOMPARE(confirm->text(), QStringLiteral("Pay 1 now"));
        QTest::keyClick(confirm, Qt::Key_Return);
        QVERIFY2(payButton(console), "the preview is still waiting");
        QVERIFY(console.press(QStringLiteral("dialog.act")) && untilDone(console));
        QCOMPARE(tests::kindsOf(console), QStringList{"Paid 1"});
    }

    void a_dropped_file_is_shown_then_paid_and_the_second_time_all_of_it_was_paid_before() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QString path =
            files.csv(QStringLiteral("wages.csv"),
                      {{"W-1", tests::velo, "10.00"}, {"W-2", tests::velo, "20.50"}, {"W-3", "LU280019400644750000", "5.00"}});
        console.go(2);
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        QCOMPARE(console.window().places()->current(), QStringLiteral("money"));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "To be paid now 2"}));
        QVERIFY2(tests::cellOf(console, QStringLiteral("Bill W-3"), FileRows::Why).contains(QStringLiteral("AC01")),
                 qPrintable(tests::cellOf(console, QStringLiteral("Bill W-3"), FileRows::Why)));
        QCOMPARE(payButton(console)->text(), QStringLiteral("Pay 2 now"));
        QCOMPARE(console.feed().newest().size(), std::size_t{0});  // the preview pays nothing

        QVERIFY(console.press(QStringLiteral("file.pay")));
        QVERIFY(untilDone(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "Paid 2"}));
        const auto account = [&] { return console.feed().newest().account(base::NodeId::of("A"), tests::maras_account)->posted_minor; };
        QTRY_COMPARE(account(), std::int64_t{248'000 - 3'050});

        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "Already paid 2"}));
        QVERIFY(!payButton(console)->isEnabled());
        // The row links to the earlier payment.
        QVERIFY(tests::cellOf(console, QStringLiteral("Bill W-2"), FileRows::Earlier).startsWith(QStringLiteral("Bill W-2, ")));
        auto* table = console.find<QTableView>(QStringLiteral("fileTable"));
        const auto last = table->model()->index(table->model()->rowCount() - 1, FileRows::Earlier);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(last).center());
        QTRY_COMPARE(console.window().places()->current(), QStringLiteral("desk"));
        QCOMPARE(console.feed().newest().find(console.context().selection->xid())->payment->refs.end_to_end_id, std::string("W-2"));
    }

    void the_sort_order_applies_within_each_group() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QString path = files.csv(QStringLiteral("wages.csv"), {{"W-1", tests::velo, "9.00"},
                                                                     {"W-2", tests::velo, "200.50"},
                                                                     {"W-3", "LU280019400644750000", "75.00"},
                                                                     {"W-4", tests::velo, "30.00"}});
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        auto* table = console.find<console::widgets::DataTable>(QStringLiteral("fileTable"));
        const auto references = [&] {
            QStringList all;
            for (int row = 0; row < table->model()->rowCount(); ++row)
                all << table->model()->index(row, FileRows::Reference).data().toString();
            return all.join(u',');
        };
        const auto clickHead = [&] {
            auto* header = table->horizontalHeader();
            QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {header->sectionViewportPosition(FileRows::Amount) + 20, 10});
        };
        QCOMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-1,Bill W-2,Bill W-4"));
        table->setCurrentIndex(table->model()->index(4, 0));
        // No node has returned, so the file is not checked again, which would clear the selection.
        QVERIFY(tests::passSeconds(console.context(), 2));
        QCOMPARE(table->currentIndex().row(), 4);
        clickHead();
        QCOMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-1,Bill W-2,Bill W-4"));  // the GUI thread does not sort
        QTRY_COMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-1,Bill W-4,Bill W-2"));
        QCOMPARE(table->currentIndex().siblingAtColumn(FileRows::Reference).data().toString(), QStringLiteral("Bill W-2"));
        clickHead();
        QTRY_COMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-2,Bill W-4,Bill W-1"));
        QCOMPARE(table->currentIndex().siblingAtColumn(FileRows::Reference).data().toString(), QStringLiteral("Bill W-2"));
        // The results keep that order, and a third click restores the order of the file.
        QVERIFY(console.press(QStringLiteral("file.pay")) && untilDone(console));
        QTRY_COMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-2,Bill W-4,Bill W-1"));
        clickHead();
        QTRY_COMPARE(references(), QStringLiteral(",Bill W-3,,Bill W-1,Bill W-2,Bill W-4"));
    }

    void a_suspected_duplicate_is_paid_only_when_it_is_ticked() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const auto text = [](const char* id) {
            return QByteArray("end_to_end_id,reference,debtor_account,creditor_account,amount,currency\n") + id + "-1,Invoice 17," +
                   tests::maras_account + ',' + tests::velo + ",10.00,EUR\n" + id + "-2,Invoice 18," + tests::maras_account + ',' +
                   tests::velo + ",11.00,EUR\n";
        };
        console.context().navigator->open(QStringLiteral("watch"));
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.write(QStringLiteral("first.csv"), text("A")))}));
        QVERIFY(untilReady(console) && console.press(QStringLiteral("file.pay")) && untilDone(console));
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.write(QStringLiteral("other-ids.csv"), text("B")))}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Suspected duplicates 2"}));
        QVERIFY(!payButton(console)->isEnabled());
        auto* table = console.find<QTableView>(QStringLiteral("fileTable"));
        table->setFocus();
        table->setCurrentIndex(table->model()->index(2, FileRows::Parties));
        QTest::keyClick(table, Qt::Key_Space);
        QCOMPARE(payButton(console)->text(), QStringLiteral("Pay 1 suspected duplicate"));
        QVERIFY(console.press(QStringLiteral("file.pay")) && untilDone(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Suspected duplicates 1", "Paid 1"}));
        QTRY_COMPARE(console.feed().newest().account(base::NodeId::of("A"), tests::maras_account)->posted_minor,
                     std::int64_t{248'000 - 1'000 - 1'100 - 1'100});
    }

    void a_future_dated_row_is_scheduled_once() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QDate day = QDate::currentDate().addDays(14);
        const QString path =
            files.csv(QStringLiteral("rent.csv"), {{"R-1", tests::velo, "10.00"}, {"R-2", tests::velo, "7.00", day.toString(Qt::ISODate)}});
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"To be scheduled for their execution date 1", "To be paid now 1"}));
        QCOMPARE(payButton(console)->text(), QStringLiteral("Pay 1 now, schedule 1 for ") + day.toString(Qt::ISODate));
        QVERIFY(console.press(QStringLiteral("file.pay")) && untilDone(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Scheduled 1", "Paid 1"}));
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Already paid 1", "Scheduled 1"}));
        QVERIFY(!payButton(console)->isEnabled());
        const auto scheduled = console.client().scheduled("state:waiting", 10);
        QVERIFY(scheduled.ok() && scheduled->payments.size() == 1);

        QVERIFY(console.client().withdraw_scheduled({"Bill R-2", "ana", "paid in cash", "", ""}).ok());
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "Already paid 1"}));
        QVERIFY(tests::cellOf(console, QStringLiteral("Bill R-2"), FileRows::Why).contains(QStringLiteral("cancelled by ana")));
        QVERIFY(!payButton(console)->isEnabled());
    }

    void accounts_of_new_payees_are_opened_on_request() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QString path = files.csv(QStringLiteral("new.csv"), {{"N-1", tests::velo, "10.00"}, {"N-2", "LU280019400644750000", "5.00"}});
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(path)}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "To be paid now 1"}));
        auto* open = console.find<QAbstractButton>(QStringLiteral("file.accounts"));
        QVERIFY(open && open->text() == QStringLiteral("Open 1 account"));
        QVERIFY2(console.find<QLabel>(QStringLiteral("file.payees"))->text().contains(QStringLiteral("1 at ")), "it says where");
        const auto account = [&] { return console.client().accounts_of({"LU280019400644750000"})->accounts; };
        QVERIFY(console.press(QStringLiteral("file.accounts")));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 2"}));
        QCOMPARE(payButton(console)->text(), QStringLiteral("Pay 2 now, open 1 account"));
        QVERIFY(account().empty());  // no account is opened before paying
        QVERIFY(console.press(QStringLiteral("file.pay")) && untilDone(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"Paid 2"}));
        QTRY_VERIFY(account().size() == 1 && account().front().posted_minor == 500);
    }

    void rows_that_may_be_paid_are_counted_on_the_button() {
        console::imports::Doing doing;
        doing.uncertain = 2;
        QCOMPARE(console::imports::payWords(doing), QStringLiteral("Try to pay 2"));
        doing.now = 3;
        QCOMPARE(console::imports::payWords(doing), QStringLiteral("Pay 3 now, try 2 more"));
    }

    void an_invalid_file_pays_nothing_and_gives_the_reason() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const auto message = [&] { return console.find<QWidget>(QStringLiteral("file.message")); };
        const auto refused = [&](const QList<QUrl>& urls) {
            return tests::dropOn(console.window(), urls) &&
                   QTest::qWaitFor([&] { return message() && message()->accessibleName().contains(QStringLiteral("Cannot import")); },
                                   tests::wait_limit_ms) &&
                   !payButton(console);
        };
        QVERIFY(refused({QUrl::fromLocalFile(files.write(QStringLiteral("photo.png"), QByteArray("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16)))}));
        QVERIFY(refused({QUrl::fromLocalFile(files.path())}));
        QVERIFY(refused({QUrl::fromLocalFile(files.write(QStringLiteral("empty.csv"), ""))}));
        QVERIFY(refused({QUrl::fromLocalFile(files.path() + QStringLiteral("/gone.csv"))}));
        QVERIFY2(!tests::dropOn(console.window(), {QUrl(QStringLiteral("https://example.org/wages.csv"))}), "no file of this computer");
        QVERIFY(console.press(QStringLiteral("file.close")));
        QTRY_COMPARE(message()->accessibleName(), QStringLiteral("No payment file is open."));
        QCOMPARE(message()->findChild<QAbstractButton*>()->text(), QStringLiteral("Import file..."));
    }

    void several_files_are_previewed_one_after_another() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QString one = files.csv(QStringLiteral("one.csv"), {{"O-1", tests::velo, "1.00"}}),
                      two = files.csv(QStringLiteral("two.csv"), {{"T-1", tests::velo, "2.00"}, {"T-2", tests::velo, "3.00"}});
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(one), QUrl::fromLocalFile(two)}));
        QVERIFY(untilReady(console));
        QCOMPARE(tests::kindsOf(console), (QStringList{"To be paid now 1"}));
        QVERIFY(console.press(QStringLiteral("file.next")));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 2"}));
        QVERIFY(console.press(QStringLiteral("file.close")));
        QTRY_VERIFY(!console.find<QWidget>(QStringLiteral("fileTable")));
    }

    void nothing_is_paid_while_the_past_is_shown() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(console.window(),
                              {QUrl::fromLocalFile(files.csv(QStringLiteral("wages.csv"), {{"W-1", tests::velo, "10.00"}}))}));
        QVERIFY(untilReady(console) && payButton(console)->isEnabled());
        console.feed().pause();
        QTRY_VERIFY(!payButton(console)->isEnabled());
        QVERIFY2(console.text(QStringLiteral("file.note")).contains(QStringLiteral("History is read-only")),
                 qPrintable(console.text(QStringLiteral("file.note"))));
        console.feed().setLive();
        QTRY_VERIFY(payButton(console)->isEnabled());
    }

    void a_running_import_can_be_stopped_and_survives_a_language_change() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        QList<QStringList> rows;
        for (int i = 1; i <= 12'000; ++i)
            rows << QStringList{QStringLiteral("N-%1").arg(i), QLatin1String(tests::velo), QStringLiteral("0.01")};
        QVERIFY(tests::dropOn(console.window(), {QUrl::fromLocalFile(files.csv(QStringLiteral("many.csv"), rows))}));
        QVERIFY(untilReady(console) && console.press(QStringLiteral("file.pay")));
        QTRY_VERIFY_WITH_TIMEOUT(console.feed().newest().size() > 50, 60000);
        console.window().close();
        QTRY_VERIFY2(console.find<QWidget>(QStringLiteral("leaveFileDialog")), "closing asks first");
        QVERIFY(console.press(QStringLiteral("dialog.safe")));
        QVERIFY(console.window().isVisible());
        console.window().speak(console::shell::Language::English);
        QVERIFY(console.press(QStringLiteral("file.stop")));
        QVERIFY(untilDone(console));
        QStringList kinds = tests::kindsOf(console);
        QVERIFY2(kinds.size() == 2 && kinds[0].startsWith(QStringLiteral("Not submitted")) && kinds[1].startsWith(QStringLiteral("Paid")),
                 qPrintable(kinds.join(u'|')));
        const auto number = [](const QString& kind) { return kind.section(u' ', -1).remove(u',').toInt(); };
        QCOMPARE(number(kinds[0]) + number(kinds[1]), 12'000);
        QTRY_COMPARE(console.feed().newest().account(base::NodeId::of("A"), tests::maras_account)->posted_minor,
                     std::int64_t{248'000 - number(kinds[1])});
        // Only the rows that were not started can be paid now.
        QVERIFY(console.press(QStringLiteral("file.again")) && untilReady(console));
        QCOMPARE(tests::kindsOf(console),
                 (QStringList{kinds[1].replace(QStringLiteral("Paid"), QStringLiteral("Already paid")),
                              kinds[0].replace(QStringLiteral("Not submitted"), QStringLiteral("To be paid now"))}));
    }

    void the_status_report_is_saved_at_the_chosen_path() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(console.window(),
                              {QUrl::fromLocalFile(files.csv(QStringLiteral("wages.csv"), {{"W-1", tests::velo, "10.00"}}))}));
        QVERIFY(untilReady(console) && console.press(QStringLiteral("file.pay")) && untilDone(console));
        const QString path = files.path() + QStringLiteral("/status.xml");
        QVERIFY(console.press(QStringLiteral("file.report")));
        QDialog* dialog = nullptr;
        QTRY_VERIFY((dialog = console.find<QDialog>(QStringLiteral("exportDialog"))));
        dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
        QMetaObject::invokeMethod(dialog, "accept");
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), 8000);
        QFile report(path);
        QVERIFY(report.open(QIODevice::ReadOnly));
        const QByteArray text = report.readAll();
        QVERIFY2(text.contains("<TxSts>AC") && text.contains("W-1"), text.constData());
    }
};

INDOUBT_TEST(PayFileTest);
#include "pay_file_test.moc"
