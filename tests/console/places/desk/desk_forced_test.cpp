// SPDX-License-Identifier: GPL-3.0-or-later
// The Desk's text for payments with a forced branch: the risk, the damage and the repair.
#include <QtTest>

#include "console/places/desk/desk_read.h"
#include "places/desk/case_facts.h"
#include "places/desk/queue_model.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "view/advice/remedy.h"

namespace indoubt::tests {

using namespace console;
using client::Action;
using commit::Verdict;
using desk::Act;
using events::Outcome;

class DeskForcedTest : public QObject {
    Q_OBJECT
  private slots:
    void waiting_agrees_whatever_was_decided() {
        auto made = undetermined();
        const DeskRead read(*made);
        const auto what = desk::whatIf(read.view, *read.payment, std::nullopt);
        QVERIFY(what.known);
        QCOMPARE(what.lines.size(), std::size_t{3});
        QCOMPARE(eur(what.ifCommit), 0);
        QCOMPARE(eur(what.ifRollback), 0);
        QCOMPARE(what.lines[0].now, 248000);
        QCOMPARE(what.lines[0].commit, 236000);
        QCOMPARE(what.lines[0].rollback, 248000);
    }

    void a_rollback_forced_at_the_debtor_may_leave_the_amount_missing() {
        auto made = undetermined();
        const DeskRead read(*made);
        const auto what = desk::whatIf(read.view, *read.payment, force("A", Outcome::abort));
        QCOMPARE(eur(what.ifCommit), 12000);
        QCOMPARE(eur(what.ifRollback), 0);
        QCOMPARE(what.lines[0].commit, 248000);
        QCOMPARE(desk::differenceText(eur(what.ifCommit), what.currency), QStringLiteral("120.00 EUR too much"));
        QCOMPARE(desk::differenceText(eur(what.ifRollback), what.currency), QStringLiteral("balanced, 0.00"));
        const QString words = desk::consequenceText(read.view, *read.payment, force("A", Outcome::abort), Outcome::commit);
        QVERIFY2(words.contains(QStringLiteral("DE1 is not debited")) && words.contains(QStringLiteral("are credited")), qPrintable(words));
    }

    void a_commit_forced_at_the_debtor_may_debit_without_a_credit() {
        auto made = undetermined();
        const DeskRead read(*made);
        const auto what = desk::whatIf(read.view, *read.payment, force("A", Outcome::commit));
        QCOMPARE(eur(what.ifCommit), 0);
        QCOMPARE(eur(what.ifRollback), -12000);
        QCOMPARE(desk::differenceText(eur(what.ifRollback), what.currency), QStringLiteral("120.00 EUR too little"));
    }

    void what_was_forced_before_counts_in_the_next_preview() {
        auto made = undetermined();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceRollback);
        read.more(*made);
        QCOMPARE(read.payment->branch(base::NodeId::of("A"))->heuristic, events::Heuristic::rollback);
        QCOMPARE(eur(desk::whatIf(read.view, *read.payment, std::nullopt).ifCommit), 12000);
        QCOMPARE(eur(desk::whatIf(read.view, *read.payment, force("B", Outcome::abort)).ifCommit), 60);
        const auto nodes = desk::forceable(read.view, *read.payment);
        QCOMPARE(nodes.size(), std::size_t{2});
        const auto checked = read.checked(Action::force_rollback, "A");
        QVERIFY(checked.final && checked.good);
        QVERIFY2(checked.text.contains(QStringLiteral("hold released")) && checked.text.contains(QStringLiteral("still unknown")),
                 qPrintable(checked.text));
    }

    // T may deliver ABORT, which would turn the forced outcome into heuristic damage.
    void the_first_step_never_risks_heuristic_damage() {
        auto made = undetermined();
        DeskRead read(*made);
        QCOMPARE(read.words().actions.front().act, Act::Restart);
        QVERIFY(!advice::next_command(read.view, *read.payment, read.advice()).empty());
        made->order("B", DeskCase::Order::ForceCommit);
        read.more(*made);
        const auto words = read.words();
        QCOMPARE(words.actions.front().act, Act::TellMe);
        for (const auto& action : words.actions) QCOMPARE(action.mayHarm, action.act == Act::Restart);
        QVERIFY2(words.reason.plain().contains(
                     QStringLiteral("If the decision differs, the outcome forced at B is heuristic damage. 119.40 EUR at risk.")),
                 qPrintable(words.reason.plain()));
        QCOMPARE(advice::next_command(read.view, *read.payment, read.advice()), std::string());
        QVERIFY(!advice::at_stake(*read.payment, read.advice()).empty());
    }

