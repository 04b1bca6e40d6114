// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// For an ambiguous payment file, the console shows both readings in full and pays the chosen one.
#include "console/places/imports/pay_files.h"
#include "places/imports/file_run.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using console::imports::FileRows;

class PayQuestionTest : public QObject {
    Q_OBJECT

    static QString textOf(tests::ConsoleUnderTest& console, const char* button) {
        auto* found = console.find<QAbstractButton>(QLatin1String(button));
        return found ? found->text() : QString();
    }
    static bool open(tests::ConsoleUnderTest& console, const QString& path) {
        return tests::dropOn(console.window(), {QUrl::fromLocalFile(path)});
    }

  private slots:
    void ignored_parts_are_asked_about_once() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const auto drop = [&](const QStringList& values) {
            QString text = "Wages in cents\nReference;From account;To account;Name;Amount;Currency;Status;Team\n";
            for (const QString& value : values)
                text += QString("%1;%2;%3;Velo;1250;EUR;%1;North\n").arg(value, tests::maras_account, tests::velo);
            return open(console, files.write(QStringLiteral("marks.csv"), text.toUtf8()));
        };
        QVERIFY(drop({"Green", "Red"}));
        QTRY_VERIFY(console.press("ignored.apply"));
        QVERIFY(console.find<QLabel>("ignored.problem")->text().contains("Wages in cents") && !console.find<QWidget>("file.pay"));
        console.find<QAbstractButton>("ignored.value.2.1")->click();
        QVERIFY(console.choose("ignored.use.1", "Minor units") && console.press("ignored.apply"));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"Not paid 1", "To be paid now 1"}));
        QVERIFY(drop({"Green"}));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 1"}));
        QCOMPARE(tests::cellOf(console, "Green", FileRows::Amount), QStringLiteral("12.50 EUR"));
        QCOMPARE(tests::cellOf(console, "Green", FileRows::Name), QStringLiteral("close match"));
        QVERIFY(drop({"Green", "Amber"}));
        QTRY_VERIFY(textOf(console, "ignored.value.1.2").startsWith("Amber"));
        QVERIFY(!console.find<QWidget>("ignored.use.2") && console.press("file.answers"));
        QTRY_VERIFY(console.find<QWidget>("ignored.use.3"));
    }

    void a_date_with_two_readings_is_two_buttons() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QByteArray text = QByteArray("Reference;From account;To account;Amount;Currency;Date\nINV-1;") + tests::maras_account + ';' +
                                tests::velo + ";10.00;EUR;03/04/2026\n";
        QVERIFY(open(console, files.write(QStringLiteral("dates.csv"), text)));
        QTRY_COMPARE(textOf(console, "fileQuestion.first"), QStringLiteral("3 April 2026"));
        QCOMPARE(textOf(console, "fileQuestion.second"), QStringLiteral("4 March 2026"));
        QVERIFY(console.press(QStringLiteral("fileQuestion.second")));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 1"}));
        const auto& run = *console.window().findChild<QTableView*>(QStringLiteral("fileTable"))->model();
        QVERIFY(run.index(1, FileRows::Day).data().toString().contains(QStringLiteral("2026-03-04")));
    }

    void a_date_whose_year_may_stand_first_is_two_buttons() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QByteArray text = QByteArray("Reference;From account;To account;Amount;Currency;Date\nINV-1;") + tests::maras_account + ';' +
                                tests::velo + ";10.00;EUR;21-09-22\n";
        QVERIFY(open(console, files.write(QStringLiteral("dates.csv"), text)));
        QTRY_COMPARE(textOf(console, "fileQuestion.first"), QStringLiteral("21 September 2022"));
        QCOMPARE(textOf(console, "fileQuestion.second"), QStringLiteral("22 September 2021"));
        QVERIFY(console.press(QStringLiteral("fileQuestion.second")));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 1"}));
        const auto& table = *console.window().findChild<QTableView*>(QStringLiteral("fileTable"));
        const QString day = table.model()->index(1, FileRows::Day).data().toString();
        QCOMPARE(day, QStringLiteral("2021-09-22"));
        QVERIFY2(table.columnWidth(FileRows::Day) >= QFontMetrics(table.font()).horizontalAdvance(day) + 16, "the year is cut off");
    }

    void an_amount_with_two_readings_is_two_buttons() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QByteArray text = QByteArray("Reference;From account;To account;Amount;Currency\nINV-1;") + tests::maras_account + ';' +
                                tests::velo + ";1.234;KWD\n";
        QVERIFY(open(console, files.write(QStringLiteral("amounts.csv"), text)));
        QTRY_COMPARE(textOf(console, "fileQuestion.first"), QStringLiteral("1.234 KWD"));
        QCOMPARE(textOf(console, "fileQuestion.second"), QStringLiteral("1,234.000 KWD"));
        QVERIFY(console.press(QStringLiteral("fileQuestion.second")));
        QTRY_COMPARE(tests::cellOf(console, QStringLiteral("INV-1"), FileRows::Amount), QStringLiteral("1,234.000 KWD"));
    }

    void a_file_that_does_not_say_who_pays_asks_for_the_account() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        const QByteArray text = QByteArray("Reference;To account;Amount;Currency\nINV-1;") + tests::velo + ";10.00;EUR\n";
        QVERIFY(open(console, files.write(QStringLiteral("nobody.csv"), text)));
        QTRY_VERIFY(console.find<QComboBox>(QStringLiteral("fileQuestion.payer")));
        QVERIFY2(!console.find<QAbstractButton>(QStringLiteral("fileQuestion.take"))->isEnabled(), "nobody pays by accident");
        QVERIFY2(!console.find<QAbstractButton>(QStringLiteral("file.report")), "it was not refused: there is nothing to report yet");
        QVERIFY(console.choose(QStringLiteral("fileQuestion.payer"), QStringLiteral("Mara")));
        QTest::keyClick(console.find<QComboBox>(QStringLiteral("fileQuestion.payer")), Qt::Key_Return);
        QCOMPARE(console.window().focusWidget()->objectName(), QStringLiteral("fileQuestion.take"));
        QVERIFY(console.press(QStringLiteral("fileQuestion.take")));
        QTRY_COMPARE(tests::kindsOf(console), (QStringList{"To be paid now 1"}));
        QVERIFY(console.press(QStringLiteral("file.pay")));
        QTRY_COMPARE_WITH_TIMEOUT(console.feed().newest().account(base::NodeId::of("A"), tests::maras_account)->posted_minor,
                                  std::int64_t{247'000}, 10000);
    }
};

INDOUBT_TEST(PayQuestionTest);
#include "pay_question_test.moc"
