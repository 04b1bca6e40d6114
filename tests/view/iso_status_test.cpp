// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/damage.h"
#include "view/queries/iso_status.h"

#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using events::Heuristic;
using events::Outcome;
using view::BranchPhase;
using view::PaymentState;

class IsoStatusTest : public QObject {
    Q_OBJECT
  private slots:
    void a_commit_is_settled_once_every_branch_has_booked_it_and_no_money_is_wrong() {
        view::Transaction tx;
        tx.xid = {NodeId::of("T"), 1, 1};
        QCOMPARE(view::iso_text(tx), std::string("PDNG"));
        tx.decision = Outcome::commit;
        tx.decision_durable = true;
        tx.state = PaymentState::committing;
        QCOMPARE(view::iso_text(tx), std::string("PDNG"));  // decided, and nobody has booked anything
        tx.state = PaymentState::committed;
        QCOMPARE(view::iso_text(tx), std::string("ACSC"));

        view::Branch forced;
        forced.node = NodeId::of("A");
        forced.heuristic = Heuristic::rollback;
        forced.phase = BranchPhase::aborted;
        forced.enrolled = true;
        tx.heuristic = Heuristic::mixed;
        tx.branches = {forced};
        QCOMPARE(view::iso_text(tx), std::string("PDNG"));  // its node is down: nobody has written the damage down yet
        tx.damage = tx.branches[0].damage = true;
        QCOMPARE(view::iso_text(tx), std::string("PDNG"));
        tx.branches[0].phase = BranchPhase::committed;  // compensated
        QCOMPARE(view::iso_text(tx), std::string("ACSC"));
    }

    // Forced against the decision by somebody whose node is down since: its accounts are wrong now, and nobody can book anything yet.
    void money_is_missing_before_its_damage_is_on_record() {
        auto payment = std::make_shared<events::Payment>();
        payment->amount = {12000, base::Currency::of("EUR")};
        payment->legs = {{NodeId::of("A"), events::LegKind::debit, "a", payment->amount}, {NodeId::of("B"), events::LegKind::credit, "b", payment->amount}};
        view::Transaction tx;
        tx.payment = payment;
        tx.decision = Outcome::commit;
        tx.state = PaymentState::committed;
        view::Branch forced;
        forced.node = NodeId::of("A");
        forced.heuristic = Heuristic::rollback;
        forced.phase = BranchPhase::aborted;
        tx.branches = {forced};
        QVERIFY(view::owed(tx).empty());
        QCOMPARE(view::missing_legs(tx).size(), std::size_t{1});
        QCOMPARE(view::missing_legs(tx).front().signed_minor(), std::int64_t{-12000});
        tx.branches[0].damage = true;
        QVERIFY(view::owed(tx) == view::missing_legs(tx));
        tx.branches[0].phase = BranchPhase::committed;  // compensated
        QVERIFY(view::missing_legs(tx).empty());
    }

    void an_abort_is_final_as_soon_as_it_is_decided() {
        view::Transaction tx;
        tx.decision = Outcome::abort;
        tx.refusal = events::Refusal::insufficient_funds;
        tx.state = PaymentState::aborting;
        QCOMPARE(view::iso_text(tx), std::string("RJCT AM04"));
    }

    // AB05: time-out at the creditor's agent; AB06: at the agent that was instructed.
    void a_time_out_names_the_bank_that_was_late() {
        auto payment = std::make_shared<events::Payment>();
        payment->amount = {12000, base::Currency::of("EUR")};
        payment->legs = {{NodeId::of("A"), events::LegKind::debit, "a", payment->amount}, {NodeId::of("B"), events::LegKind::credit, "b", payment->amount}, {NodeId::of("C"), events::LegKind::fee, "c", {0, payment->amount.currency}}};
        view::Transaction tx;
        tx.payment = payment;
        tx.decision = Outcome::abort;
        tx.decision_durable = true;
        tx.refusal = events::Refusal::timeout;
        for (const auto& [late, code] : {std::pair("B", "AB05"), {"A", "AB06"}, {"C", "AB06"}, {"A, B", "AB06"}, {"B, C", "AB06"}}) {
            tx.reason = std::string("no vote from ") + late + " within 2000 ms";
            QCOMPARE(view::iso_text(tx), std::string("RJCT ") + code);
        }
        tx.refusal = events::Refusal::lock_timeout;  // only debits wait
        tx.reason = "no lock within 1000 ms";
        QCOMPARE(view::iso_text(tx), std::string("RJCT AB06"));
    }
};

INDOUBT_TEST(IsoStatusTest);
#include "iso_status_test.moc"
