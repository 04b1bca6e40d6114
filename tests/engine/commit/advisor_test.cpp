// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/commit/advisor.h"
#include "support/test_main.h"

using namespace indoubt::commit;
using indoubt::base::NodeId;

namespace {

Reading coordinator(Fact fact, bool reached = true) { return {NodeId::of("T"), true, false, reached, fact, 14, 0}; }
Reading branch(const char* name, Fact fact, bool reached = true, bool updater = true) { return {NodeId::of(name), false, updater, reached, fact, 7, 0}; }

using indoubt::events::InstanceVote;
using indoubt::events::Outcome;
using indoubt::events::Vote;
const NodeId A = NodeId::of("A"), B = NodeId::of("B"), T = NodeId::of("T"), T2 = NodeId::of("T2"), T3 = NodeId::of("T3");

// Paxos Commit over A and B with three acceptors, nobody of whom has decided.
const std::vector<Reading> both_prepared{coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::prepared)};
Quorum acceptors(std::vector<InstanceVote> t, std::vector<InstanceVote> t2, bool t2_reached = true) {
    return {2, true, {A, B}, {{T, false, std::move(t)}, {T2, t2_reached, std::move(t2)}, {T3, false, {}}}};
}

}  // namespace

class AdvisorTest : public QObject {
    Q_OBJECT
  private slots:
    void every_branch_prepared_and_the_coordinator_silent_is_undetermined() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::prepared), branch("C", Fact::prepared)});
        QCOMPARE(advice.verdict, Verdict::undetermined);
        QCOMPARE(advice.would_settle, std::vector<NodeId>{NodeId::of("T")});
        QCOMPARE(advice.to_tell.size(), std::size_t{3});
    }
    void a_branch_that_learnt_commit_makes_commit_safe_for_all() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::committed)});
        QCOMPARE(advice.verdict, Verdict::safe_to_commit);
        QCOMPARE(advice.ground, Ground::branch_outcome);
        QCOMPARE(advice.node, NodeId::of("B"));
    }
    void a_forced_refusal_makes_rollback_safe() {
        QCOMPARE(advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::refused)}).verdict, Verdict::safe_to_roll_back);
        // A reader's refusal proves nothing: it may have voted READ-ONLY before.
        QCOMPARE(advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::refused, true, false)}).verdict, Verdict::undetermined);
    }
    void a_refusal_that_is_not_on_disk_yet_proves_nothing_but_would_settle_it() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::refusing)});
        QCOMPARE(advice.verdict, Verdict::undetermined);
        QCOMPARE(advice.would_settle, (std::vector<NodeId>{NodeId::of("T"), NodeId::of("B")}));
        QCOMPARE(advise({coordinator(Fact::preparing), branch("A", Fact::prepared), branch("B", Fact::refusing)}).ground, Ground::abort_at_coordinator);
    }
    void no_step_is_safe_that_can_make_wrong_what_was_forced() {
        const auto unvoted = advise({coordinator(Fact::unknown, false), branch("A", Fact::forced_commit), branch("B", Fact::prepared), branch("C", Fact::nothing)});
        QCOMPARE(unvoted.verdict, Verdict::undetermined);
        QCOMPARE(unvoted.ground, Ground::ask_to_refuse);
        QCOMPARE(unvoted.against, std::vector<NodeId>{A});
        const auto collects = advise({coordinator(Fact::preparing), branch("A", Fact::forced_commit), branch("B", Fact::prepared)});
        QCOMPARE(collects.verdict, Verdict::undetermined);
        QCOMPARE(collects.against, std::vector<NodeId>{A});
        // A refusal bears out a forced rollback.
        const auto borne_out = advise({coordinator(Fact::unknown, false), branch("A", Fact::forced_rollback), branch("C", Fact::nothing)});
        QCOMPARE(borne_out.verdict, Verdict::safe_once_fenced);
        QVERIFY(borne_out.against.empty());
        // What several decide together may end it either way.
        const std::vector<Reading> readings{coordinator(Fact::unknown, false), branch("A", Fact::forced_rollback), branch("B", Fact::prepared), branch("C", Fact::prepared)};
        const auto together = advise(readings, {2, true, {}, {{A, true, {}}, {B, true, {}}, {NodeId::of("C"), true, {}}}});
        QCOMPARE(together.verdict, Verdict::undetermined);
        QCOMPARE(together.against, std::vector<NodeId>{A});
    }
    void nobody_who_is_cut_off_is_counted_among_those_who_can_end_it() {
        const NodeId C = NodeId::of("C");
        const std::vector<Reading> readings{coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::prepared), branch("C", Fact::prepared)};
        Quorum branches{2, true, {}, {{A, true, {}}, {B, true, {}}, {C, true, {}}}};
        QCOMPARE(advise(readings, branches).rests_on, (std::vector<NodeId>{A, B, C}));
        branches.cut = {{A, B}, {B, A}, {C, A}};  // of one link one direction is enough
        auto advice = advise(readings, branches);
        QCOMPARE(advice.ground, Ground::quorum_in_reach);
        QCOMPARE(advice.rests_on, (std::vector<NodeId>{B, C}));
        branches.cut.push_back({B, C});
        advice = advise(readings, branches);
        QCOMPARE(advice.ground, Ground::quorum_out_of_reach);
    }
    void a_mixed_outcome_is_not_resolved() {
        for (const auto other : {Fact::aborted, Fact::refused}) {
            const auto advice = advise({coordinator(Fact::committed), branch("A", Fact::committed), branch("B", other)});
            QCOMPARE(advice.verdict, Verdict::undetermined);
            QCOMPARE(advice.ground, Ground::ended_apart);
            QCOMPARE(advice.rests_on, (std::vector<NodeId>{T, A}));
        }
        // What was forced is damage, and the decision stands.
        QCOMPARE(advise({coordinator(Fact::committed), branch("A", Fact::committed), branch("B", Fact::forced_rollback)}).verdict, Verdict::settled);
        QCOMPARE(advise({coordinator(Fact::committed), branch("A", Fact::committed)}).toward, Outcome::commit);
        QCOMPARE(advise({coordinator(Fact::aborted), branch("A", Fact::aborted), branch("B", Fact::nothing)}).toward, Outcome::abort);
    }
    void who_is_pre_committed_is_not_called_prepared() {
        Reading reading = branch("A", Fact::prepared);
        QCOMPARE(word(reading), std::string_view("prepared"));
        reading.leans = Outcome::commit;
        QCOMPARE(word(reading), std::string_view("pre-committed"));
        reading.leans = Outcome::abort;
        QCOMPARE(word(reading), std::string_view("pre-aborted"));
    }
    void a_branch_that_has_not_voted_can_be_fenced() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::nothing)});
        QCOMPARE(advice.verdict, Verdict::safe_once_fenced);
        QCOMPARE(advice.ground, Ground::ask_to_refuse);
    }
    // It was down before the payment began: it can refuse once it is back, and a coordinator that comes back has no COMMIT without its vote.
    void a_branch_that_is_away_and_cannot_have_voted_can_be_fenced_later() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::nothing, false)});
        QCOMPARE(advice.verdict, Verdict::safe_once_fenced);
        QCOMPARE(advice.ground, Ground::ask_to_refuse);
        QCOMPARE(advice.would_settle, (std::vector<NodeId>{T, B}));
    }
    void an_unreached_branch_may_have_voted_so_nothing_is_safe() {
        QCOMPARE(advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::unknown, false)}).verdict, Verdict::undetermined);
    }
    void a_forced_outcome_is_no_evidence_of_the_decision() {
        const auto advice = advise({coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::forced_commit), branch("C", Fact::forced_rollback)});
        QCOMPARE(advice.verdict, Verdict::undetermined);
    }
    void where_all_was_forced_and_the_coordinator_has_lost_its_records_nothing_is_left_to_decide() {
        auto lost = coordinator(Fact::unknown);
        lost.lost = true;
        const Quorum alone{1, true, {A, B}, {{T, true, {}}}};  // Paxos Commit with one acceptor
        for (const Quorum& quorum : {Quorum{}, alone}) {
            QCOMPARE(advise({lost, branch("A", Fact::prepared), branch("B", Fact::forced_commit)}, quorum).ground, Ground::records_lost);
            const auto advice = advise({lost, branch("A", Fact::forced_commit), branch("B", Fact::forced_commit)}, quorum);
            QCOMPARE(advice.verdict, Verdict::settled);
            QCOMPARE(advice.ground, Ground::forced_for_good);
            const auto apart = advise({lost, branch("A", Fact::forced_commit), branch("B", Fact::forced_rollback)}, quorum);  // money is wrong
            QCOMPARE(apart.verdict, Verdict::undetermined);
            QCOMPARE(apart.ground, Ground::forced_apart);
        }
        // A coordinator that is only away may still tell that what was forced is wrong.
        QCOMPARE(advise({coordinator(Fact::unknown, false), branch("A", Fact::forced_commit), branch("B", Fact::forced_commit)}).verdict, Verdict::undetermined);
    }
    void the_recovered_coordinator_without_a_record_presumes_abort() {
        const auto advice = advise({coordinator(Fact::nothing), branch("A", Fact::prepared)});
        QCOMPARE(advice.verdict, Verdict::safe_to_roll_back);
        QCOMPARE(advice.ground, Ground::presumed_abort);
    }
    void a_collecting_coordinator_can_still_abort() {
        QCOMPARE(advise({coordinator(Fact::preparing), branch("A", Fact::prepared)}).ground, Ground::abort_at_coordinator);
    }
    void a_decision_learnt_before_the_coordinator_was_lost_still_counts() {
        const auto advice = advise({coordinator(Fact::committed, false), branch("A", Fact::prepared), branch("B", Fact::prepared)});
        QCOMPARE(advice.verdict, Verdict::safe_to_commit);
        QCOMPARE(advice.lsn, std::uint64_t{14});
    }
    void what_a_majority_of_acceptors_accepted_in_one_ballot_is_the_decision() {
        const std::vector<InstanceVote> ready{{A, Vote::yes, 0}, {B, Vote::yes, 0}};
        const auto advice = advise(both_prepared, acceptors(ready, ready));
        QCOMPARE(advice.verdict, Verdict::safe_to_commit);
        QCOMPARE(advice.ground, Ground::quorum_chose);
        QCOMPARE(advice.rests_on, (std::vector<NodeId>{T, T2}));
        // The same votes in two ballots are no majority in either; one instance that chose aborted is enough.
        QCOMPARE(advise(both_prepared, acceptors(ready, {{A, Vote::yes, 4}, {B, Vote::yes, 4}})).verdict, Verdict::undetermined);
        const std::vector<InstanceVote> refused{{A, Vote::yes, 4}, {B, Vote::no, 4}};
        QCOMPARE(advise(both_prepared, acceptors(refused, refused)).verdict, Verdict::safe_to_roll_back);
        QCOMPARE(advise(both_prepared, acceptors({}, refused)).verdict, Verdict::undetermined);
    }
    void a_majority_in_reach_ends_it_and_anything_less_leaves_it_open() {
        auto quorum = acceptors({}, {});
        auto advice = advise(both_prepared, quorum);
        QCOMPARE(advice.ground, Ground::quorum_out_of_reach);
        QCOMPARE(advice.would_settle, (std::vector<NodeId>{T, T3}));
        quorum.keepers[2].reached = true;
        advice = advise(both_prepared, quorum);
        QCOMPARE(advice.verdict, Verdict::safe_once_fenced);
        QCOMPARE(advice.ground, Ground::quorum_in_reach);
        QCOMPARE(advice.rests_on, (std::vector<NodeId>{T2, T3}));
    }
    void branches_that_cannot_be_passed_by_leave_one_way() {
        // Quorum 3PC over two branches: A is pre-committed, B out of reach. No majority without A can pre-abort.
        const std::vector<Reading> seen{coordinator(Fact::unknown, false), branch("A", Fact::prepared), branch("B", Fact::unknown, false)};
        const Quorum quorum{2, true, {}, {{A, true, {{{}, Vote::yes, 0}}}, {B, false, {}}}};
        const auto advice = advise(seen, quorum);
        QCOMPARE(advice.verdict, Verdict::safe_once_fenced);
        QCOMPARE(advice.ground, Ground::one_way_left);
        QCOMPARE(advice.toward, Outcome::commit);
        // Where whoever has not failed decides, A may be the one that fails.
        auto sites = quorum;
        sites.binds = false;
        QCOMPARE(advise(seen, sites).verdict, Verdict::undetermined);
    }
    void nothing_waits_is_settled() {
        QCOMPARE(advise({coordinator(Fact::committed), branch("A", Fact::committed), branch("B", Fact::committed)}).verdict, Verdict::settled);
    }
};

INDOUBT_TEST(AdvisorTest);
#include "advisor_test.moc"