    void the_customer_is_informed_of_what_was_forced_at_the_payers_bank() {
        const auto reported = [](std::initializer_list<std::pair<const char*, DeskCase::Order>> orders) {
            auto made = undetermined();
            for (const auto& [node, order] : orders) made->order(node, order);
            const DeskRead read(*made);
            return read.words().title + QStringLiteral(": ") + read.words().customer;
        };
        QVERIFY(reported({}).contains(QStringLiteral("is reserved")));
        // The payee's bank alone changes nothing for the payer.
        QVERIFY(reported({{"B", DeskCase::Order::ForceRollback}}).contains(QStringLiteral("is reserved")));
        const QString released = reported({{"A", DeskCase::Order::ForceRollback}});
        QVERIFY2(released.startsWith(QStringLiteral("Outcome unknown")) && released.contains(QStringLiteral("no longer reserved")) &&
                     released.contains(QStringLiteral("do not pay again")),
                 qPrintable(released));
        const QString all =
            reported({{"A", DeskCase::Order::ForceRollback}, {"B", DeskCase::Order::ForceRollback}, {"C", DeskCase::Order::ForceRollback}});
        QVERIFY2(all.contains(QStringLiteral("no longer reserved")), qPrintable(all));
        const QString taken = reported({{"A", DeskCase::Order::ForceCommit}});
        QVERIFY2(taken.contains(QStringLiteral("has been debited")) && !taken.contains(QStringLiteral("reserved")), qPrintable(taken));
    }

