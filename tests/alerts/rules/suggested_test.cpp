// SPDX-License-Identifier: GPL-3.0-or-later
// Every suggested rule is valid as it stands, and rules that already exist are not suggested.
#include "alerts/rules/suggested.h"
#include "support/test_main.h"

using namespace indoubt;

class SuggestedTest : public QObject {
    Q_OBJECT
    static QStringList beside(const std::vector<rules::Rule>& kept) {
        QStringList names;
        for (const auto& one : rules::suggested_beside(kept)) names << QString::fromStdString(one.name);
        return names;
    }

  private slots:
    void every_suggested_rule_can_be_saved_unchanged() {
        QVERIFY(!rules::suggested().empty());
        for (const auto& one : rules::suggested()) {
            const auto valid = rules::valid(one);
            QVERIFY2(valid.ok(), one.name.c_str());
            QVERIFY2(*valid == one, one.name.c_str());
        }
    }

    void an_existing_rule_is_not_suggested_whatever_its_name_and_threshold() {
        const QStringList all = beside({});
        for (const auto& one : rules::suggested()) {
            QStringList others = all;
            others.removeOne(QString::fromStdString(one.name));
            QCOMPARE(beside({one}), others);
            QCOMPARE(beside({{"of my own", one.filter, one.when, 3600, {}}}), others);
        }
        QVERIFY(!beside({{"Of my own", {}, "refused>35%", 300, {}}}).contains("High abort rate"));
        // a filtered rule does not cover the other payments
        QCOMPARE(beside({{"Mara is refused", "party:Mara", "refused>20%", 300, {}}}), all);
        QCOMPARE(beside(rules::suggested()), QStringList());
    }
};

INDOUBT_TEST(SuggestedTest);
#include "suggested_test.moc"
