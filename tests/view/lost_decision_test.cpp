// SPDX-License-Identifier: GPL-3.0-or-later
// A coordinator loses its log. The fold and the action that delivers a decision accept the same evidence for it.
#include "events/compensation.h"
#include "support/test_main.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/decision_record.h"
#include "view/queries/iso_status.h"
#include "view/script.h"

using namespace indoubt;
using events::Outcome;
using tests::Script;

class LostDecisionTest : public QObject {
    Q_OBJECT
  private slots:
    void a_branch_that_has_repaired_its_damage_proves_the_decision() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-1");
        const auto before = s.lsn.at(s.T);
        s.all_yes(xid, payment);
        s.decide_commit(xid);
        s.force(xid, payment, s.A, Outcome::abort);
        s.damage(xid, s.A, Outcome::commit);
        const auto lose = [&] {
            Script lost = s;
            lost.crash(s.T);
            lost.restart_at(s.T, before);
            return tests::fold(lost.log);
        };
        QVERIFY(lose().find(xid)->decision == Outcome::none);  // a forced outcome proves nothing

        events::Record booked;
        booked.kind = events::RecordKind::decision;
        booked.forced = true;
        booked.xid = xid;
        booked.outcome = Outcome::commit;
        booked.heuristic = events::Heuristic::rollback;
        booked.order = std::make_shared<const events::OperatorNote>();
        booked.payment = std::make_shared<const events::Payment>(events::compensation_of(*payment, s.A, Outcome::commit));
        const auto appended = s.append(s.A, booked);
        s.sync(s.A);
        s.durable(s.A, appended);
        const auto view = lose();
        const auto known = view.find(xid);
        QVERIFY(known->decision == Outcome::commit);
        QCOMPARE(known->decided_at, s.A);
        QCOMPARE(known->decision_lsn, s.lsn.at(s.A));
        QVERIFY(view::decision_record(*known).has_value());
    }

    void a_durable_refusal_also_proves_the_decision() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-1");
        s.begin(xid, payment);
        s.prepare_all(xid, payment);
        s.vote_no(xid, s.B, events::Refusal::insufficient_funds, "not enough");
        s.crash(s.T);
        QVERIFY(!view::known_decision(*tests::fold(s.log).find(xid)));  // not durable yet
        s.sync(s.B);
        const auto known = view::known_decision(*tests::fold(s.log).find(xid));
        QVERIFY(known.has_value());
        QVERIFY(known->outcome == Outcome::abort && known->lsn != 0);
        QCOMPARE(known->node, s.B);
    }

    // C never received PREPARE, and an operator made it refuse while T was down. T's presumed abort after its restart came later.
    void an_earlier_refusal_is_the_abort_reason_instead_of_the_restart() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-1");
        s.begin(xid, payment);
        s.sync(s.T);
        s.prepare_all(xid, payment);
        s.vote_yes(xid, payment, s.A);
        s.vote_yes(xid, payment, s.B);
        s.crash(s.T);
        events::Record refused;
        refused.kind = events::RecordKind::refused;
        refused.forced = true;
        refused.xid = xid;
        refused.refusal = events::Refusal::asked_to_refuse;
        refused.text = "asked to refuse by ana";
        const auto appended = s.append(s.C, refused);
        s.sync(s.C);
        s.durable(s.C, appended);
        const auto reads = [&] {
            const auto tx = tests::fold(s.log).find(xid);
            return view::why_aborted(*tx) + "; " + view::iso_text(*tx);
        };
        events::Record delivered;
        delivered.kind = events::RecordKind::decision;
        delivered.forced = true;
        delivered.xid = xid;
        delivered.outcome = Outcome::abort;
        const auto received = s.append(s.A, delivered);
        s.sync(s.A);
        s.durable(s.A, received);
        QCOMPARE(reads(), std::string("C voted NO: asked to refuse by ana; RJCT DS02"));
        s.restart(s.T);
        s.decide_abort(xid, payment, events::Refusal::coordinator_restart, "the coordinator restarted before it decided: presumed abort");
        QCOMPARE(reads(), std::string("C voted NO: asked to refuse by ana; RJCT DS02"));
    }

    void a_refusal_after_the_abort_is_not_its_reason() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-1");
        s.begin(xid, payment);
        s.sync(s.T);
        s.prepare_all(xid, payment);
        s.crash(s.T);
        s.restart(s.T);
        s.decide_abort(xid, payment, events::Refusal::coordinator_restart, "the coordinator restarted before it decided: presumed abort");
        s.vote_no(xid, s.B, events::Refusal::insufficient_funds, "not enough");
        QCOMPARE(view::why_aborted(*tests::fold(s.log).find(xid)),
                 std::string("the coordinator restarted before it decided: presumed abort"));
    }

    void without_any_record_of_it_there_is_no_decision() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-1");
        const auto before = s.lsn.at(s.T);
        s.all_yes(xid, payment);
        s.decide_commit(xid);
        s.crash(s.T);
        s.restart_at(s.T, before);
        const auto view = tests::fold(s.log);
        QVERIFY(view.find(xid)->decision == Outcome::none);
        QVERIFY(!view::decision_record(*view.find(xid)));
    }
};

INDOUBT_TEST(LostDecisionTest);
#include "lost_decision_test.moc"
