// SPDX-License-Identifier: GPL-3.0-or-later
// Each suggested rule is one as it is kept, and none is offered that somebody already has.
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
    void each_can_be_kept_as_it_stands() {
        QVERIFY(!rules::suggested().empty());
        for (const auto& one : rules::suggested()) {
            const auto valid = rules::valid(one);
            QVERIFY2(valid.ok(), one.name.c_str());
            QVERIFY2(*valid == one, one.name.c_str());
        }
    }

    void what_is_kept_is_offered_no_more_whatever_its_name_and_limit() {
        const QStringList all = beside({});
        for (const auto& one : rules::suggested()) {
            QStringList others = all;
            others.removeOne(QString::fromStdString(one.name));
            QCOMPARE(beside({one}), others);
            QCOMPARE(beside({{"of my own", one.filter, one.when, 3600, {}}}), others);
        }
        QVERIFY(!beside({{"Of my own", {}, "refused>35%", 300, {}}}).contains("High abort rate"));
        QCOMPARE(beside({{"Mara is refused", "party:Mara", "refused>20%", 300, {}}}), all);  // of other payments nobody would know
        QCOMPARE(beside(rules::suggested()), QStringList());
    }
};

INDOUBT_TEST(SuggestedTest);
#include "suggested_test.moc"
