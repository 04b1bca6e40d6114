// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/fold/outcomes/force_request.h"

#include "events/notes.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/filter/filter.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::OrderKind;
using events::Outcome;
using view::ForceRequest;
using view::View;

namespace {

// T is down, all three are in doubt, and ana asks to roll back at A.
struct Asked {
    Script s;
    base::Xid xid = s.xid(1);
    events::PaymentPtr pay = s.payment("INV-2042");

    Asked() {
        s.all_yes(xid, pay);
        s.sync(s.T);  // its BEGIN is on disk
        s.crash(s.T);
        order(s.A, "ana", "ask to force ROLLBACK at A", facts());
    }
    View view() const { return fold(s.log); }
    std::string facts() const {
        const View now = view();
        return events::text(view::evidence_of(*now.find(xid), now.nodes()));
    }
    void order(base::NodeId node, const std::string& actor, const std::string& action, const std::string& evidence = {}) {
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        events::OperatorNote note{actor, "the customer waits", "CASE-7", action, "key", 0};
        note.evidence = evidence;
        record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
        s.append(node, std::move(record));
        s.sync(node);
    }
    void approval_expiry(std::int64_t asked_hlc,
                         const std::string& changed) {  // as a node logs any operator action: the event, then its record
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        record.order =
            std::make_shared<events::OperatorNote>(tests::typed({"the cluster", changed, "", "request lapsed", std::to_string(asked_hlc)}));
        events::Note given;
        given.order = record.order;
        s.note(EventKind::order, s.B, xid, given);
        s.append(s.B, std::move(record));
        s.sync(s.B);
    }
    ForceRequest request() const { return *view().find(xid)->request; }
};

}  // namespace

class ForceRequestTest : public QObject {
    Q_OBJECT
  private slots:
    void it_records_the_requester_the_outcome_and_the_facts() {
        Asked asked;
        const ForceRequest request = asked.request();
        QVERIFY(!request.commit);
        QVERIFY(request.branch == asked.s.A);
        QCOMPARE(request.asked_by, std::string("ana"));
        QCOMPARE(request.reason, std::string("the customer waits"));
        QCOMPARE(request.evidence, std::string("A prepared, B prepared, C prepared, T down after start 1"));
        const View now = asked.view();  // what is read from the sentence is what a request records today
        QVERIFY(request.facts.evidence == view::evidence_of(*now.find(asked.xid), now.nodes()));
        QVERIFY(request.stands());
    }
    void notes_claims_and_rejected_actions_do_not_change_the_facts() {
        Asked asked;
        for (const char* action : {"note", "claim", "retry"}) asked.order(asked.s.B, "ben", action);
        asked.order(asked.s.B, "ana", "refused: approve");
        QVERIFY(asked.request().stands());
        QCOMPARE(asked.view().find(asked.xid)->order->action, std::string("retry"));
    }
    void a_changed_fact_invalidates_it_data() {
        QTest::addColumn<int>("what");
        QTest::addColumn<QString>("changed");
        QTest::newRow("who was out of reach is back") << 0 << "T came back";
        QTest::newRow("a branch was forced") << 1 << "B forced COMMIT";
        QTest::newRow("a decision") << 2 << "COMMIT decided";
        QTest::newRow("who could be asked has gone down") << 3 << "C went down";
        QTest::newRow("who could be asked stands still") << 4 << "C was suspended";
    }
    void a_changed_fact_invalidates_it() {
        QFETCH(int, what);
        QFETCH(QString, changed);
        Asked asked;
        if (what == 0) asked.s.restart(asked.s.T);
        if (what == 1) asked.s.force(asked.xid, asked.pay, asked.s.B, Outcome::commit, "ben");
        if (what == 2) {
            events::Record record;
            record.kind = RecordKind::decision;
            record.forced = true;
            record.xid = asked.xid;
            record.outcome = Outcome::commit;
            asked.s.append(asked.s.C, std::move(record));
            asked.s.sync(asked.s.C);
        }
        if (what == 3) asked.s.crash(asked.s.C);
        if (what == 4) asked.s.suspend(asked.s.C);
        const ForceRequest request = asked.request();
        QVERIFY(!request.stands());
        QCOMPARE(QString::fromStdString(request.changed), changed);
        QVERIFY(request.changed_hlc > request.asked_hlc);
    }
    void a_node_that_restarts_and_fails_again_counts_as_a_change() {
        Asked asked;
        asked.s.restart(asked.s.T);
        asked.s.crash(asked.s.T);
        QVERIFY(!asked.request().stands());
    }
    // The requester has already been told that the request is invalid.
    void it_stays_invalid_when_all_nodes_are_reachable_again_data() {
        QTest::addColumn<bool>("crashes");
        QTest::newRow("after a crash") << true;
        QTest::newRow("after a pause") << false;
    }
    void it_stays_invalid_when_all_nodes_are_reachable_again() {
        QFETCH(bool, crashes);
        Asked asked;
        crashes ? asked.s.crash(asked.s.C) : asked.s.suspend(asked.s.C);
        const ForceRequest invalidated = asked.request();
        QVERIFY(!invalidated.stands());
        crashes ? asked.s.restart(asked.s.C) : asked.s.resume(asked.s.C);
        QVERIFY(asked.request() == invalidated);
        asked.order(asked.s.A, "ana", "ask to force ROLLBACK at A", asked.facts());
        QVERIFY(asked.request().stands());  // a new request is valid
    }
    // After a restart of the whole cluster, no node remembers that C was down.
    void a_logged_invalidation_holds_regardless_of_the_facts() {
        Asked asked;
        asked.approval_expiry(asked.request().asked_hlc, "C is down");  // the logged reason; C may be up by now
        const ForceRequest invalidated = asked.request();
        QVERIFY(!invalidated.stands());
        QCOMPARE(invalidated.changed, std::string("C went down"));
        QCOMPARE(asked.view().find(asked.xid)->order->actor, std::string("ana"));  // the cluster does not count as an actor
        asked.s.crash(asked.s.B);
        QVERIFY(asked.request() == invalidated);
        asked.order(asked.s.A, "ana", "ask to force ROLLBACK at A", asked.facts());
        QVERIFY(asked.request().stands());
        asked.approval_expiry(invalidated.asked_hlc, "C is down");  // a late record about the previous request
        QVERIFY(asked.request().stands());
    }
    void a_new_vote_invalidates_it() {
        Asked asked;
        asked.order(asked.s.A, "ana", "ask to force ROLLBACK", "A prepared, B prepared");
        QCOMPARE(asked.request().changed, std::string("C prepared"));
    }
    void the_approvers_answer_ends_it() {
        for (const auto kind : {events::OrderKind::approve_request, events::OrderKind::decline_request}) {
            Asked asked;
            asked.order(asked.s.B, "ben", std::string(events::word(kind)));
            const ForceRequest request = asked.request();
            QVERIFY(!request.stands());
            QVERIFY(request.end ==
                    (kind == events::OrderKind::approve_request ? ForceRequest::End::approved : ForceRequest::End::declined));
            QCOMPARE(request.ended_by, std::string("ben"));
        }
    }
    void lists_find_requests_that_await_approval() {
        Asked asked;
        const auto filter = view::Filter::parse("is:to-approve");
        QVERIFY(filter);
        view::FilterContext context;
        QVERIFY(filter->matches(*asked.view().find(asked.xid), context));
        asked.s.restart(asked.s.T);
        QVERIFY(!filter->matches(*asked.view().find(asked.xid), context));
    }
};

INDOUBT_TEST(ForceRequestTest);
#include "force_request_test.moc"
