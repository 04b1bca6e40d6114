// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/forced_outcomes.h"

#include "support/test_main.h"
#include "view/fold/causes/why.h"

using namespace indoubt;
using base::NodeId;
using events::Heuristic;
using events::Outcome;
using view::BranchPhase;

class ForcedOutcomesTest : public QObject {
    Q_OBJECT

    static view::Transaction ended(std::initializer_list<std::pair<BranchPhase, Heuristic>> branches) {
        view::Transaction tx;
        tx.xid = {NodeId::of("T"), 1, 1};
        tx.state = view::PaymentState::aborted;
        tx.heuristic = Heuristic::mixed;
        for (const auto& [phase, heuristic] : branches) {
            view::Branch branch;
            branch.node = NodeId::of(std::string(1, static_cast<char>('A' + tx.branches.size())));
            branch.enrolled = true;
            branch.phase = phase;
            branch.heuristic = heuristic;
            tx.branches.push_back(branch);
        }
        return tx;
    }

  private slots:
    // The text must not say "An operator forced mixed", because that outcome cannot be forced.
    void a_forced_commit_is_named_as_such_whatever_the_other_branches_did() {
        const auto tx = ended({{BranchPhase::aborted, Heuristic::none},
                               {BranchPhase::committed, Heuristic::commit},
                               {BranchPhase::aborted, Heuristic::none}});
        QCOMPARE(view::forced_outcomes(tx), (std::vector<view::ForcedOutcome>{{Outcome::commit, {NodeId::of("B")}}}));
        QCOMPARE(view::why(tx, {}), std::string("COMMIT was forced at B; A and C rolled back"));
    }

    void both_outcomes_are_named_with_their_nodes() {
        const auto tx = ended({{BranchPhase::aborted, Heuristic::rollback},
                               {BranchPhase::committed, Heuristic::commit},
                               {BranchPhase::aborted, Heuristic::rollback}});
        QCOMPARE(view::forced_outcomes(tx).size(), std::size_t{2});
        QCOMPARE(view::forced_text(tx), std::string("COMMIT was forced at B, and ROLLBACK at A and C"));
    }

    void nothing_is_said_if_no_branch_was_forced() {
        QCOMPARE(view::forced_text(ended({{BranchPhase::committed, Heuristic::none}})), std::string());
    }
};

INDOUBT_TEST(ForcedOutcomesTest);
#include "forced_outcomes_test.moc"
