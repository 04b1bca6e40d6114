// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/causes/why.h"

#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using events::Heuristic;
using events::Outcome;
using events::Vote;
using view::BranchPhase;
using view::PaymentState;

namespace {

// Three branches that voted YES and know no outcome.
view::Transaction in_doubt() {
    view::Transaction tx;
    tx.xid = {NodeId::of("T"), 1, 1};
    tx.state = PaymentState::in_doubt;
    for (const char* name : {"A", "B", "C"}) {
        view::Branch branch;
        branch.node = NodeId::of(name);
        branch.vote = Vote::yes;
        branch.phase = BranchPhase::prepared;
        tx.branches.push_back(branch);
    }
    return tx;
}

const view::Broken t_is_down{{{NodeId::of("T"), "T is down"}}, {}};
const view::Broken b_is_suspended{{{NodeId::of("B"), "B is suspended"}}, {}};

}  // namespace

class WhyTest : public QObject {
    Q_OBJECT

    static void says(const view::Transaction& tx, std::size_t branch, const view::Broken& broken, const char* words) { QCOMPARE(view::why(tx, tx.branches[branch], broken), std::string(words)); }

  private slots:
    void a_branch_in_doubt_always_says_what_it_waits_for() {
        auto tx = in_doubt();
        says(tx, 0, {}, "waiting for the decision from T: cannot decide alone");
        says(tx, 0, t_is_down, "T is down: cannot decide alone");
        says(tx, 1, b_is_suspended, "B is suspended: cannot decide alone");
        tx.branches[0].asked_hlc = 7;
        tx.branches[0].asks = 3;
        says(tx, 0, {}, "no response from T after 3 inquiries: cannot decide alone");
        tx.branches[0].asked_hlc = 0;
        tx.decision = Outcome::commit;
        tx.decision_durable = true;
        says(tx, 0, {}, "COMMIT not yet delivered: cannot decide alone");  // only another branch has told so
        tx.decided_at = tx.xid.coordinator;
        says(tx, 0, {}, "COMMIT from T not yet delivered: cannot decide alone");
        tx.decision = Outcome::none;
        tx.branches[2].vote = Vote::none;
        tx.branches[2].phase = BranchPhase::active;
        says(tx, 0, {}, "no vote from C: cannot decide alone");
        says(tx, 2, {}, "has not voted: can still vote NO");
        says(tx, 2, {{{NodeId::of("C"), "C is down"}}, {}}, "C is down: vote unknown");
        tx.begun_hlc = 100;
        says(tx, 2, {{{NodeId::of("C"), "C is down", 100}}, {}}, "C is down: vote unknown");
        says(tx, 2, {{{NodeId::of("C"), "C is down", 99}}, {}}, "C is down and has not voted: can still vote NO");
    }

    // C said YES, and its message was held back: "no vote from C" would contradict the tick beside it.
    void a_vote_that_was_cast_and_not_heard_is_not_said_to_be_missing() {
        auto tx = in_doubt();
        tx.state = PaymentState::aborted;
        tx.decision = Outcome::abort;
        tx.refusal = events::Refusal::timeout;
        tx.reason = "no vote from B, C within 10000 ms";
        QCOMPARE(view::why_aborted(tx), std::string("T received no vote from B, C within 10000 ms"));
        tx.branches[1].vote = tx.branches[2].vote = Vote::none;
        QCOMPARE(view::why_aborted(tx), tx.reason);
        tx.refusal = events::Refusal::insufficient_funds;
        tx.reason = "A voted NO";
        QCOMPARE(view::why_aborted(tx), tx.reason);
    }

    void what_was_forced_says_how_it_stands_to_the_decision() {
        auto tx = in_doubt();
        tx.branches[0].phase = BranchPhase::aborted;
        tx.branches[0].heuristic = Heuristic::rollback;
        says(tx, 0, {}, "an operator forced rollback; no evidence of the decision");
        tx.decision = Outcome::abort;
        tx.decision_durable = true;
        says(tx, 0, {}, "an operator forced rollback, which matches the decision");
        tx.decision = Outcome::commit;
        says(tx, 0, {}, "an operator forced rollback: contradicts the decision");
        tx.branches[0].damage = true;
        says(tx, 0, {}, "contradicts the decision");
        tx.branches[0].damage = false;
        tx.branches[0].phase = BranchPhase::forgotten;
        says(tx, 0, {}, "an operator forced rollback; forgotten");
    }

    void a_payment_that_is_over_has_nothing_to_explain_but_its_refusal() {
        auto tx = in_doubt();
        tx.state = PaymentState::aborted;
        for (auto& branch : tx.branches) branch.phase = BranchPhase::aborted;
        tx.branches[1].reason = "insufficient funds: 1.00 EUR available";
        says(tx, 0, t_is_down, "");
        says(tx, 1, t_is_down, "insufficient funds: 1.00 EUR available");
        QCOMPARE(view::why(tx, t_is_down), std::string());
    }

    // C has rolled back and went down since: what holds the payment is the link to A, which has yet to hear the ABORT.
    void who_is_done_with_a_payment_is_not_what_it_waits_for() {
        auto tx = in_doubt();
        tx.decision = Outcome::abort;
        tx.decision_durable = true;
        tx.decided_at = tx.xid.coordinator;
        tx.branches[1].phase = tx.branches[2].phase = BranchPhase::aborted;
        const view::CutLink cut{tx.xid.coordinator, NodeId::of("A")};
        const char* words = "the link from T to A is cut: A receives no messages from T";
        QCOMPARE(view::why(tx, {{{NodeId::of("C"), "C is down"}}, {cut}}), std::string(words));
        says(tx, 0, {{}, {cut}}, "the link from T to A is cut: A receives no messages from T: cannot decide alone");
        const view::CutLink others{tx.xid.coordinator, NodeId::of("C")};
        QCOMPARE(view::why(tx, {{{NodeId::of("C"), "C is down"}}, {others}}), std::string("decided; not yet acknowledged by A"));
    }

    // M has taken over and decided: that T is down keeps nobody waiting.
    void the_answer_may_be_elsewhere_than_at_the_coordinator() {
        auto tx = in_doubt();
        tx.decision = Outcome::commit;
        tx.decision_durable = true;
        tx.decided_at = NodeId::of("M");
        const view::CutLink cut{tx.decided_at, NodeId::of("B"), true};
        QCOMPARE(view::why(tx, {t_is_down.nodes, {cut}}), std::string("the link between M and B is cut: both are up but cannot "
                                                                      "communicate"));
        QVERIFY(!view::why(tx, t_is_down).starts_with("T is down"));
    }

    void every_open_payment_has_a_cause() {
        auto tx = in_doubt();
        QCOMPARE(view::why(tx, t_is_down), std::string("T is down"));
        QCOMPARE(view::why(tx, b_is_suspended), std::string("B is suspended"));
        tx.branches[1].asked_hlc = 5;
        QCOMPARE(view::why(tx, {}), std::string("B has no response from T"));
        tx.state = PaymentState::blocked;
        QCOMPARE(view::why(tx, {}), std::string("blocked at B: no response from T"));
        tx.state = PaymentState::in_doubt;
        tx.branches[1].asked_hlc = 0;
        QCOMPARE(view::why(tx, {}), std::string("waiting for the decision from T"));
        tx.decision = Outcome::commit;
        tx.decision_durable = true;
        tx.branches[0].acked = true;
        QCOMPARE(view::why(tx, {}), std::string("decided; not yet acknowledged by B, C"));
    }
};

INDOUBT_TEST(WhyTest);
#include "why_test.moc"
