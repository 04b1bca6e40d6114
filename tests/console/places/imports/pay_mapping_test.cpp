// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Columns are mapped in the console, and the mapping is saved, loaded and changed.
#include <QFileDialog>
#include <QLabel>

#include "console/places/imports/pay_files.h"
#include "payments/files/column_map.h"
#include "support/test_main.h"

using namespace indoubt;

class PayMappingTest : public QObject {
    Q_OBJECT

    static QUrl headerless(tests::PaymentFiles& files) {
        return QUrl::fromLocalFile(
            files.write(QStringLiteral("bare.csv"), QByteArray(tests::maras_account) + ',' + tests::velo + ",1250,Invoice 88\n"));
    }
    static bool chooseFile(tests::ConsoleUnderTest& console, const char* button, const QString& path) {
        if (!console.press(QLatin1String(button))) return false;
        auto* dialog = console.window().findChild<QFileDialog*>();
        auto* name = dialog ? dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit")) : nullptr;
        if (!name) return false;
        name->setText(path);
        static_cast<QDialog*>(dialog)->accept();
        return true;
    }
    static QString shownAmount(tests::ConsoleUnderTest& tested) {
        return tests::cellOf(tested, QStringLiteral("Invoice 88"), console::imports::FileRows::Amount);
    }

  private slots:
    void a_file_without_a_header_is_mapped_and_the_mapping_is_saved() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(console.window(), {headerless(files)}));
        QTRY_VERIFY(console.find<QComboBox>(QStringLiteral("mapping.field.4")));
        int column = 0;
        for (const char* field : {"Debtor account", "Creditor account", "Amount", "Reference"})
            QVERIFY(console.choose(QStringLiteral("mapping.field.%1").arg(++column), QLatin1String(field)));
        const auto* problem = console.window().findChild<QLabel*>(QStringLiteral("mapping.problem"));
        QVERIFY(console.press(QStringLiteral("mapping.apply")));
        QCOMPARE(problem->text(), QStringLiteral("Choose the header line, or none."));
        QVERIFY(console.choose(QStringLiteral("mapping.header"), QStringLiteral("None")));
        QVERIFY(console.press(QStringLiteral("mapping.apply")));
        QCOMPARE(problem->text(), QStringLiteral("Choose the unit of the amounts."));
        QVERIFY(console.choose(QStringLiteral("mapping.units"), QStringLiteral("Minor")));
        QVERIFY(console.press(QStringLiteral("mapping.apply")));
        QTRY_COMPARE(shownAmount(console), QStringLiteral("12.50 EUR"));

        QVERIFY(console.press(QStringLiteral("file.map")));
        QVERIFY(!console.find<QAbstractButton>(QStringLiteral("file.pay")));
        const QString path = files.path() + QStringLiteral("/bank.map");
        QVERIFY(chooseFile(console, "mapping.save", path));
        QTRY_VERIFY(QFile::exists(path));
        const auto saved = workload::load_map(path.toStdString());
        QVERIFY(saved && saved->minor_units && saved->header_line == std::size_t{0});
        QVERIFY(saved->columns == *workload::parse_columns("1=debtor_account,2=creditor_account,3=amount,4=reference"));
    }

    void a_loaded_mapping_pays_and_a_changed_one_finds_a_suspected_duplicate() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        tests::PaymentFiles files;
        QVERIFY(tests::dropOn(console.window(), {headerless(files)}));
        QTRY_VERIFY(console.find<QWidget>(QStringLiteral("mappingEditor")));
        QVERIFY(chooseFile(console, "mapping.load",
                           files.write(QStringLiteral("bank.map"),
                                       "units=minor\n[columns]\n1=debtor_account\n2=creditor_account\n3=amount\n4=reference\n")));
        QTRY_COMPARE(shownAmount(console), QStringLiteral("12.50 EUR"));
        QVERIFY(console.press(QStringLiteral("file.pay")));
        QTRY_VERIFY_WITH_TIMEOUT(console.find<QAbstractButton>(QStringLiteral("file.report")), 30000);
        QVERIFY(console.press(QStringLiteral("file.map")));
        QTest::keyClick(console.find<QComboBox>(QStringLiteral("mapping.units")), Qt::Key_Up);
        QVERIFY(console.press(QStringLiteral("mapping.apply")));
        QTRY_COMPARE_WITH_TIMEOUT(shownAmount(console), QStringLiteral("1,250.00 EUR"), 30000);
        QVERIFY(console.find<QAbstractButton>(QStringLiteral("file.all")));
        QVERIFY(!console.find<QAbstractButton>(QStringLiteral("file.pay"))->isEnabled());
    }
};

INDOUBT_TEST(PayMappingTest);
#include "pay_mapping_test.moc"
