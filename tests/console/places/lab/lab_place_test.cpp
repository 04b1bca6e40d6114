// SPDX-License-Identifier: GPL-3.0-or-later
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>
#include <QMessageBox>
#include <QProcess>
#include <QPointer>

#include "console/feed/feed_support.h"
#include "places/lab/faults_pane.h"
#include "places/lab/lab_place.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"

using namespace indoubt;
using namespace indoubt::console;

class LabPlaceTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        QVERIFY(m_fed.start());
        m_place = std::make_unique<lab::LabPlace>(m_fed.context());
        m_place->resize(1368, 828);
        m_place->show();
        m_place->openPage(lab::LabPlace::Faults);
        QTRY_COMPARE(table("labNodesTable")->rowCount(), 4);
    }
    void cleanup() {
        QVERIFY(m_fed.cluster().client().clear_faults(std::nullopt, "test").ok());
        m_place->activate();
        QTRY_COMPARE_WITH_TIMEOUT(table("faultsTable")->rowCount(), 0, 5000);
    }
    void cleanupTestCase() { m_place.reset(); }

    void a_class_is_served_until_the_trainer_ends_it() {
        button("lessons.classroom")->click();
        QPointer<QWidget> window;
        for (QWidget* one : QApplication::topLevelWidgets())
            if (one->objectName() == u"classroomWindow") window = one;
        QVERIFY(window);
        window->findChild<QPushButton*>("classroom.start")->click();
        const auto* address = window->findChild<QLabel*>("classroom.address");
        QTRY_VERIFY(address->text().startsWith("http://127.0.0.1:"));
        const QString url = address->text().section('\n', 0, 0) + "play", code = address->text().right(6);
        const auto joins = [&](const QString& name) {
            QProcess curl;
            curl.start("curl", {"--noproxy", "*", "--json", "{\"action\": \"join\", \"name\": \"" + name + "\", \"value\": \"" + code + "\"}", url});
            return curl.waitForFinished() && QString(curl.readAll()).contains(QRegularExpression("[0-9a-f]{64}"));
        };
        QVERIFY(!window->close() && joins("Ana"));
        for (auto* choice : window->findChild<QMessageBox*>()->buttons())
            if (choice->text() == "End the class") choice->click();
        QTRY_VERIFY(!window);
        QVERIFY(!joins("Ben"));
    }

    void an_armed_recipe_strikes_the_next_payment_and_its_hits_are_counted() {
        auto* arm = button("recipe.3");  // one COMMIT is lost
        QVERIFY(arm->isEnabled());
        QTest::mouseClick(arm, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(table("faultsTable")->rowCount(), 1, 5000);
        QCOMPARE(cell("faultsTable", 0, 2), QStringLiteral("drop COMMIT from T to B"));
        QCOMPARE(cell("faultsTable", 0, 3), QStringLiteral("0"));
        QTRY_COMPARE(arm->text(), QStringLiteral("Armed"));
        QVERIFY(!arm->isEnabled());
        const auto xid = m_fed.pay("LAB-1");
        QVERIFY(m_fed.untilKnown(xid));  // lost once, asked for, told: it commits all the same
        QTRY_COMPARE_WITH_TIMEOUT(cell("faultsTable", 0, 3), QStringLiteral("1"), 5000);
        QCOMPARE(cell("faultsTable", 0, 1), QStringLiteral("triggered"));
        QTRY_VERIFY(arm->isEnabled());
    }

    void a_rule_by_hand_is_set_and_a_wrong_one_says_what_is_wrong() {
        auto* rule = m_place->findChild<QLineEdit*>(QStringLiteral("faultRule"));
        rule->setText(QStringLiteral("drop TEA from T to B"));
        QTest::mouseClick(button("addFault"), Qt::LeftButton);
        auto* problem = m_place->findChild<QLabel*>(QStringLiteral("faultProblem"));
        QTRY_VERIFY2(problem->text().contains(QStringLiteral("TEA")), qPrintable(problem->text()));
        QCOMPARE(table("faultsTable")->rowCount(), 0);
        rule->setText(QStringLiteral("delay 20ms YES from A to T"));
        QTest::mouseClick(button("addFault"), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(table("faultsTable")->rowCount(), 1, 5000);
    }

    void a_link_is_cut_and_mended_by_its_switch() {
        auto* link = button("link.T to C");
        QVERIFY(link);
        QTest::mouseClick(link, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(link->text(), QStringLiteral("cut"), 5000);
        QVERIFY(link->isChecked());
        QCOMPARE(cell("faultsTable", 0, 2), QStringLiteral("cut T to C"));
        QVERIFY(!button("link.C to T")->isChecked());  // one direction only
        QTest::mouseClick(link, Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(link->text(), QStringLiteral("up"), 5000);
    }

    void a_partition_is_composed_and_shown_as_cut_links() {
        auto* kind = m_place->findChild<QComboBox*>(QStringLiteral("faultKind"));
        kind->setCurrentText(QStringLiteral("partition"));
        QTest::mouseClick(button("addFault"), Qt::LeftButton);
        QTRY_COMPARE_WITH_TIMEOUT(cell("faultsTable", 0, 2), QStringLiteral("partition T from A,B,C"), 5000);
        for (const char* link : {"link.T to A", "link.C to T"}) QVERIFY2(button(link)->isChecked(), link);
        QVERIFY(!button("link.A to B")->isChecked());
        kind->setCurrentIndex(0);
    }

    void a_fault_that_cannot_trigger_under_this_protocol_says_why() {
        for (const char* rule : {"drop PRE-COMMIT from T to A", "drop COMMIT from T to A"}) QVERIFY(m_fed.cluster().client().add_fault(rule, "test").ok());
        m_place->activate();
        QTRY_COMPARE_WITH_TIMEOUT(table("faultsTable")->rowCount(), 2, 5000);
        QCOMPARE(cell("faultsTable", 0, 1), QStringLiteral("cannot trigger"));
        QCOMPARE(cell("faultsTable", 1, 1), QStringLiteral("armed"));
        const auto* reason = m_place->findChild<QLabel*>(QStringLiteral("faults.impossible"));
        QVERIFY2(reason->isVisible() && reason->text().contains(QStringLiteral("PRE-COMMIT")), qPrintable(reason->text()));
    }

    void in_the_past_nothing_can_be_armed() {
        m_fed.feed().pause();
        QTRY_VERIFY(!button("recipe.0")->isEnabled());
        QVERIFY(!button("addFault")->isEnabled());
        m_fed.feed().setLive();
        QTRY_VERIFY(button("recipe.0")->isEnabled());
    }

  private:
    QAbstractItemModel* table(const char* name) { return m_place->findChild<widgets::DataTable*>(QLatin1String(name))->model(); }
    QString cell(const char* name, int row, int column) { return table(name)->index(row, column).data().toString(); }
    QPushButton* button(const QString& name) { return m_place->findChild<QPushButton*>(name); }
    tests::FedCluster m_fed;
    std::unique_ptr<lab::LabPlace> m_place;
};

INDOUBT_TEST(LabPlaceTest);
#include "lab_place_test.moc"
