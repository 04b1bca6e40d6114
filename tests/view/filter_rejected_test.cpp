// SPDX-License-Identifier: GPL-3.0-or-later
// The word "rejected" selects the same payments after is: and after state:.
#include "support/test_main.h"
#include "view/filter/order_filter.h"

using namespace indoubt;

class FilterRejectedTest : public QObject {
    Q_OBJECT

    static std::string read(const char* text, view::Scope scope) {
        const auto filter = view::Filter::parse(text, scope);
        return filter ? filter->to_text() : filter.error().message.english();
    }

  private slots:
    void for_payments_the_flag_is_the_state() {
        for (const auto& [written, meant] : {std::pair("is:rejected", "state:rejected"),
                                             {"IS:Rejected amount>5", "state:rejected amount>5"},
                                             {"is:stuck,rejected,mine node:A", "(is:stuck,mine or state:rejected) node:A"},
                                             {"is!=rejected,stuck", "not (is:stuck or state:rejected)"},
                                             {"is:refused", "is:refused"},
                                             {"ref:rejected", "ref:rejected"}})
            QCOMPARE(read(written, view::Scope::payments), std::string(meant));
    }

    void for_attempts_both_are_refused_with_the_same_advice() {
        for (const char* text : {"is:rejected", "state:rejected", "is:stuck,rejected", "state:aborted,rejected"})
            QVERIFY2(read(text, view::Scope::attempts).ends_with("for aborted attempts, use is:refused"), text);
    }

    void in_the_audit_log_it_is_a_rejected_action() {
        view::GivenOrder accepted, rejected;
        rejected.facts.kind = events::NoteKind::rejection;
        const auto filter = view::OrderFilter::parse("is:rejected");
        QVERIFY(filter.ok());
        const auto no_payment = [] { return view::TransactionPtr(); };
        QVERIFY(filter->matches(rejected, no_payment, {}) && !filter->matches(accepted, no_payment, {}));
    }
};

INDOUBT_TEST(FilterRejectedTest);
#include "filter_rejected_test.moc"
