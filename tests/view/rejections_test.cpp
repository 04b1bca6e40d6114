// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/rejections.h"

#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using tests::Script;

class RejectionsTest : public QObject {
    Q_OBJECT

    static std::string says(const Script& s) {
        const auto view = tests::fold(s.log);
        const auto causes = view.causes(s.now);
        return causes.empty() ? "nothing is wrong" : view::text_at_the_door(view, causes.front());
    }

  private slots:
    void payments_are_rejected_while_the_coordinator_is_down() {
        Script s;
        s.crash(s.T);
        QCOMPARE(says(s), std::string("Coordinator T is down; new payments are rejected"));
        s.restart(s.T);
        QVERIFY2(says(s).find("are rejected") == std::string::npos, says(s).c_str());
        s.suspend(s.T);
        QVERIFY2(says(s).ends_with("; new payments are rejected"), says(s).c_str());
    }

    void a_bank_that_is_down_causes_no_rejections() {
        Script s;
        s.crash(s.B);
        QVERIFY2(says(s) != "nothing is wrong" && says(s).find("are rejected") == std::string::npos, says(s).c_str());
    }

    void merging_old_events_keeps_the_number_of_payments() {
        Script s;
        std::vector<events::Event> marks;
        for (std::uint64_t i = 1; i <= 1000; ++i) {
            marks.push_back(view::rejected_at(s.T, i, i % 3 == 0 ? "T was suspended" : "T was down", s.now + std::int64_t(i)));
            if (i % 100 == 0) marks.push_back(s.log.front());
        }
        view::join_rejected(marks, 2000);
        QCOMPARE(marks.size(), std::size_t{1010});
        view::join_rejected(marks, 50);
        std::uint64_t payments = 0, others = 0;
        for (const auto& mark : marks) (view::turned_away(mark) == 0 ? ++others : payments += view::turned_away(mark));
        QCOMPARE(payments, std::uint64_t{500'500});
        QCOMPARE(others, std::uint64_t{10});
        QVERIFY2(marks.size() <= 10 + 50 + 2, qPrintable(QString::number(marks.size())));
    }
};

INDOUBT_TEST(RejectionsTest);
#include "rejections_test.moc"
