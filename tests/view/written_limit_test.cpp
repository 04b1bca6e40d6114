// SPDX-License-Identifier: GPL-3.0-or-later
// How long a filter's result stays valid. An alert rule accepts no term that depends on the current time, and a list repeats its query.
#include "view/filter/written_limit.h"
#include "support/test_main.h"
#include "view/filter/filter.h"

using namespace indoubt;

class WrittenLimitTest : public QObject {
    Q_OBJECT
  private slots:
    void time_dependent_terms_are_named_and_changing_results_are_refreshed() {
        struct Case {
            const char* filter;
            const char* passing;
            bool change;
        };
        for (const Case& one : {Case{"", "", false}, Case{"*", "", false}, Case{"ref:INV-1 kind:vote node:B", "", false},
                                Case{"party:mara or not age>2s", "age", true}, Case{"cause:node-down.T", "cause", true},
                                Case{"is:unheard", "is:unheard", true}, Case{"claimed:ana,me", "claimed:me", true},
                                Case{"claimed:ana", "", true}, Case{"is:open", "", true}, Case{"state:blocked", "", true},
                                Case{"amount:5 (B.vote:no)", "", true}, Case{"blocked", "", true}}) {
            const auto filter = view::Filter::parse(one.filter);
            QVERIFY2(filter.ok(), one.filter);
            QCOMPARE(view::passing_term(*filter), std::string(one.passing));
            QVERIFY2(view::answers_change(*filter) == one.change, one.filter);
        }
    }
};

INDOUBT_TEST(WrittenLimitTest);
#include "written_limit_test.moc"