    void damage_is_shown_with_its_amount_before_the_branch_receives_the_decision() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceRollback);
        read.more(*made);
        QVERIFY(!read.payment->damage);  // A has not received the COMMIT
        const auto said = [&] {
            const auto words = read.words();
            return words.title + QStringLiteral(" | ") + words.reason.plain() + QStringLiteral(" | ") + words.customer;
        };
        QVERIFY2(
            said().startsWith(QStringLiteral("Commits with heuristic damage")) && said().contains(QStringLiteral("120.00 EUR at risk")),
            qPrintable(said()));
        QVERIFY2(
            !said().contains(QStringLiteral("is confirmed")) && said().contains(QStringLiteral("posted part of this payment incorrectly")),
            qPrintable(said()));
        QVERIFY(has(read.words(), Act::Deliver));  // the other branches only need the decision delivered
        QCOMPARE(desk::evidenceRows(read.view, *read.payment, read.view.last_hlc(), feed::Session())[1].cells[4].text,
                 QStringLiteral("contradicts the decision"));
        QVERIFY(!read.checked(Action::force_rollback, "A").good);
        made->order("B", DeskCase::Order::ForceCommit);
        made->order("C", DeskCase::Order::ForceCommit);
        read.more(*made);
        QCOMPARE(read.advice().verdict, Verdict::settled);  // no branch still needs the decision
        QVERIFY2(said().startsWith(QStringLiteral("Heuristic damage")) && said().contains(QStringLiteral("120.00 EUR at risk")),
                 qPrintable(said()));
    }

    void a_force_that_agrees_with_the_proved_decision_is_no_damage() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceCommit);
        read.more(*made);
        QCOMPARE(read.words().verdict, QStringLiteral("Safe to commit"));
        QVERIFY(advice::forced_against(read.view, *read.payment).branches.empty());
    }

    void a_forced_rollback_against_a_commit_is_damage_until_an_operator_forgets_it() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        QVERIFY(read.payment->damage);
        const auto words = read.words();
        QCOMPARE(words.title, QStringLiteral("Heuristic damage"));
        QVERIFY2(words.reason.plain().contains(QStringLiteral("120.00 EUR")), qPrintable(words.reason.plain()));
        QVERIFY(has(words, Act::Forget));
        made->order("A", DeskCase::Order::Forget);
        read.more(*made);
        QVERIFY(!has(read.words(), Act::Forget));
        QVERIFY(read.checked(Action::forget, "A").good);
    }

    void damage_names_the_accounts_and_is_compensated_by_booking_what_was_decided() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceRollback);
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        QVERIFY2(read.words().reason.plain().contains(QStringLiteral("120.00 EUR too much.")), qPrintable(read.words().reason.plain()));
        QVERIFY(has(read.words(), Act::Compensate));
        QVERIFY(!read.checked(Action::compensate, "A").good);
        made->order("A", DeskCase::Order::Compensate);
        read.more(*made);
        const auto words = read.words();
        QCOMPARE(words.title, QStringLiteral("Damage compensated"));
        QVERIFY(!has(words, Act::Compensate) && !has(words, Act::Forget));
        QVERIFY2(words.reason.plain().contains(QStringLiteral("By Ana: customer waits.")), qPrintable(words.reason.plain()));
        QVERIFY2(words.customer.contains(QStringLiteral("have corrected it")), qPrintable(words.customer));
        const auto checked = read.checked(Action::compensate, "A");
        QVERIFY2(checked.good && checked.text.contains(QStringLiteral("3 of 3 branches committed")) &&
                     checked.text.contains(QStringLiteral("legs balanced")),
                 qPrintable(checked.text));
        QCOMPARE(desk::evidenceRows(read.view, *read.payment, read.view.last_hlc(), feed::Session())[1].cells[2].text,
                 QStringLiteral("committed"));
        QCOMPARE(read.view.counters(read.view.last_hlc()).damage, 0u);
        QCOMPARE(read.view.counters(read.view.last_hlc()).heuristic, 0u);  // nothing is left to forget
    }

    void the_case_page_lists_the_context_of_the_caller() {
        events::Payment payment;
        payment.metadata = {{"order", "1042"}, {"shop", "<b>Velo</b>"}};
        payment.traceparent = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        view::Transaction transaction;
        transaction.payment = std::make_shared<const events::Payment>(payment);
        QStringList values;
        for (const auto& row : desk::referenceRows(transaction, feed::Session())) values << row.cells[1].text;
        QCOMPARE(values.last(3), QStringList({"order=1042", "shop=<b>Velo</b>", QString::fromStdString(payment.traceparent)}));
    }

    void damage_is_compensated_while_another_branch_still_waits() {
        auto made = decidedNotTold();
        made->order("A", DeskCase::Order::ForceRollback);
        made->fault("C", "crash before receive COMMIT at C");
        made->restart("T");
        made->passMs(3000);
        DeskRead read(*made);
        QVERIFY(read.payment->damage_open() && read.payment->open());
        QCOMPARE(read.advice().verdict, Verdict::safe_to_commit);
        const auto words = read.words();
        QCOMPARE(words.title, QStringLiteral("Commits with heuristic damage"));
        QVERIFY2(words.reason.plain().contains(QStringLiteral("120.00 EUR too much.")) &&
                     !words.reason.plain().contains(QStringLiteral("when the decision is delivered there")),
                 qPrintable(words.reason.plain()));
        QVERIFY(has(words, Act::Compensate) && has(words, Act::Deliver));
        QCOMPARE(desk::referenceRows(*read.payment, feed::Session())[1].cells[1].text, QStringLiteral("PDNG"));
        made->order("A", DeskCase::Order::Compensate);
        read.more(*made);
        QVERIFY(read.payment->open());
        QVERIFY(!has(read.words(), Act::Compensate));
        QCOMPARE(read.words().verdict, QStringLiteral("Safe to commit"));
        QVERIFY2(read.words().customer.contains(QStringLiteral("have corrected it")), qPrintable(read.words().customer));
    }

    void a_forced_branch_that_has_not_heard_the_decision_cannot_be_forgotten_yet_and_says_why() {
        auto made = decidedNotTold();
        DeskRead read(*made);
        made->order("A", DeskCase::Order::ForceCommit);
        made->fault("T", "drop COMMIT from T to A always");
        made->restart("T");
        made->passMs(3000);
        read.more(*made);
        QVERIFY(!read.payment->branch(base::NodeId::of("A"))->heard);
        const auto whyNot = [&] {
            for (const auto& action : read.words().actions)
                if (action.act == Act::Forget) return action.whyNot;
            return QStringLiteral("no button");
        };
        QVERIFY2(whyNot().contains(QStringLiteral("has not received the decision")), qPrintable(whyNot()));
        made->heal("T");
        made->passMs(20000);
        read.more(*made);
        QVERIFY(read.payment->branch(base::NodeId::of("A"))->heard);
        QCOMPARE(whyNot(), QString());
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskForcedTest;
INDOUBT_TEST(DeskForcedTest);
#include "desk_forced_test.moc"
