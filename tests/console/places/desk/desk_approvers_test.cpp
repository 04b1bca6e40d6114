// SPDX-License-Identifier: GPL-3.0-or-later
// Any one of several approvers can approve a forced outcome, and none of them is presented as the owner.
#include "places/desk/request_box.h"
#include "support/test_main.h"

using namespace indoubt;

class DeskApproversTest : public QObject {
    Q_OBJECT
  private slots:
    void any_one_approver_is_enough_data() {
        QTest::addColumn<QStringList>("names");
        QTest::addColumn<QString>("text");
        QTest::newRow("nobody else") << QStringList{"Ana Ruiz"} << "the cluster owner";
        QTest::newRow("one") << QStringList{"Ana Ruiz", "Ben Roth"} << "Ben Roth or the cluster owner";
        QTest::newRow("two") << QStringList{"Ana Ruiz", "Ben Roth", "Cem Kaya"} << "Ben Roth, Cem Kaya or the cluster owner";
    }
    void any_one_approver_is_enough() {
        QFETCH(QStringList, names);
        QFETCH(QString, text);
        view::Users people;
        for (const QString& name : names) people.people.push_back({name.toStdString(), true, true, false});
        QCOMPARE(console::desk::approversText(people, "ana ruiz", false), text);
    }
};

INDOUBT_TEST(DeskApproversTest);
#include "desk_approvers_test.moc"
